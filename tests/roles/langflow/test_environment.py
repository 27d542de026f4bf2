"""LangFlow's environment file, rendered by Ansible and read by a shell, which quotes as systemd does."""

from __future__ import annotations

import json
import random
import runpy
import string
import subprocess

from langflow_ha import ROOT
from langflow_ha.dev.rig.kit import environment, rendered
from langflow_ha.inside.config.site_secrets import STORAGE_PREFIX
from langflow_ha.inside.patches.private_storage_keys import STORAGE_VARIABLES

ROLE = ROOT / "roles/langflow"
PROXY = "http://user:pa$s@proxy.example.org:3128"


def test_special_characters_in_environment_values_are_preserved():
    rng = random.Random(28)
    alphabet = string.punctuation + '\\\\"$ an\nä\t'
    texts = {f"TEXT_{n}": "".join(rng.choices(alphabet, k=n % 30)) for n in range(200)}
    found = environment(langflow_extra_environment=texts)
    assert {name: found[name] for name in texts} == texts


def test_by_default_there_is_no_proxy_and_mcp_is_locked():
    found = environment()
    assert [name for name in found if name.lower() in ("https_proxy", "no_proxy")] == []
    assert found["LANGFLOW_MCP_SERVERS_LOCKED"] == "true"
    assert found["LANGFLOW_MCP_SSE_ENABLED"] == found["LANGFLOW_HA_SHARE_STORAGE_KEYS"] == "false"
    assert found["LANGFLOW_LISTENERS_MODE"] == "off"
    assert (found["LANGFLOW_HA_BLOCKED_SECONDS"], found["LANGFLOW_REDIS_QUEUE_TTL"]) == (
        "300",
        "900",
    )


def test_behind_pgbouncer_langflow_keeps_no_pool():
    direct, pooled = environment(), environment(langflow_database_pooler_port=6432)
    for name in ("LANGFLOW_DATABASE_URL", "PGVECTOR_CONNECTION_STRING"):
        assert ":5432/" in direct[name] and pooled[name] == direct[name].replace(":5432/", ":6432/")
    settings = json.loads(pooled["LANGFLOW_DB_CONNECTION_SETTINGS"])
    assert settings == {"poolclass": "NullPool", "echo": False, "hide_parameters": True}
    assert pooled.keys() - direct.keys() == {"LANGFLOW_HA_LOCK_POOL", "LANGFLOW_HA_DIRECT_PORT"}
    assert pooled["LANGFLOW_HA_LOCK_POOL"] == "langflow_locks"


def test_the_cluster_and_its_object_store_are_reached_without_the_proxy():
    found = environment(
        langflow_proxy_url=PROXY,
        langflow_address="192.0.2.11",
        langflow_cluster_addresses=["192.0.2.11", "flows.example.org"],
        langflow_no_proxy_hosts=".corp.example.org",
        langflow_s3_endpoint="https://s3.example.org:9000",
    )
    assert found["https_proxy"] == found["HTTP_PROXY"] == found["LANGFLOW_HA_PROXY_URL"] == PROXY
    assert found["no_proxy"] == found["NO_PROXY"]
    assert found["no_proxy"].split(",") == [
        *("localhost", "127.0.0.1", "::1", "192.0.2.11"),
        *("flows.example.org", ".corp.example.org", "s3.example.org"),
    ]


def test_the_supervisor_reads_the_memory_marker_that_the_agent_writes():
    agent = (ROOT / "roles/health_agent/templates/agent.json.j2").read_text()
    assert f'"memory_marker": "{environment()["LANGFLOW_HA_MEMORY_MARKER"]}"' in agent
    assert not environment(langflow_instance="sales")["LANGFLOW_HA_MEMORY_MARKER"]


def test_the_timeouts_follow_the_longest_run():
    found = environment(langflow_run_timeout_seconds=1800)
    assert found["LANGFLOW_WORKFLOW_EXECUTION_TIMEOUT"] == "1800"
    assert found["LANGFLOW_MCP_TOOL_EXECUTION_TIMEOUT"] == "1680"
    assert found["LANGFLOW_HA_BLOCKED_SECONDS"] == "1800"
    assert found["LANGFLOW_REDIS_QUEUE_TTL"] == "2400"
    assert found["GUNICORN_CMD_ARGS"] == "--graceful-timeout=1815"
    assert found["LANGFLOW_HA_STOP_TIMEOUT"] == "1800"


