-- Each start adds the token of the settings again, unless somebody has revoked it.
CREATE TABLE revoked_settings_tokens (digest bytea PRIMARY KEY);

-- Whether anybody who may add a node may have the credential sent to any address of its `networks`, as before this migration.
ALTER TABLE credentials ADD COLUMN networks_are_open boolean NOT NULL DEFAULT false;
UPDATE credentials SET networks_are_open = true WHERE networks IS NOT NULL;
