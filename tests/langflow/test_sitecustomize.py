"""The startup hook finds the modules of LangFlow that it adjusts."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from langflow_ha import ROOT


def test_only_the_version_check_is_replaced(tmp_path: Path) -> None:
    (tmp_path / "langflow/utils").mkdir(parents=True)
    (tmp_path / "langflow/utils/version.py").write_text(
        "VERSION = '1.13.0'\ndef fetch_latest_version(name, *, include_prerelease): return 'asked'\n"
    )
    program = "from langflow.utils.version import *; print(VERSION, fetch_latest_version('a', include_prerelease=False))"
    environment = {"PYTHONPATH": f"{ROOT}/roles/langflow/files:{tmp_path}"}
    printed = subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)
    assert printed == "1.13.0 None\n"


def test_the_served_application_shares_health_checks(tmp_path: Path) -> None:
    (tmp_path / "langflow").mkdir()
    (tmp_path / "langflow/server.py").write_text(
        "class LangflowApplication:\n    def load(self): return 'application'\n"
    )
    program = "from langflow.server import *; print(type(LangflowApplication().load()).__name__)"
    environment = {"PYTHONPATH": f"{ROOT}/roles/langflow/files:{tmp_path}"}
    printed = subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)
    assert printed == "SharedHealthChecks\n"


def test_the_pool_for_knowledge_base_locks_tests_its_connections(tmp_path: Path) -> None:
    package = tmp_path / "langflow/services/knowledge_base_storage"
    package.mkdir(parents=True)
    (package / "runtime.py").write_text(
        "create_async_engine = dict\ndef lock(): return create_async_engine(pool_size=20)\n"
    )
    program = "from langflow.services.knowledge_base_storage.runtime import *; print(lock())"
    environment = {"PYTHONPATH": f"{ROOT}/roles/langflow/files:{tmp_path}"}
    printed = subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)
    assert printed == "{'pool_pre_ping': True, 'pool_size': 20}\n"
