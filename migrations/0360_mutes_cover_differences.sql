-- A mute of `drift` covers the differences that its finding had, and ends at the next one.
ALTER TABLE mutes ADD COLUMN finding_id uuid, ADD COLUMN covers jsonb;

UPDATE mutes m SET (finding_id, covers) = (
    SELECT f.id, jsonb_path_query_array(f.evidence, '$.differences[*].key') FROM findings f
    WHERE f.topology_id = m.topology_id AND f.rule = m.rule AND f.subject = m.subject
    ORDER BY f.opened_at DESC LIMIT 1);
