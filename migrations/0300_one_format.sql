-- Converts what formats 1 and 2 stored for the sake of older instances. None of those may run from here on.

-- An instance that was overlooked loses its leases. It gets no new ones, since its heartbeat lacks `key_ids`.
UPDATE leases SET holder = NULL, expires_at = '-infinity', token = token + 1;
ALTER TABLE instances RENAME COLUMN secret_keys TO key_ids;
UPDATE instances SET key_ids = '{}' WHERE key_ids IS NULL;
ALTER TABLE instances ALTER COLUMN key_ids SET NOT NULL;

-- Format 1 did not note where a token came from. The new name stops programs that start with --no-migrate.
ALTER TABLE tokens RENAME COLUMN from_settings TO is_from_settings;
UPDATE tokens SET is_from_settings = created_by = 'settings' AND name = 'admin' AND role = 'admin'
                                     AND topologies IS NULL AND expires_at IS NULL
WHERE is_from_settings IS NULL;
ALTER TABLE tokens ALTER COLUMN is_from_settings SET NOT NULL;

-- How a node speaks TLS while it is free.
ALTER TABLE nodes ADD COLUMN tls jsonb;
UPDATE nodes n SET tls = s.tls FROM node_tls s WHERE s.node_id = n.id;
DROP TABLE node_tls;

DROP FUNCTION note_former_topology, free_nodes CASCADE;

CREATE FUNCTION renamed(object jsonb, old text, new text) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN object ? old THEN (object - old) || jsonb_build_object(new, object -> old) ELSE object END
$$;

ALTER TABLE plans
    -- Whom it waits for, why, and until when at most.
    ADD COLUMN waiting jsonb,
    -- The token that asked for it. `requested_by` does not tell who that was: several may have the same name.
    ADD COLUMN proposed_by uuid;
UPDATE plans p SET
    waiting = (SELECT w.waiting FROM plan_waits w WHERE w.plan_id = p.id),
    proposed_by = (SELECT o.token_id FROM plan_proposers o WHERE o.plan_id = p.id),
    terms = renamed(renamed(renamed(terms, 'seats', 'primary_changes'), 'seats_only', 'only_primary_changes'),
                    'founders', 'first_primaries')
            || jsonb_build_object('leavers', (
                   SELECT coalesce(jsonb_object_agg(key, renamed(value, 'bares', 'unreplicated_shard')), '{}')
                   FROM jsonb_each(terms -> 'leavers')));
DROP TABLE plan_waits, plan_proposers;

UPDATE steps SET step = renamed(step, 'bares', 'unreplicated_shard') WHERE kind = 'leave';
UPDATE steps SET step = step #- '{gives_up,run_id}' WHERE kind = 'follow' AND step -> 'gives_up' ? 'run_id';
DROP FUNCTION renamed;

-- A note of the last primary is of no use without its process and time. The next look makes a new one.
UPDATE topologies SET observation = observation - 'last_primary'
WHERE NOT observation -> 'last_primary' ?& ARRAY['run_id', 'seen_at'];
UPDATE observations SET observation = observation - 'last_primary'
WHERE NOT observation -> 'last_primary' ?& ARRAY['run_id', 'seen_at'];

-- `failover.mode: auto` counted as `shadow` unless it was submitted to a release that acts on it. So it did after a
-- revert to an earlier version, and in what a plan makes of such a spec.
CREATE TEMPORARY TABLE confirmed ON COMMIT DROP AS
    SELECT t.id AS topology_id, least(a.since_version, t.version) AS since_version
    FROM topologies t JOIN automatic_failover a ON a.topology_id = t.id;
UPDATE topology_versions v SET spec = jsonb_set(spec, '{failover,mode}', '"shadow"')
WHERE spec #>> '{failover,mode}' = 'auto'
  AND NOT EXISTS (SELECT FROM confirmed c WHERE c.topology_id = v.topology_id AND c.since_version <= v.version);
UPDATE plan_shapes s SET spec = jsonb_set(spec, '{failover,mode}', '"shadow"')
FROM plans p
WHERE p.id = s.plan_id AND spec #>> '{failover,mode}' = 'auto' AND p.intent ->> 'kind' NOT IN ('create', 'replace_spec')
  AND NOT EXISTS (SELECT FROM confirmed c WHERE c.topology_id = p.topology_id
                  AND (p.intent ->> 'kind' <> 'revert' OR c.since_version <= (p.intent ->> 'version')::integer));
DROP TABLE automatic_failover;

-- No event had announced these findings, so none tells of their end.
UPDATE findings SET closed_at = clock_timestamp() WHERE rule = 'unconfirmed_automation' AND closed_at IS NULL;
DELETE FROM mutes WHERE rule = 'unconfirmed_automation';
DELETE FROM rules WHERE rule = 'unconfirmed_automation';
