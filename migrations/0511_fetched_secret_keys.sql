-- The secret keys that `reeve secret-key` has shown, by their ids. Somebody can have a copy of those elsewhere.
CREATE TABLE fetched_secret_keys (
    key_id     text PRIMARY KEY,
    fetched_at timestamptz NOT NULL DEFAULT now()
);
