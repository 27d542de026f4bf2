"""The installer's checks before it changes a node."""

from __future__ import annotations

import importlib.util
import json
import subprocess
import sys
import tarfile
from pathlib import Path
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.node.langflow import install_release as installer

SCRIPT = ROOT / "scripts/langflow_ha/node/langflow/install_release.py"
TAG = f"cp{sys.version_info.major}{sys.version_info.minor}"


def bundle(tmp_path: Path, directory: Path | None = None, **change: Any) -> Path:
    """A bundle of a directory, or else with one file; ``change`` overrides keys of its manifest."""
    if directory is None:
        directory = tmp_path / "b"
        directory.mkdir()
        (directory / "uv").write_text("#!/bin/sh\nexit 3\n")
    manifest = {
        "python_tag": TAG,
        "lock_sha256": "l",
        "files": {"uv": installer.sha256(directory / "uv")},
        **change,
    }
    (directory / "manifest.json").write_text(json.dumps(manifest))
    path = tmp_path / "bundle.tar"
    with tarfile.open(path, "w") as tar:
        tar.add(directory, arcname=".")
    return path


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"python_tag": "cp27"}, "for cp27"),
        ({"lock_sha256": "other"}, "build the bundle again"),
        ({"files": {"uv": "0" * 64}}, "uv does not have the digest"),
        ({"files": {}}, "differ from the manifest: uv"),
        ({}, "failed"),  # this uv fails: the release must stay unmarked
    ],
)
def test_invalid_bundle_or_failed_install_leaves_the_release_incomplete(
    tmp_path: Path, change: dict[str, Any], words: str
) -> None:
    path = bundle(tmp_path, **change)
    release = tmp_path / "release"
    with pytest.raises(installer.BundleError, match=words):
        installer.install(path, release, bundle_sha256=installer.sha256(path), lock_sha256="l")
    assert not (release / ".complete").exists()


UV = f"""#!/bin/sh
packages={{release}}/venv/lib/python{sys.version_info.major}.{sys.version_info.minor}/site-packages
mkdir -p "$packages/a/tests" "$packages/a/big" "$packages/big" "$packages/bigger"
cd "$packages"
touch a/m.py a/tests/m.py a/big/m.py big/m.py bigger/m.py
echo 'not Python!' > a/template.py
"""


def test_bytecode_is_made_on_the_node(tmp_path: Path) -> None:
    release = tmp_path / "release"
    directory = tmp_path / "b"
    directory.mkdir()
    (directory / "uv").write_text(UV.format(release=release))
    files = {file.name: installer.sha256(file) for file in directory.iterdir()}
    path = bundle(tmp_path, directory, files=files)
    digest = installer.sha256(path)
    installer.install(path, release, bundle_sha256=digest, lock_sha256="l", uncompiled=["big"])
    (packages,) = release.glob("venv/lib/*/site-packages")
    found = {
        str(f.parents[1].relative_to(packages)): f.read_bytes() for f in release.rglob("*.pyc")
    }
    unchecked_hash = importlib.util.MAGIC_NUMBER + b"\1\0\0\0"
    heads = {package: code[:8] for package, code in found.items()}
    assert heads == dict.fromkeys(["a", "a/big", "bigger"], unchecked_hash)


def arguments(tmp_path: Path) -> list[str]:
    """The command line that installs the directory `b` as a bundle."""
    path = bundle(tmp_path, tmp_path / "b")
    digests = [f"--bundle-sha256={installer.sha256(path)}", "--lock-sha256=l"]
    return [f"--bundle={path}", *digests, f"--release={tmp_path}/release"]


def test_the_disk_is_flushed_while_the_wheels_are_installed(tmp_path: Path) -> None:
    (tmp_path / "b").mkdir()
    # This uv succeeds only after a flush.
    (tmp_path / "b/uv").write_text(
        f"#!/bin/sh\ntimeout 20 sh -c 'until [ -e {tmp_path}/flushed ]; do sleep 0.1; done'\n"
    )
    program = f"import os, runpy; os.sync = lambda: open('flushed', 'w').close(); runpy.run_path('{SCRIPT}', run_name='__main__')"
    subprocess.run([sys.executable, "-c", program, *arguments(tmp_path)], cwd=tmp_path, check=True)
    assert (tmp_path / "release/.complete").exists()


def test_without_flush_the_disk_is_synced_only_around_the_marker(tmp_path: Path) -> None:
    (tmp_path / "b").mkdir()
    (tmp_path / "b/uv").write_text(f"#!/bin/sh\nsleep {installer.FLUSH_SECONDS}\n")
    program = f"import os, runpy; os.sync = lambda: print('sync'); runpy.run_path('{SCRIPT}', run_name='__main__')"
    command = [sys.executable, "-c", program, *arguments(tmp_path), "--no-flush"]
    assert subprocess.check_output(command, text=True) == "sync\nsync\n"


def test_a_wrong_digest_touches_nothing(tmp_path: Path) -> None:
    release = tmp_path / "release"
    with pytest.raises(installer.BundleError, match="digest"):
        installer.install(bundle(tmp_path), release, bundle_sha256="0", lock_sha256="l")
    assert not release.exists()


@pytest.mark.parametrize("name", ["../outside", "/outside"])
def test_unpack_rejects_paths_outside_the_release_directory(tmp_path: Path, name: str) -> None:
    path = tmp_path / "bundle.tar"
    with tarfile.open(path, "w") as tar:
        tar.addfile(tarfile.TarInfo(name))
    with tarfile.open(path) as tar, pytest.raises(installer.BundleError, match="plain file"):
        installer.unpack(tar, tmp_path / "release")
    assert not (tmp_path / "outside").exists()


def test_a_link_is_refused(tmp_path: Path) -> None:
    link = tarfile.TarInfo("uv")
    link.type, link.linkname = tarfile.SYMTYPE, "/bin/sh"
    path = tmp_path / "bundle.tar"
    with tarfile.open(path, "w") as tar:
        tar.addfile(link)
    with tarfile.open(path) as tar, pytest.raises(installer.BundleError, match="plain file"):
        installer.unpack(tar, tmp_path / "release")
