"""Make the database ignore run records that LangFlow sends twice.

LangFlow (1.12, 1.13: ``services/telemetry_writer/service.py``) writes run records in batches and resends a batch, with the same
IDs, after any error. If the connection broke after the COMMIT, as in a database failover, the rows already exist and the database
rejects every retry as a duplicate. No further run is recorded, and the process does not stop until systemd kills it.
A trigger therefore skips rows that already exist.

LangFlow's migrations create the tables, so this script runs after every start and only adds missing triggers.
Exit codes: 0 the triggers exist, 1 the database failed or did not respond (the error is printed; the next start retries).
"""

import os
import sys

TABLES = ("transaction", "vertex_build")
NAME = "langflow_ha_known_rows"
# Serialises nodes that start at the same time. The lock number is arbitrary.
# PgBouncer ignores the timeouts of a connection's options, so the lock timeout is repeated here.
ONE_AT_A_TIME = "SET LOCAL lock_timeout = 3000; SELECT pg_advisory_xact_lock(7860001)"
MISSING = """
SELECT t.relname, k.attname
FROM pg_class t
JOIN pg_index i ON i.indrelid = t.oid AND i.indisprimary AND i.indnkeyatts = 1
JOIN pg_attribute k ON k.attrelid = t.oid AND k.attnum = i.indkey[0]
WHERE t.oid IN (SELECT to_regclass(quote_ident(name)) FROM unnest(%s) AS name)
  AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid AND tgname = %s)
"""
FUNCTION = """
CREATE OR REPLACE FUNCTION langflow_ha_known_rows() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE known boolean;
BEGIN
    EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE %I = ($1).%I)', TG_RELID::regclass, TG_ARGV[0], TG_ARGV[0])
        INTO known USING NEW;
    IF known THEN
        RETURN NULL;
    END IF;
    RETURN NEW;
END $$
"""
TRIGGER = """CREATE TRIGGER {name} BEFORE INSERT ON "{table}" FOR EACH ROW EXECUTE FUNCTION {name}('{key}')"""


def create_triggers(url: str) -> list[str]:
    """Create the missing triggers and return the names of their tables.

    Waits at most 3 s for a table lock, so that writers are not held up. Raises OSError with the database's error message.
    """
    import psycopg2  # type: ignore[import-untyped,unused-ignore]

    try:
        connection = psycopg2.connect(
            url, options="-c statement_timeout=10000 -c lock_timeout=3000"
        )
        try:
            with connection, connection.cursor() as cursor:
                cursor.execute(ONE_AT_A_TIME)
                cursor.execute(MISSING, (list(TABLES), NAME))
                missing = [(str(table), str(key)) for table, key in cursor.fetchall()]
                if missing:
                    cursor.execute(FUNCTION)
                for table, key in missing:
                    cursor.execute(TRIGGER.format(name=NAME, table=table, key=key))
                return [table for table, _ in missing]
        finally:
            connection.close()
    except psycopg2.Error as error:
        raise OSError(" ".join(str(error).split())) from error


def main() -> int:
    """Create the missing triggers and report the result."""
    try:
        tables = create_triggers(os.environ["LANGFLOW_DATABASE_URL"])
    except OSError as error:
        print(f"langflow_known_rows: {error}; the next start tries again", file=sys.stderr)
        return 1
    if tables:
        print(f"langflow_known_rows: duplicate rows are now skipped in {', '.join(tables)}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
