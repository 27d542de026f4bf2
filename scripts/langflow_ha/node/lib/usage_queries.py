"""The queries that add up the table of `inside/state/usage.py`."""

# ruff: noqa: S608 - only constants are interpolated

_SUMS = "sum(calls)::bigint AS calls, sum(input)::bigint AS input, sum(output)::bigint AS output"
_USED = f"""
SELECT {{0}}, {_SUMS} FROM langflow_ha_usage
WHERE day >= (%(since)s::timestamptz AT TIME ZONE 'UTC')::date AND (%(user)s IS NULL OR user_id = %(user)s) GROUP BY {{0}}
"""
_TOKENS = "calls, input AS input_tokens, output AS output_tokens"
_BY = {
    "user": f"""
SELECT coalesce(u.username, 'deleted user ' || user_id) AS user, {_TOKENS}
FROM ({_USED.format("user_id")}) used LEFT JOIN "user" u ON u.id = user_id""",
    "team": f"""
SELECT team, {_TOKENS} FROM (
  SELECT coalesce(t.adom_name, '(no team)') AS team, {_SUMS} FROM ({_USED.format("user_id")}) used
    LEFT JOIN authz_team_member m USING (user_id) LEFT JOIN authz_team t ON t.id = m.team_id GROUP BY t.id) teams""",
    "flow": f"""
SELECT coalesce(f.name, 'deleted flow') AS flow, u.username AS owner, {_TOKENS}, flow_id::text AS id
FROM ({_USED.format("flow_id")}) used LEFT JOIN flow f ON f.id = flow_id LEFT JOIN "user" u ON u.id = f.user_id""",
    "model": f"SELECT model, {_TOKENS} FROM ({_USED.format('model')}) used",
}
USAGE = {by: f"{query} ORDER BY input + output DESC, 1" for by, query in _BY.items()}
"""They take `since`, and `user`, which may be NULL."""
