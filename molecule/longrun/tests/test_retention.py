"""The retention unit deletes old traces on the primary, and nothing else. The lab sets retention_trace_days to 30."""

from __future__ import annotations

from collections.abc import Callable
from uuid import uuid4

from langflow_ha.controller.site.inventory import Site

UNIT = "langflow-ha-retention"
OLD = 3000
"""Enough traces for several batches."""


def test_old_traces_are_deleted_and_new_ones_and_messages_stay(
    site: Site, on: Callable[..., str], sql: Callable[..., str], primary: str
) -> None:
    databases = [node.name for node in site.nodes if "postgresql" in node.groups]
    flow = uuid4()
    counts = f"""
        SELECT (SELECT count(*) FROM trace WHERE flow_id = '{flow}'),
          (SELECT count(*) FROM span WHERE name = '{flow}'),
          (SELECT count(*) FROM message WHERE flow_id = '{flow}')"""
    try:
        sql(
            primary,
            f"""
            INSERT INTO flow SELECT (jsonb_populate_record(f, jsonb_build_object(
              'id', '{flow}', 'name', '{flow}', 'endpoint_name', NULL))).* FROM flow f LIMIT 1;
            INSERT INTO trace (id, name, status, start_time, end_time, total_latency_ms, total_tokens, flow_id)
              SELECT gen_random_uuid(), 'retention', 'ok', ended, ended, 1, 0, '{flow}'
              FROM generate_series(0, {OLD}) n, LATERAL (SELECT now() - make_interval(days => 29 + 2 * least(n, 1))) t (ended);
            INSERT INTO span (id, parent_span_id, trace_id, name, span_type, span_kind, status, start_time, latency_ms)
              SELECT s.id, parent, trace.id, '{flow}', 'chain', 'INTERNAL', 'ok', start_time, 1
              FROM trace, LATERAL (VALUES (trace.id, NULL), (gen_random_uuid(), trace.id)) s (id, parent) WHERE flow_id = '{flow}';
            INSERT INTO message (id, flow_id, "timestamp", sender, sender_name, session_id, text, error, edit, is_output)
              VALUES (gen_random_uuid(), '{flow}', now() - interval '10 years', 'User', 'User', '{flow}', 'old', false, false, false)""",
        )
        # A standby skips the job: it would fail there.
        for node in databases:
            on(node, f"systemctl is-active {UNIT}.timer")
            if node != primary:
                on(node, f"systemctl start {UNIT}.service")
        assert sql(primary, counts) == f"{OLD + 1}|{2 * OLD + 2}|1"
        on(primary, f"systemctl start {UNIT}.service")
        assert sql(primary, counts) == "1|2|1"
    finally:
        sql(
            primary,
            f"DELETE FROM message WHERE flow_id = '{flow}'; DELETE FROM flow WHERE id = '{flow}'",
        )
