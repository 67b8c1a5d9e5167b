-- How each copy of a source stands, as its keeper last wrote.
CREATE TABLE copies (
    topology_id uuid PRIMARY KEY REFERENCES topologies ON DELETE CASCADE,
    status      jsonb NOT NULL,
    written_at  timestamptz NOT NULL DEFAULT now()
);

-- One that runs has neither `differences` nor `error`.
CREATE TABLE comparisons (
    id          uuid PRIMARY KEY,
    topology_id uuid NOT NULL REFERENCES topologies ON DELETE CASCADE,
    asked_at    timestamptz NOT NULL DEFAULT now(),
    finished_at timestamptz,
    differences jsonb,
    error       text
);
CREATE INDEX comparisons_by_topology ON comparisons (topology_id, id);

-- As `MarkKind::is_lasting`.
CREATE OR REPLACE FUNCTION is_lasting_mark(key text) RETURNS boolean LANGUAGE sql IMMUTABLE
    RETURN key LIKE 'user:%' OR key LIKE 'copy:%' OR key IN ('restored', 'backlog', 'took_over');
