CREATE TABLE repositories (
    name       text PRIMARY KEY,
    settings   jsonb NOT NULL,
    -- Its own keys, and those of its bucket.
    nonce      bytea NOT NULL,
    secret     bytea NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);

-- Backups and timelines outlive their topology. Each document is also the manifest in its repository.
CREATE TABLE backups (
    id          uuid PRIMARY KEY,
    topology_id uuid,
    repository  text NOT NULL REFERENCES repositories,
    backup      jsonb NOT NULL,
    -- The instance that takes it or, once it has succeeded, verifies it.
    worker      uuid,
    bytes_read  bigint NOT NULL DEFAULT 0
);
CREATE INDEX backups_by_topology ON backups (topology_id, id);
CREATE INDEX backups_that_run ON backups (topology_id) WHERE backup ->> 'state' = 'running';

CREATE TABLE timelines (
    id          uuid PRIMARY KEY,
    topology_id uuid NOT NULL,
    repository  text NOT NULL REFERENCES repositories,
    timeline    jsonb NOT NULL
);
CREATE INDEX timelines_by_topology ON timelines (topology_id);

-- The machines on which a server is forked for a backup, one at a time.
CREATE TABLE forks (
    machine text PRIMARY KEY,
    holder  uuid NOT NULL,
    until   timestamptz NOT NULL
);

-- What each instance has found in its folder `local`. Those that share a disk find the same.
CREATE TABLE local_folders (
    instance_id uuid PRIMARY KEY REFERENCES instances ON DELETE CASCADE,
    folder      uuid NOT NULL
);

-- As `MarkKind::is_lasting`.
CREATE FUNCTION is_lasting_mark(key text) RETURNS boolean LANGUAGE sql IMMUTABLE
    RETURN key LIKE 'user:%' OR key IN ('restored', 'backlog');
