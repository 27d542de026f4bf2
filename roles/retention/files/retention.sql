-- Deletes old traces and messages. Run by psql with the variables trace_days and message_days; 0 keeps all rows.
\set ON_ERROR_STOP on

-- The whole procedure call counts as one statement.
SET statement_timeout = 0;
-- Older LangFlow releases store UTC without a time zone.
SET timezone = 'UTC';
-- With outdated statistics, the planner could scan a whole table for every batch.
SET enable_seqscan = off;
SET jit = off;

-- Neither table has an index by time, and LangFlow refuses to start with an extra one. A search for the next old rows would read the table again
-- for every batch. So each batch is a range of pages, and the table is read once.
CREATE PROCEDURE pg_temp.delete_old(name text, age_column text, days integer) LANGUAGE plpgsql AS $$
DECLARE
  batch_pages CONSTANT integer := 16;
  cutoff CONSTANT timestamptz := now() - make_interval(days => days);
  pages CONSTANT bigint := pg_relation_size(name::regclass) / current_setting('block_size')::integer;
  page bigint := 0;
  began timestamptz;
  deleted bigint;
  total bigint := 0;
BEGIN
  IF days <= 0 THEN
    RETURN;
  END IF;
  WHILE page < pages LOOP
    began := clock_timestamp();
    EXECUTE format('DELETE FROM %I WHERE ctid >= $1 AND ctid < $2 AND %I < $3', name, age_column)
      USING format('(%s,0)', page)::tid, format('(%s,0)', page + batch_pages)::tid, cutoff;
    GET DIAGNOSTICS deleted = ROW_COUNT;
    COMMIT;
    total := total + deleted;
    page := page + batch_pages;
    IF deleted > 0 THEN
      -- Leave half of the time to users, the standbys and the WAL archive.
      PERFORM pg_sleep_for(clock_timestamp() - began);
    END IF;
  END LOOP;
  RAISE INFO '%: deleted % rows older than % days', name, total, days;
END
$$;

-- Foreign keys cascade to a trace's spans and to a message's ingestion records.
CALL pg_temp.delete_old('trace', 'start_time', :trace_days);
CALL pg_temp.delete_old('message', 'timestamp', :message_days);
