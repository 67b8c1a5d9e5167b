-- The instance that holds the topology's lease makes them. They have names of keys, and go with their topology.
CREATE TABLE key_reports (
    id          uuid PRIMARY KEY,
    topology_id uuid NOT NULL REFERENCES topologies ON DELETE CASCADE,
    report      jsonb NOT NULL
);
CREATE INDEX key_reports_by_topology ON key_reports (topology_id, id);
CREATE UNIQUE INDEX one_key_report_at_a_time ON key_reports (topology_id) WHERE report ->> 'state' = 'running';
