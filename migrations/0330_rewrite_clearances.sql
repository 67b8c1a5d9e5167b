-- The nodes whose config files may be rewritten: somebody has accepted that, or it could do no harm.
CREATE TABLE rewrite_clearances (
    topology_id uuid NOT NULL REFERENCES topologies ON DELETE CASCADE,
    node        text NOT NULL,
    run_id      text NOT NULL,
    -- The modules and users that a rewrite would name then. Null covers all.
    lines       text[],
    PRIMARY KEY (topology_id, node)
);

-- Earlier releases did not ask. What they have rewritten is not asked about either.
INSERT INTO rewrite_clearances (topology_id, node, run_id)
SELECT DISTINCT t.id, s.step ->> 'node', ''
FROM steps s JOIN plans p ON p.id = s.plan_id JOIN topologies t ON t.id = p.topology_id
WHERE s.kind IN ('rewrite_config', 'restart_node') AND s.state = 'done';
