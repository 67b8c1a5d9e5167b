-- Each change of a topology's labels, which says who owned its data when. Rows outlive the topology, as its backups do.
CREATE TABLE label_changes (
    topology_id   uuid NOT NULL,
    at            timestamptz NOT NULL DEFAULT clock_timestamp(),
    labels_before jsonb NOT NULL,
    labels_after  jsonb NOT NULL
);
CREATE INDEX label_changes_by_topology ON label_changes (topology_id, at);
