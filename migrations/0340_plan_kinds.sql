-- The kind of a plan was implied by eight of its terms. The first that was set chose the stages.
UPDATE plans SET terms =
    terms - ARRAY['held_back', 'drill', 'only_while_gone', 'only_primary_changes', 'certificates', 'restarts', 'rotation', 'forming']
    || jsonb_build_object('kind', CASE
        WHEN terms ->> 'held_back' IS NOT NULL THEN jsonb_build_object('name', 'hold_back', 'with', terms -> 'held_back')
        WHEN terms ->> 'drill' IS NOT NULL THEN jsonb_build_object('name', 'drill', 'with', terms -> 'drill')
        WHEN terms ->> 'only_while_gone' = 'true' THEN '{"name": "replace_gone_primary"}'
        WHEN terms ->> 'only_primary_changes' = 'true' THEN '{"name": "change_primaries"}'
        WHEN terms ->> 'certificates' IS NOT NULL THEN jsonb_build_object('name', 'load_certificates', 'with', terms -> 'certificates')
        WHEN terms ->> 'restarts' IS NOT NULL THEN jsonb_build_object('name', 'restart', 'with', terms -> 'restarts')
        WHEN terms ->> 'rotation' IS NOT NULL THEN jsonb_build_object('name', 'rotate', 'with', terms -> 'rotation')
        WHEN terms ->> 'forming' = 'true' THEN '{"name": "form"}'
        ELSE '{"name": "converge"}' END);

-- Whether a plan that succeeds ends with the wanted members. See `PlanKind::settles_members`.
CREATE FUNCTION settles_members(terms jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT terms #>> '{kind,name}' IN ('converge', 'form', 'restart', 'rotate')
$$;
