ALTER TABLE webhooks
    ADD COLUMN format       text NOT NULL DEFAULT 'cloudevents',
    ADD COLUMN min_severity text NOT NULL DEFAULT 'info',
    -- Sealed: Slack's whole URL, of which `url` then has only the origin, or PagerDuty's routing key.
    ADD COLUMN access_nonce bytea,
    ADD COLUMN access       bytea;

-- Only for PagerDuty, which must not get the end of an alert before its beginning.
ALTER TABLE deliveries ADD COLUMN alert text;
