-- All rules announce their findings by finding.opened and finding.closed. Some did by finding.detected and
-- finding.resolved, with the same data.
UPDATE events SET type = CASE type WHEN 'finding.detected' THEN 'finding.opened' ELSE 'finding.closed' END
WHERE type IN ('finding.detected', 'finding.resolved');

UPDATE deliveries SET type = CASE type WHEN 'finding.detected' THEN 'finding.opened' ELSE 'finding.closed' END
WHERE type IN ('finding.detected', 'finding.resolved');

-- A subscription may name a type by its start, as in finding.det*. No other type begins with these letters.
UPDATE webhooks SET events = ARRAY(
    SELECT CASE WHEN wanted LIKE 'finding.d%' THEN 'finding.opened'
                WHEN wanted LIKE 'finding.r%' THEN 'finding.closed'
                ELSE wanted END
    FROM unnest(events) WITH ORDINALITY AS named (wanted, place)
    GROUP BY 1 ORDER BY min(place))
WHERE EXISTS (SELECT 1 FROM unnest(events) AS wanted WHERE wanted ~ '^finding\.[dr]');

-- `rules` lists every rule from now on. These have always been there, so what they find is news at once.
INSERT INTO rules (rule, since)
SELECT unnest(ARRAY['drift', 'split_brain', 'sentinels_disagree', 'emptied_primary', 'no_primary', 'strange_replica',
                    'crowded_primaries', 'returned_node']), 'epoch';
