"""The patches as a node has them: packed, checked against the release, and applied at import."""

from __future__ import annotations

import shutil
import subprocess
import sys

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.inside.archive import NAME, PACKAGE, pack

PATCH = """
from langflow_ha.inside.core.patch import Patch
def apply(module): module.value += 1
PATCHES = [Patch(target="langflow.late", needs=("value",), kind={!r}, reason="", apply=apply)]
"""
SHOW = "import langflow.late; print(langflow.late.value)"


@pytest.fixture
def run(tmp_path):
    def run(program, target="value = 1", kinds=("security", "speed")):
        package = tmp_path / "source/inside"
        shutil.copytree(PACKAGE / "core", package / "core")
        files = {f"{package}/patches/my_{kind}.py": PATCH.format(kind) for kind in kinds} | {
            f"{package}/__init__.py": "",
            f"{package}/patches/__init__.py": "",
            f"{package}/lazy/__init__.py": "print('lazy')",
            "langflow-1.13.0.dist-info/METADATA": "Name: langflow\nVersion: 1.13.0\n",
            "langflow/__init__.py": "",
            f"langflow/{'late' if target else 'moved'}.py": target,
        }
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        (tmp_path / NAME).write_bytes(pack(package))
        shutil.copy(PACKAGE / "sitecustomize.py", tmp_path)
        command, environment = (
            [sys.executable, "-Bc", program],
            {"PYTHONPATH": str(tmp_path), "RUNTIME_DIRECTORY": str(tmp_path)},
        )
        done = subprocess.run(command, env=environment, cwd=tmp_path, capture_output=True)
        return done.returncode, done.stdout.decode().strip(), done.stderr.decode()

    return run


def test_all_patches_of_a_target_are_applied(run):
    assert run(SHOW) == (0, "3", "")


def test_the_import_that_installs_the_hook_gets_its_patches_too(run, tmp_path):
    """Python 3.13 asks only the finders that it had when the import began."""
    patch = tmp_path / "source/inside/patches/first.py"
    patch.parent.mkdir(parents=True)
    patch.write_text(
        PATCH.format("security").replace('"langflow.late", needs=("value",)', '"langflow"')
    )
    program = """
import sys
found = (finder.find_spec("langflow", None) for finder in sys.meta_path[:])
print(type(next(filter(None, found)).loader).__name__)
"""
    assert run(program) == (0, "Loader", "")


def test_other_programs_load_no_patch(run):
    assert run("import sys, json; print('langflow_ha' in sys.modules)") == (0, "False", "")


@pytest.mark.parametrize(("kind", "target"), [("security", ""), ("correctness", "renamed = 1")])
def test_a_missing_target_stops_the_start_before_it_is_imported(run, kind, target):
    code, printed, errors = run("import langflow; print('started')", target, [kind])
    assert (code, printed) == (1, "")
    assert f"the {kind} patch my_{kind} needs langflow.late" in errors


def test_a_failing_patch_is_not_caught_like_an_import_error(run):
    code, _, errors = run(f"try: {SHOW}\nexcept Exception: pass", "value = None")
    assert code == 1 and "my_security failed: TypeError" in errors


@pytest.mark.parametrize("target", ["renamed = 1", "value = None"])
@pytest.mark.parametrize("kind", ["speed", "convenience"])
def test_an_optional_patch_that_does_not_fit_is_reported_and_skipped(run, target, kind, tmp_path):
    code, _, errors = run("import langflow.late", target, [kind])
    assert code == 0 and f"skipped: the {kind} patch my_{kind}" in errors
    assert f"patch my_{kind}" in (tmp_path / f"skipped-my_{kind}").read_text()


def test_a_running_process_keeps_its_archive_through_a_deployment(run):
    program = f"import langflow, os; open('new', 'w'); os.replace('new', {NAME!r})"
    assert run(f"{program}; import langflow_ha.inside.lazy") == (0, "lazy", "")


def test_a_start_in_the_middle_of_an_upgrade_gets_the_previous_releases_patches(tmp_path):
    tasks = yaml.safe_load((ROOT / "roles/langflow/tasks/configure.yml").read_text())
    files = [
        task["service_file"]["dest"].rpartition("/")[2] for task in tasks if "service_file" in task
    ]
    assert files.index("sitecustomize.py") < files.index(NAME)
    startup = Kit.released(tmp_path, "95301390").startup
    shutil.copy(PACKAGE / "sitecustomize.py", startup)
    (startup / "lfx.py").touch()
    program = "import lfx, sys; print(*(type(finder).__module__ for finder in sys.meta_path))"
    printed = subprocess.check_output(
        [sys.executable, "-BSc", f"import sitecustomize; {program}"], cwd=startup
    )
    assert b"langflow_ha.runtime.core.hook" in printed


def test_the_archive_depends_only_on_the_sources(tmp_path):
    copy = shutil.copytree(PACKAGE, tmp_path / PACKAGE.name, copy_function=shutil.copyfile)
    (copy / "core/hook.pyc").write_text("bytecode")
    assert pack(copy) == pack()
