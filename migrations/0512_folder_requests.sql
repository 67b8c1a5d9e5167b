-- Requests for what lies in another instance's folder `local`, and their answers. A row lives for moments, and
-- is worth nothing after a crash. Objects pass through here encrypted, as they are stored.
CREATE UNLOGGED TABLE folder_requests (
    id       uuid PRIMARY KEY,
    folder   uuid NOT NULL,
    request  jsonb NOT NULL,
    asked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    answer   bytea,
    error    text
);
ALTER TABLE folder_requests ALTER COLUMN answer SET STORAGE EXTERNAL;
