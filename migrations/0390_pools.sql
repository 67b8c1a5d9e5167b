CREATE TABLE pools (
    name       text PRIMARY KEY,
    -- As domain::pools::Pool.
    definition jsonb NOT NULL,
    created_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

-- A node with the labels of several pools belongs to the oldest.
CREATE FUNCTION pool_of(node_labels jsonb) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT name FROM pools WHERE node_labels @> (definition -> 'labels') ORDER BY created_at, name LIMIT 1
$$;

-- A node that its pool has given out. It is free again when this row is gone.
CREATE TABLE pool_loans (
    node_id      uuid PRIMARY KEY REFERENCES nodes ON DELETE CASCADE,
    pool         text NOT NULL CONSTRAINT pool_loans_pool_fkey REFERENCES pools,
    -- The request that took it.
    request      uuid NOT NULL,
    topology     text NOT NULL,
    -- Those of the topology at that time, so that new labels do not evade a quota.
    labels       jsonb NOT NULL,
    state        text NOT NULL CHECK (state IN ('reserved', 'used', 'returning', 'held', 'cleared')),
    since        timestamptz NOT NULL DEFAULT clock_timestamp(),
    -- Why it is held.
    why          text,
    capacity     bigint NOT NULL,
    -- The size that a request in progress asks for, which counts towards quotas until the spec has it.
    asked        bigint NOT NULL DEFAULT 0,
    asked_at     timestamptz NOT NULL DEFAULT clock_timestamp(),
    -- The credentials that Reeve logs in with during the loan, and before and after it.
    login        text NOT NULL,
    former_login text,
    -- As domain::pools::Baseline; null as long as nothing was changed on the node.
    baseline     jsonb
);

-- Credentials whose passwords Reeve has made. Each goes when its topology no longer names it.
CREATE TABLE generated_credentials (
    name       text PRIMARY KEY REFERENCES credentials ON DELETE CASCADE,
    topology   text NOT NULL,
    -- Until then, the request that made it may still be putting it into a spec.
    kept_until timestamptz NOT NULL
);
