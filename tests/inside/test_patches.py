"""What each patch does to a stub for its target."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
from langflow_ha import ROOT

# Several patches share a target, and each stub has only what its own patch needs.
HOOK = """
from langflow_ha.inside.core import hook, patch
import os
hook.install([p for p in patch.discover() if p.name == {!r} and os.environ.get(p.setting, not p.setting)])
"""


def output_of(patch: str, program: str, packages: Path) -> str:
    """Run a program with one patch and the fake packages."""
    program = HOOK.format(patch) + program
    environment = {"PYTHONPATH": f"{ROOT}/scripts:{packages}"}
    return subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)


def test_a_worker_serves_with_a_frozen_heap(tmp_path: Path) -> None:
    (tmp_path / "uvicorn").mkdir()
    (tmp_path / "uvicorn/__init__.py").touch()
    (tmp_path / "uvicorn/server.py").write_text(
        "import gc\nclass Server:\n"
        "    async def main_loop(self): print(any(o is self.loaded for o in gc.get_objects()))\n"
    )
    program = "import asyncio; from uvicorn.server import *; s = Server(); s.loaded = []; asyncio.run(s.main_loop())"
    assert output_of("frozen_heap", program, tmp_path) == "False\n"


def test_the_pool_for_knowledge_base_locks_tests_its_connections_at_the_gate(tmp_path):
    package = tmp_path / "langflow/services/knowledge_base_storage"
    package.mkdir(parents=True)
    (package / "runtime.py").write_text(
        "from types import SimpleNamespace\n"
        "def create_async_engine(url, **kw): return SimpleNamespace(sync_engine=kw)\n"
        "def lock(): return create_async_engine('postgresql:', pool_size=20)\n"
    )
    program = (
        "from langflow_ha.inside.database import switchover_gate; switchover_gate.install = print\n"
        "from langflow.services.knowledge_base_storage.runtime import lock; lock()"
    )
    gated = output_of("planned_switchover", program, tmp_path)
    assert gated == "{'pool_size': 20, 'pool_pre_ping': False}\n"


@pytest.mark.parametrize(
    ("module", "pooled", "options"),
    [
        (
            "telemetry_writer.service",
            False,
            {"pool_size": 2, "max_overflow": 0, "connect_args": {"a": 1}},
        ),
        ("telemetry_writer.service", True, {"poolclass": "null", "connect_args": {"a": 1}}),
        (
            "knowledge_base_storage.runtime",
            True,
            {"poolclass": "null", "connect_args": {"a": 1, "dbname": "x_locks"}},
        ),
    ],
)
def test_behind_pgbouncer_the_side_engines_keep_no_pool(
    tmp_path: Path, module: str, pooled: bool, options: dict[str, object]
) -> None:
    for name, text in {
        "sqlalchemy/__init__": "",
        "sqlalchemy/pool": "NullPool = 'null'",
        f"langflow/services/{module.replace('.', '/')}": (
            "def create_async_engine(url, **kw): return kw\n"
            "def engine(): return create_async_engine('url', pool_size=2, max_overflow=0, connect_args={'a': 1})"
        ),
    }.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / f"{name}.py").write_text(text)
    program = f"from langflow.services.{module} import *; import json; print(json.dumps(engine()))"
    environment = {"PYTHONPATH": f"{ROOT}/scripts:{tmp_path}"}
    environment |= {"LANGFLOW_HA_LOCK_POOL": "x_locks"} if pooled else {}
    program = HOOK.format("side_pools") + program
    printed = subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)
    assert json.loads(printed) == options


STORAGE = """
class Session:
    def set_credentials(self, *keys): self.keys = keys
    def set_config_variable(self, name, value): pass
    def create_client(self, service, endpoint_url=None): return self.keys, endpoint_url
class S3StorageService:
    def __init__(self): self.session = Session()
"""
S3 = {
    "LANGFLOW_STORAGE_TYPE": "s3",
    "AWS_ACCESS_KEY_ID": "key",
    "AWS_SECRET_ACCESS_KEY": "secret",
    "AWS_ENDPOINT_URL_S3": "cluster",
}
TRANSPORTS = """
import httpx
class SSRFProtectedSyncTransport(httpx.HTTPTransport):
    def __init__(self, pinned_ips, verify=True, fail_closed=True): super().__init__()
class SSRFProtectedTransport(httpx.AsyncHTTPTransport):
    def __init__(self, pinned_ips, verify=True, fail_closed=True): super().__init__()
