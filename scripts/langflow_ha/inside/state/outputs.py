"""The statements on the last outputs of components, which a frozen component gives again. See docs/runs.md."""

# ruff: noqa: S608 - only constants are interpolated

KEPT = "interval '1 hour'"
"""After it was built or last used."""
TOTAL_BYTES = 2**30
_ROW_BYTES = 1024

# An output that cannot be stored is NULL, and so replaces an earlier one. The order of the rows prevents deadlocks.
# The queue shares the connection, and must not wait for a standby because of this.
WRITE = """
SET LOCAL synchronous_commit = off;
INSERT INTO langflow_ha_output AS o (flow_id, key, value, built, used)
SELECT flow_id, key, value, now() - age * interval '1 s', now()
FROM unnest(%(flows)s::uuid[], %(keys)s::bytea[], %(values)s::bytea[], %(ages)s::float8[]) new (flow_id, key, value, age)
ORDER BY flow_id, key
ON CONFLICT (flow_id, key) DO UPDATE SET (value, built, used) = (excluded.value, excluded.built, excluded.used)
WHERE o.built <= excluded.built
"""
READ = f"""
SET LOCAL synchronous_commit = off;
UPDATE langflow_ha_output SET used = now() WHERE (flow_id, key) = (%(flow)s, %(key)s) AND used > now() - {KEPT}
RETURNING value
"""
# Above the total, the flows that hold most lose their oldest outputs first.
FORGET = f"""
WITH in_flow AS (
  SELECT flow_id, key, used, bytes, sum(bytes) OVER (PARTITION BY flow_id ORDER BY used DESC, key) AS share
  FROM (SELECT flow_id, key, used, {_ROW_BYTES} + coalesce(octet_length(value), 0) AS bytes FROM langflow_ha_output) o
), in_all AS (SELECT *, sum(bytes) OVER (ORDER BY share, flow_id) AS total FROM in_flow)
DELETE FROM langflow_ha_output WHERE ctid = ANY (ARRAY(
  SELECT o.ctid FROM langflow_ha_output o JOIN in_all USING (flow_id, key, used)
  WHERE used <= now() - {KEPT} OR total > {TOTAL_BYTES} OR NOT EXISTS (SELECT FROM flow WHERE id = o.flow_id)
  LIMIT 1000 FOR UPDATE OF o SKIP LOCKED))
RETURNING flow_id
"""
