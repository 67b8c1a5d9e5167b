-- What keepers saw last, where it differs from the stored observation only in figures and times. These tables write no
-- WAL, so they are empty after a crash or a failover of PostgreSQL. A row counts only while `follows` equals the
-- `observed_at` of its topology or node: every stored observation replaces it.
CREATE UNLOGGED TABLE latest_observations (
    topology_id uuid PRIMARY KEY REFERENCES topologies ON DELETE CASCADE,
    follows     timestamptz NOT NULL,
    at          timestamptz NOT NULL,
    observation jsonb NOT NULL
);

CREATE UNLOGGED TABLE latest_sightings (
    node_id  uuid PRIMARY KEY REFERENCES nodes ON DELETE CASCADE,
    follows  timestamptz NOT NULL,
    sighting jsonb NOT NULL
);

-- A standby refuses any query that names an unlogged table, so they are read through these functions.
CREATE FUNCTION latest_observation(of_topology uuid, stored_at timestamptz)
RETURNS TABLE (at timestamptz, observation jsonb) LANGUAGE plpgsql STABLE ROWS 1 AS $$
BEGIN
    IF NOT pg_is_in_recovery() THEN
        RETURN QUERY SELECT l.at, l.observation FROM latest_observations l
            WHERE l.topology_id = of_topology AND l.follows = stored_at;
    END IF;
END $$;

CREATE FUNCTION latest_sighting(of_node uuid, stored_at timestamptz) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RETURN NULL;
    END IF;
    RETURN (SELECT l.sighting FROM latest_sightings l WHERE l.node_id = of_node AND l.follows = stored_at);
END $$;
