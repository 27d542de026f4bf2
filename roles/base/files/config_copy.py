#!/usr/bin/python3
"""Keep a copy of the kit's configuration, and restore the files that a power cut has torn: `keep` or `restore`.

Ansible does not flush what it writes, so a power cut during a playbook can leave a file empty, short or padded with zeros.
"""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

COPIES = "var/lib/langflow-ha-config"
DAEMONS = "backend-proxy grafana haproxy keepalived langflow* minio patroni pgbackrest powerdns prometheus redis valkey"
PATTERNS = (
    *(f"etc/{name}/**/*" for name in DAEMONS.split()),
    *("etc/default/prometheus*", "etc/exports.d/langflow-ha*", "etc/sysctl.d/*langflow-ha*"),
    # Not bootstrap.env, because an older one could start a second cluster.
    "etc/etcd/etcd*.env",
    *(f"etc/systemd/system/{name}*" for name in ("backend-proxy", "langflow", "minio")),
    *("etc/systemd/system/*.d/*langflow-ha*", "etc/systemd/system/minio.service.d/*"),
)
LARGEST = 1 << 20
SETTLED_S = 60
"""By this age, the kernel has written a file to disk."""


def is_torn(content: bytes, copy: bytes) -> bool:
    """A file that has lost only whole lines counts as edited."""
    cut = content != copy and copy.startswith(content) and not content.endswith(b"\n")
    return cut or b"\0" in content


def files(root: Path) -> Iterator[tuple[Path, Path]]:
    """Yield each configuration file and the path of its copy."""
    for pattern in PATTERNS:
        for file in root.glob(pattern):
            if not file.is_symlink() and file.is_file() and file.stat().st_size <= LARGEST:
                yield file, root / COPIES / file.relative_to(root)


def write(file: Path, content: bytes) -> None:
    """Write in place, so that an existing file keeps its owner and mode."""
    flags = os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW
    with os.fdopen(os.open(file, flags, 0o600), "wb") as stream:
        stream.write(content)
        stream.flush()
        os.fsync(stream.fileno())


def keep(root: Path, now: float) -> None:
    """Copy the settled text files, and delete the copies of deleted files."""
    found = dict(files(root))
    for stale in set((root / COPIES).rglob("*")) - set(found.values()):
        if stale.is_file():
            stale.unlink()
    for file, copy in found.items():
        content = file.read_bytes()
        if b"\0" in content or now - file.stat().st_ctime < SETTLED_S:
            continue
        if not copy.exists() or copy.read_bytes() != content:
            copy.parent.mkdir(parents=True, exist_ok=True)
            write(new := root / COPIES / "new", content)
            new.rename(copy)


def restore(root: Path) -> list[Path]:
    """Restore the torn files, and return them."""
    restored = []
    for file, copy in files(root):
        if copy.exists() and is_torn(file.read_bytes(), content := copy.read_bytes()):
            write(file, content)
            restored.append(file)
            print(f"{file} was torn and is restored from a copy, which may be older. Run site.yml.")
    return restored


if __name__ == "__main__":
    if sys.argv[1:] == ["keep"]:
        keep(Path("/"), time.time())
    elif sys.argv[1:] != ["restore"]:
        sys.exit(__doc__)
    elif any("systemd" in file.parts for file in restore(Path("/"))):
        # systemd has planned this boot without the torn units.
        subprocess.run(["/usr/bin/systemctl", "daemon-reload"], check=True)
        subprocess.run(["/usr/bin/systemctl", "--no-block", "start", "default.target"], check=True)
