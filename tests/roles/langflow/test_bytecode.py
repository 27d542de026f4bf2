"""A new release compiles only what has changed since the running one."""

import shutil
import subprocess
import sys

import pytest
from langflow_ha.node.langflow import install_release

PACKAGES = "lib/site-packages"


def release(directory, earlier=None, **modules):
    (directory / PACKAGES).mkdir(parents=True)
    for name, text in modules.items():
        (directory / PACKAGES / f"{name}.py").write_text(f"def value(): return {text}\n")
    install_release.compile_bytecode(directory, [], earlier)
    return {file.name.partition(".")[0]: file for file in directory.rglob("*.pyc")}


def test_an_unchanged_file_shares_its_bytecode_and_outlives_the_earlier_release(tmp_path):
    old = release(tmp_path / "old", same="1", changed="1", other_python="1")
    old["other_python"].write_bytes(b"\0\0" + old["other_python"].read_bytes()[2:])
    modules = {"same": "1", "changed": "2", "other_python": "1", "added": "3"}
    new = release(tmp_path / "new", tmp_path / "old", template="{{ }} %", **modules)
    assert new.keys() == modules.keys()
    assert [name for name, file in old.items() if file.samefile(new[name])] == ["same"]
    shutil.rmtree(tmp_path / "old")
    program = "import same, changed; print(same.value(), changed.value(), same.value.__code__.co_filename)"
    printed = subprocess.check_output(
        [sys.executable, "-c", program], env={"PYTHONPATH": tmp_path / "new" / PACKAGES}, text=True
    )
    assert printed.split() == ["1", "2", str(tmp_path / "new" / PACKAGES / "same.py")]


def test_a_first_release_has_no_running_one(tmp_path):
    assert list(release(tmp_path / "new", tmp_path / "missing", module="1")) == ["module"]


def test_bytecode_that_cannot_be_written_fails_the_installation(tmp_path):
    (tmp_path / "lib").mkdir()
    for name in ("m.py", "__pycache__"):
        (tmp_path / "lib" / name).touch()
    with pytest.raises(NotADirectoryError):
        install_release.compile_bytecode(tmp_path, [], None)
