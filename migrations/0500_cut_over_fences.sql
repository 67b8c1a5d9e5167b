-- As `MarkKind::is_lasting`, which now includes the fence of a source that was cut over.
CREATE OR REPLACE FUNCTION is_lasting_mark(key text) RETURNS boolean LANGUAGE sql IMMUTABLE
    RETURN key LIKE 'user:%' OR key LIKE 'copy:%' OR key IN ('restored', 'backlog', 'took_over', 'cut_over_fence');
