-- Topologies for which an HAProxy has checked with an outdated file, and when one last did.
CREATE TABLE outdated_haproxies (
    topology_id uuid PRIMARY KEY REFERENCES topologies (id) ON DELETE CASCADE,
    asked_at timestamptz NOT NULL
);
