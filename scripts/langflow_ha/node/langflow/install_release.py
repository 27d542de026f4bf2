"""Install one release of LangFlow from a bundle, offline, checked by digest.

The bundle is a tar file with ``wheels/``, ``requirements.txt`` (hashes of those wheels), ``uv``
and ``manifest.json``::

    {"langflow_version": "…", "python_tag": "cp313", "lock_sha256": "…", "files": {path: sha256}}

The marker ``.complete`` is written last. A release without it is removed and reinstalled.
Exit codes: 0 installed, 1 refused or failed (with the reason).
"""

import argparse
import hashlib
import json
import multiprocessing
import os
import py_compile
import re
import shutil
import subprocess
import sys
import tarfile
import threading
import time
import warnings
from collections.abc import Sequence
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from contextlib import suppress
from functools import partial
from importlib.util import MAGIC_NUMBER, cache_from_source, source_hash
from pathlib import Path
from typing import Any

FLUSH_SECONDS = 0.5
UNCHECKED_HASH = MAGIC_NUMBER + b"\1\0\0\0"
"""How such bytecode begins. The hash of its source follows (PEP 552)."""


class BundleError(Exception):
    """The bundle is invalid or cannot be installed."""


def sha256(path: Path) -> str:
    """Hex digest of a file."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def check_manifest(manifest: dict[str, Any], *, lock_sha256: str, python_tag: str) -> None:
    """Raise BundleError unless the bundle was made from this lock for this interpreter."""
    if manifest.get("python_tag") != python_tag:
        raise BundleError(
            f"the bundle is for {manifest.get('python_tag')}, this node's Python is {python_tag}"
        )
    if manifest.get("lock_sha256") != lock_sha256:
        raise BundleError(
            f"the bundle was made from the lock {manifest.get('lock_sha256')}, the role has {lock_sha256}: "
            "build the bundle again"
        )


def check_files(directory: Path, digests: dict[str, str]) -> None:
    """Raise BundleError unless the directory holds exactly these files with these digests."""
    there = {str(path.relative_to(directory)) for path in directory.rglob("*") if path.is_file()}
    there.discard("manifest.json")
    if there != set(digests):
        raise BundleError(
            f"files differ from the manifest: {', '.join(sorted(there ^ set(digests)))}"
        )
    for name, digest in digests.items():
        if sha256(directory / name) != digest:
            raise BundleError(f"{name} does not have the digest that the manifest names")


def unpack(tar: tarfile.TarFile, directory: Path) -> None:
    """Extract plain files and directories only; raise BundleError for anything else.

    Implemented here because Debian 12's Python 3.11.2 has no extraction filters.
    """
    for member in tar:
        name = Path(member.name)
        if member.isdir() and ".." not in name.parts:
            continue
        source = tar.extractfile(member) if member.isfile() else None
        if source is None or name.is_absolute() or ".." in name.parts:
            raise BundleError(f"{member.name} is not a plain file inside the bundle")
        target = directory / name
        target.parent.mkdir(parents=True, exist_ok=True)
        with source, target.open("wb") as file:
            shutil.copyfileobj(source, file)


def run(arguments: list[str], environment: dict[str, str]) -> None:
    """Run a command; raise BundleError with the end of its output if it fails."""
    done = subprocess.run(arguments, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        raise BundleError(
            f"{' '.join(arguments[:3])} failed: {(done.stderr or done.stdout)[-2000:]}"
        )


def _compile(venv: Path, earlier: Path | None, name: Path) -> None:
    source = venv / name
    if earlier:
        head, compiled = UNCHECKED_HASH + source_hash(source.read_bytes()), cache_from_source(name)
        with suppress(OSError), (earlier / compiled).open("rb") as file:
            if file.read(len(head)) == head:
                (venv / compiled).parent.mkdir(exist_ok=True)
                # An import corrects the earlier path, which the code still names.
                os.link(earlier / compiled, venv / compiled)
                return
    # Some files, such as templates, are not valid Python.
    with suppress(py_compile.PyCompileError), warnings.catch_warnings(action="ignore"):
        mode = py_compile.PycInvalidationMode.UNCHECKED_HASH
        py_compile.compile(str(source), doraise=True, invalidation_mode=mode)


def compile_bytecode(venv: Path, uncompiled: Sequence[str], earlier: Path | None) -> None:
    """Compile all but the `uncompiled` packages, because LangFlow cannot write to its release.

    A file that the environment `earlier` has too gets its bytecode from there.
    Python will not compare the bytecode with the source, because an installed release is never edited.
    """
    # The packages' own tests are a seventh of the code.
    left_out = "|".join(["(.*/)?tests", *map(re.escape, uncompiled)])
    skipped = re.compile(f"/site-packages/({left_out})/")
    names = [
        source.relative_to(venv)
        for source in (venv / "lib").rglob("*.py")
        if not skipped.search(str(source)) and source.is_file()
    ]
    with ProcessPoolExecutor(mp_context=multiprocessing.get_context("fork")) as pool:
        list(pool.map(partial(_compile, venv, earlier), names, chunksize=100))


def install(
    bundle: Path,
    release: Path,
    *,
    bundle_sha256: str,
    lock_sha256: str,
    uncompiled: Sequence[str] = (),
    running: Path | None = None,
) -> None:
    """Verify and unpack the bundle, create the virtual environment and mark the release complete."""
    if (found := sha256(bundle)) != bundle_sha256:
        raise BundleError(f"the bundle's digest is {found}, not {bundle_sha256}")
    shutil.rmtree(release, ignore_errors=True)
    staging = release / "bundle"
    staging.mkdir(parents=True)
    with tarfile.open(bundle) as tar:
        unpack(tar, staging)
    manifest = json.loads((staging / "manifest.json").read_text())
    check_manifest(
        manifest,
        lock_sha256=lock_sha256,
        python_tag=f"cp{sys.version_info.major}{sys.version_info.minor}",
    )
    check_files(staging, manifest["files"])

    uv = staging / "uv"
    uv.chmod(0o755)
    # Inherit nothing from the caller: no package index, no configuration file, no interpreter download.
    environment = {
        "PATH": "/usr/bin:/bin",
        "HOME": str(staging),
        "UV_OFFLINE": "1",
        "UV_NO_CONFIG": "1",
        "UV_PYTHON_DOWNLOADS": "never",
        # Wheels are unpacked beside the release and hard-linked into it. Without a cache, uv unpacks into /tmp, which may be in
        # memory, and writes all 1.3 GB twice.
        "UV_CACHE_DIR": str(staging / "cache"),
        "UV_LINK_MODE": "hardlink",
    }
    venv = release / "venv"
    run([str(uv), "venv", "--python", "/usr/bin/python3", str(venv)], environment)
    run(
        [
            str(uv), "pip", "install", "--python", str(venv / "bin/python"),
            "--no-index", "--find-links", str(staging / "wheels"), "--no-deps",
            "--require-hashes", "-r", str(staging / "requirements.txt"),
        ],
        environment,
    )  # fmt: skip
    compile_bytecode(venv, uncompiled, running / "venv" if running else None)
    run([str(uv), "pip", "check", "--python", str(venv / "bin/python")], environment)
    shutil.rmtree(staging)
    # After a power loss, the marker must not exist without the files. Only its existence is read.
    os.sync()
    marker = release / ".complete"
    marker.write_text(
        json.dumps({"bundle_sha256": bundle_sha256, "lock_sha256": lock_sha256}) + "\n"
    )
    os.sync()


def flush_steadily() -> None:
    """Write dirty pages to disk until the process ends.

    The kernel would otherwise write over a gigabyte at once, which stalls the node's daemons for seconds.
    """
    while True:
        time.sleep(FLUSH_SECONDS)
        os.sync()


def main() -> int:
    """Parse the arguments, install the release and report any error."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--bundle", type=Path, required=True)
    parser.add_argument("--bundle-sha256", required=True)
    parser.add_argument("--lock-sha256", required=True)
    parser.add_argument("--release", type=Path, required=True)
    parser.add_argument("--running", type=Path, help="a release whose bytecode may be used again")
    parser.add_argument(
        "--uncompiled", default="", help="packages that get no bytecode, separated by commas"
    )
    parser.add_argument(
        "--flush",
        action=argparse.BooleanOptionalAction,
        default=True,
        help="write to disk steadily, which takes longer but keeps a serving node responsive",
    )
    options = parser.parse_args()
    os.umask(0o022)
    if options.flush:
        threading.Thread(target=flush_steadily, daemon=True).start()
    try:
        install(
            options.bundle,
            options.release,
            bundle_sha256=options.bundle_sha256,
            lock_sha256=options.lock_sha256,
            uncompiled=options.uncompiled.replace(",", " ").split(),
            running=options.running,
        )
    except (BundleError, BrokenExecutor, OSError, tarfile.TarError, KeyError, ValueError) as error:
        print(f"{options.bundle}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
