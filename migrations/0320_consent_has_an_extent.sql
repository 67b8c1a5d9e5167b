-- A consent to `discard` names a process and how many keys it had. Earlier plans noted only the process.
UPDATE plans SET terms = jsonb_set(terms, '{discards}', (
    SELECT jsonb_object_agg(node, jsonb_build_object('run_id', run_id, 'keys', NULL))
    FROM jsonb_each(terms -> 'discards') AS shown (node, run_id)))
WHERE terms -> 'discards' <> '{}';
