"""The nodes' archive holds every program that the roles name, and each runs from it."""

from __future__ import annotations

import ast
import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.demo.deployed import SOURCES
from langflow_ha.node import archive
from langflow_ha.node.programs import PROGRAMS

from tests.support.health_agent import RAW
from tests.support.node import SOURCE, packed

CALL = re.compile(
    r"""(?:bin/langflow-ha-node['"]?,?\s+(?:- )?|flows_code,\s+|__verify_code }}",?\s+(?:- )?|__langflow_key_node \+ \[|node_daemon_program: )"""
    r"""['"]?([a-z][a-z-]+)(?=[\s'",\]])(?!:)"""
)
OF_LANGFLOW = {"adopt-relocate", "flow-ids", "flow-report", "langflow-key-runs"}
"""These import packages of LangFlow's environment at their start."""
LOAD = """
import importlib, json, sys
sys.path.insert(0, sys.argv[1])
if sys.argv[3] == "True":
    from unittest.mock import MagicMock
    for name in ("psycopg2", "cryptography.fernet", "langflow.api.utils", "langflow.services.deps",
                 "langflow.services.settings.service", "langflow.services.storage.local"):
        sys.modules[name] = MagicMock()
importlib.import_module(sys.argv[2])
print(json.dumps([module.__file__ for name, module in sys.modules.items() if name.startswith("langflow_ha.")]))
"""


@pytest.fixture(scope="module")
def command(tmp_path_factory: pytest.TempPathFactory) -> str:
    return packed(tmp_path_factory.mktemp("archive"))


@pytest.fixture
def scripts(tmp_path: Path) -> Path:
    """A copy of the archive's sources, with other times."""
    for name in ("node", "inside"):
        shutil.copytree(
            SOURCE.with_name(name), tmp_path / "langflow_ha" / name, copy_function=shutil.copy
        )
    shutil.copy(ROOT / "scripts/__main__.py", tmp_path)
    return tmp_path


def test_the_callers_name_exactly_the_archives_programs() -> None:
    patterns = ("roles/*/*/*.yml", "roles/*/templates/**/*.j2", "roles/*/files/langflow-*")
    files = [file for pattern in (*patterns, "playbooks/**/*.yml") for file in ROOT.glob(pattern)]
    named = {name for file in files for name in CALL.findall(file.read_text("utf-8"))}
    for file in SOURCE.parent.rglob("*.py"):
        text = file.read_text("utf-8")
        named |= set(
            re.findall(
                r'(?:(?:launch\.command|as_source)\("|bin/langflow-ha-node )([a-z-]+)"', text
            )
        )
    # The role node_code completes this name in saved units.
    assert named - {"langflow-"} == set(PROGRAMS)


@pytest.mark.parametrize("program", PROGRAMS)
def test_a_program_loads_from_the_archive_and_its_checksum_covers_what_it_loads(
    command: str, program: str
) -> None:
    module = f"langflow_ha.{PROGRAMS[program]}"
    argv = [sys.executable, "-ISc", LOAD, command, module, str(program in OF_LANGFLOW)]
    loaded = json.loads(subprocess.check_output(argv))
    files = {archive.SCRIPTS / Path(file).relative_to(command) for file in loaded}
    assert files <= archive.sources(program)
    text = (archive.SCRIPTS / f"{module.replace('.', '/')}.py").read_text("utf-8")
    assert 'if __name__ == "__main__":' in text


def test_the_command_runs_a_program_and_nothing_from_the_current_directory(
    command: str, tmp_path: Path
) -> None:
    (tmp_path / "agent.json").write_text(json.dumps(RAW))
    (tmp_path / "argparse.py").write_text("raise SystemExit(9)")
    argv = [command, "health", "--config", "agent.json", "agent", "--check-config"]
    subprocess.run(argv, cwd=tmp_path, env={"PYTHONPATH": str(tmp_path)}, check=True)


@pytest.mark.parametrize("arguments", [[], ["helth"]])
def test_an_unknown_program_is_a_usage_error(command: str, arguments: list[str]) -> None:
    done = subprocess.run([command, *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 2 and "health, " in done.stderr


def test_the_entry_point_imports_only_the_program(command: str) -> None:
    argv = [sys.executable, "-IS", "-X", "importtime", command, "vip-guard"]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    assert set(re.findall(r"langflow_ha\.(\S+)", done.stderr)) == {
        "node",
        "node.programs",
        "node.keepalived",
    }


def test_a_program_starts_another_from_the_same_archive(command: str, tmp_path: Path) -> None:
    start = (
        "import os, sys; sys.path.insert(0, sys.argv[1]); from langflow_ha.node.lib import launch;"
        "os.execv(sys.executable, launch.command('share-writer', 'written'))"
    )
    argv = [sys.executable, "-ISc", start, command]
    assert subprocess.check_output(argv, cwd=tmp_path, input=b"x") == b"0"
    assert (tmp_path / "written").exists()


def test_a_program_runs_from_source_text_with_arguments_that_stay_text(tmp_path: Path) -> None:
    active = tmp_path / 'it\'s "active"\n'
    active.touch()
    source = archive.as_source("verify-route", str(active))
    argv = [sys.executable, "-IS", "-", "URL", "CA"]
    assert subprocess.check_output(argv, input=source, text=True) == "active\n"


def test_programs_import_the_archives_modules_at_their_start() -> None:
    """A later import could meet an archive that a deployment has replaced."""
    late = {
        str(file.relative_to(SOURCE))
        for file in SOURCE.rglob("*.py")
        for function in ast.walk(ast.parse(file.read_text("utf-8")))
        if isinstance(function, ast.FunctionDef | ast.AsyncFunctionDef)
        for node in ast.walk(function)
        if isinstance(node, ast.Import | ast.ImportFrom) and "langflow_ha" in ast.unparse(node)
    }
    # Both do so in their first moments.
    assert late == {"health_agent/cli.py", "flow_report/worker.py"}


def test_the_archive_depends_on_neither_times_nor_paths(scripts: Path) -> None:
    (scripts / "langflow_ha/node/stale.pyc").touch()
    assert archive.pack(scripts) == archive.pack()


@pytest.mark.parametrize(
    ("file", "line", "restarted"),
    [
        ("patroni/patroni_waits.py", "A = 1", ["patroni"]),
        ("patroni/patroni_waits.py", "# A reason.", []),
        ("lib/etcd.py", "A = 1", ["failover"]),
        ("lib/loop.py", "A = 1", ["failover", "health"]),
        ("programs.py", "A = 1", []),
        ("postgresql/rewind.py", "A = 1", []),
    ],
)
def test_only_a_programs_own_code_changes_its_checksum(
    scripts: Path, file: str, line: str, restarted: list[str]
) -> None:
    with (scripts / "langflow_ha/node" / file).open("a") as stream:
        print(line, file=stream)
    daemons = ("failover", "health", "patroni")
    assert [d for d in daemons if archive.checksum(d, scripts) != archive.checksum(d)] == restarted


def test_roles_hold_no_python_for_the_nodes() -> None:
    files = [file for file in ROOT.glob("roles/*/files/**/*") if file.is_file()]
    found = [
        file.name
        for file in files
        if file.suffix == ".py" or re.match(rb"#!.*python", file.read_bytes())
    ]
    # It repairs torn files at boot, so it depends on no other file.
    assert found == ["config_copy.py"]


def test_the_demo_watches_the_archives_sources() -> None:
    wanted = {"scripts/__main__.py", "scripts/langflow_ha/node", "scripts/langflow_ha/inside"}
    assert wanted <= set(SOURCES)