def test_sql_statements_are_instrumented_only_on_request():
    assert environment()["LANGFLOW_OTEL_DB_SPANS"] == "false"
    assert environment(langflow_trace_database="yes")["LANGFLOW_OTEL_DB_SPANS"] == "true"


def test_flow_versions_are_limited_only_on_request():
    name = "LANGFLOW_MAX_FLOW_VERSION_ENTRIES_PER_FLOW"
    assert int(environment()[name]) >= 10**6
    assert environment(langflow_max_flow_versions=20)[name] == "20"


def test_a_tenant_has_the_run_limits_and_no_pool():
    settings = {
        "langflow_pool": "runner",
        "langflow_takes_over_pools": ["worker", "editor"],
        "langflow_webhook_backlog": 7,
    }
    names = [f"LANGFLOW_HA_{n}" for n in ("TENANT", "POOL", "TAKES_OVER_POOLS", "WEBHOOK_BACKLOG")]
    first, tenant = environment(**settings), environment(langflow_instance="acme", **settings)
    assert [first[name] for name in names] == ["", "runner", "worker,editor", "7"]
    assert [tenant[name] for name in names] == ["acme", "", "", "7"]


KEYS = {
    "langflow_s3_access_key": "key",
    "langflow_s3_secret_key": "se$c'r et",
    "langflow_extra_environment": {"AWS_SESSION_TOKEN": "token"},
}


def test_the_storage_keys_have_their_aws_names_only_if_flows_share_them():
    private, shared = environment(**KEYS), environment(**KEYS, langflow_share_storage_keys=True)
    assert shared.keys() - private.keys() == set(STORAGE_VARIABLES)
    assert all(private[STORAGE_PREFIX + name] == shared[name] for name in STORAGE_VARIABLES)
    assert environment(**KEYS, langflow_storage="nfs")["AWS_SESSION_TOKEN"] == "token"


def test_the_prestart_check_and_admin_commands_find_the_hidden_keys():
    found = environment(**KEYS)
    assert (
        runpy.run_path(str(ROOT / "scripts/langflow_ha/node/langflow/prestart.py"))["missing_keys"](
            found
        )
        == []
    )
    command = ["sh", ROLE / "files/langflow-admin", "--in-unit", "env"]
    seen = subprocess.check_output(command, env=found | {"AWS_ACCESS_KEY_ID": "own"}, text=True)
    assert {"AWS_ACCESS_KEY_ID=own", "AWS_SECRET_ACCESS_KEY=se$c'r et"} < set(seen.splitlines())
    assert STORAGE_PREFIX not in seen


def test_code_interpreters_need_their_own_setting_under_admin_only():
    blocked = "LANGFLOW_BLOCK_CODE_INTERPRETER_COMPONENTS"
    assert environment()[blocked] == "true"
    assert environment(langflow_custom_components="all")[blocked] == "false"
    found = environment(langflow_code_interpreters=True)
    assert (found[blocked], found["LANGFLOW_CUSTOM_COMPONENT_ADMIN_ONLY"]) == ("false", "true")


def test_a_tenant_reaches_its_own_host_without_the_sandbox_proxy():
    found = environment(
        langflow_instance="acme",
        langflow_public_url="https://acme.example.org",
        langflow_sandbox_proxy="http://127.0.0.1:17016",
    )
    assert "acme.example.org" in found["NO_PROXY"].split(",")


def test_executable_memory_follows_the_allowed_mcp_packages():
    def denied(**settings):
        unit = rendered("langflow.service.j2", **settings)
        return "MemoryDenyWriteExecute=true" in unit.splitlines()

    assert denied()
    assert not denied(langflow_mcp_allowed_packages=["a-server"])
    assert not denied(langflow_executable_memory=True)
    assert denied(langflow_mcp_allowed_packages=["a-server"], langflow_executable_memory="false")