"""


def printed_by(
    patch: str, directory: Path, module: str, source: str, program: str, **environment: str
) -> str:
    file = directory / f"{module.replace('.', '/')}.py"
    file.parent.mkdir(parents=True)
    file.write_text(source)
    return subprocess.check_output(
        [sys.executable, "-Bc", f"{HOOK.format(patch)}from {module} import *\n{program}"],
        env={"PYTHONPATH": f"{ROOT}/scripts:{directory}", **environment},
        text=True,
    )


@pytest.mark.parametrize("prefix", ["LANGFLOW_HA_STORAGE_", ""])
def test_only_the_file_storage_gets_the_clusters_keys_also_in_the_listeners(
    tmp_path: Path, prefix: str
) -> None:
    program = """
import os, sys
print(S3StorageService().session.create_client("s3"), [v for k, v in os.environ.items() if k.startswith("AWS")], flush=True)
from langflow_ha.inside.config.site_secrets import environment
if len(sys.argv) == 1: os.execve(sys.executable, [*sys.orig_argv, "child"], environment.copy())
"""
    settings = {name.replace("AWS_", f"{prefix}AWS_"): value for name, value in S3.items()}
    settings |= {"LANGFLOW_HA_FLOWS_S3_ENDPOINT": "own"}
    printed = printed_by(
        "private_storage_keys",
        tmp_path,
        "langflow.services.storage.s3",
        STORAGE,
        program,
        **settings,
    )
    assert printed == "(('key', 'secret', None), 'cluster') ['own']\n" * 2


@pytest.mark.parametrize(
    "change", [{"LANGFLOW_HA_SHARE_STORAGE_KEYS": "true"}, {"LANGFLOW_STORAGE_TYPE": "local"}]
)
def test_aws_keys_meant_for_flows_stay_in_the_environment(
    tmp_path: Path, change: dict[str, str]
) -> None:
    program = "import os; print(os.environ['AWS_ACCESS_KEY_ID'])"
    printed = printed_by(
        "private_storage_keys",
        tmp_path,
        "langflow.services.storage.s3",
        STORAGE,
        program,
        **S3 | change,
    )
    assert printed == "key\n"


def test_each_connection_uses_the_proxy_unless_its_host_is_exempt_or_unchecked(
    tmp_path: Path,
) -> None:
    program = """
from httpcore import Origin
for pins, closed in [({"a": ["192.0.2.1"]}, True), ({"a": ["192.0.2.1"]}, False), ({}, True)]:
    connect = SSRFProtectedSyncTransport(pinned_ips=pins, fail_closed=closed)._pool.create_connection
    hosts = ["a", "b", "c.corp.example.org"]
    print(*[h for h in hosts if "Tunnel" in type(connect(Origin(b"https", h.encode(), 443))).__name__])
"""
    settings = {"LANGFLOW_HA_PROXY_URL": "http://127.0.0.1:3128", "no_proxy": ".corp.example.org"}
    printed = printed_by(
        "outbound_proxy", tmp_path, "lfx.utils.ssrf_transport", TRANSPORTS, program, **settings
    )
    assert printed == "a\na b\na b\n"


def test_litellm_is_imported_only_when_its_model_class_is_used(tmp_path: Path) -> None:
    source = "print('imported')\nclass LitellmModel(dict): pass\n"
    program = """
print("started")
class Mine(LitellmModel): pass
print(LitellmModel(a=1), isinstance(Mine(), LitellmModel), isinstance({}, LitellmModel))
"""
    printed = printed_by(
        "deferred_litellm", tmp_path, "toolguard.buildtime.llm.tg_litellm", source, program
    )
    assert printed.splitlines() == ["started", "imported", "{'a': 1} True False"]


def test_a_scrape_escapes_each_label_once(tmp_path: Path) -> None:
    package = tmp_path / "prometheus_client/openmetrics"
    package.mkdir(parents=True)
    (package.parent / "__init__.py").touch()
    (package / "exposition.py").write_text(
        "calls, escape_label_name = [], str\n"
        "def _escape(text): calls.append(text); return text.upper()\n"
        "def generate(): return ''.join(map(_escape, 'abab'))\n"
    )
    program = "from prometheus_client.openmetrics.exposition import *; print(generate(), calls)"
    assert output_of("cached_labels", program, tmp_path) == "ABAB ['a', 'b']\n"


def test_garbage_is_collected_less_often(tmp_path: Path) -> None:
    (tmp_path / "lfx.py").touch()
    program = "import gc, lfx; print(gc.get_threshold()[0])"
    assert output_of("rare_collections", program, tmp_path) == "50000\n"
