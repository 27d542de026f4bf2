"""The statements on the cache of parsed documents. See docs/documents.md."""

# ruff: noqa: S608 - only constants are interpolated

TOTAL_BYTES = 2**30
_ROW_BYTES = 1024
_EXPIRED = "used <= now() - CASE file WHEN '' THEN interval '1 hour' ELSE interval '7 days' END"

# `owner` is a folder of the file storage. An upload to a knowledge base has no `file`. `value` cannot be compressed.
TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_document (
  owner text, id bytea, file text NOT NULL, value bytea NOT NULL, used timestamptz NOT NULL, PRIMARY KEY (owner, id)
) WITH (fillfactor = 70);
ALTER TABLE langflow_ha_document ALTER value SET STORAGE EXTERNAL;
"""
# The queue shares the connection, and must not wait for a standby because of these.
READ = """
SET LOCAL synchronous_commit = off;
UPDATE langflow_ha_document SET used = now(), file = coalesce(nullif(file, ''), %(file)s)
WHERE (owner, id) = (%(owner)s, %(id)s) RETURNING value
"""
WRITE = """
SET LOCAL synchronous_commit = off;
INSERT INTO langflow_ha_document VALUES (%(owner)s, %(id)s, %(file)s, %(value)s, now())
ON CONFLICT (owner, id) DO UPDATE SET (value, used) = (excluded.value, excluded.used)
"""
DELETE = """
SET LOCAL synchronous_commit = off;
DELETE FROM langflow_ha_document WHERE owner = %(owner)s AND %(file)s IN (file, '')
"""
# Above the total, the owners who hold most lose their oldest documents first.
FORGET = f"""
WITH of_owner AS (
  SELECT owner, id, used, bytes, sum(bytes) OVER (PARTITION BY owner ORDER BY used DESC, id) AS share
  FROM (SELECT owner, id, used, {_ROW_BYTES} + octet_length(value) AS bytes FROM langflow_ha_document) d
), of_all AS (SELECT *, sum(bytes) OVER (ORDER BY share, owner) AS total FROM of_owner)
DELETE FROM langflow_ha_document WHERE ctid = ANY (ARRAY(
  SELECT d.ctid FROM langflow_ha_document d JOIN of_all USING (owner, id, used)
  WHERE {_EXPIRED} OR total > {TOTAL_BYTES}
  LIMIT 100 FOR UPDATE OF d SKIP LOCKED))
RETURNING owner
"""
