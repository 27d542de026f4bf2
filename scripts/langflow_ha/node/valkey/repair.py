"""Repair the files that a power cut has torn, before the Valkey server or Sentinel starts.

Both daemons exit on a torn file, at every start (valkey-io/valkey issue 1148). The damaged original is kept
in the directory `damaged`. Runs as the daemon's user, in its state directory.

Exit code: 0; 1 when the daemon must not start yet. systemd then tries again.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

DATA = Path("appendonlydir")
MANIFEST = DATA / "appendonly.aof.manifest"
DAMAGED = Path("damaged")
COPIES = 3
"""How many damaged versions of each file or directory are kept."""
FAILOVER_S = 20
"""How long a damaged master stays down so that the Sentinels can promote a replica."""


def is_whole(content: bytes) -> bool:
    """Tell whether a text file consists of complete lines."""
    return content.endswith(b"\n") and b"\0" not in content


def is_whole_sentinel(content: bytes) -> bool:
    """Tell whether Sentinel's file is complete. Whenever Sentinel writes an ID, it also writes an epoch."""
    monitor, identity, epoch = (
        bool(settings(content, f"sentinel {name}")) for name in ("monitor", "myid", "current-epoch")
    )
    return is_whole(content) and monitor and identity == epoch


def settings(content: bytes, name: str) -> list[list[str]]:
    """Return the arguments of each complete configuration line that sets `name`."""
    lines = content.decode(errors="replace").split("\n")[:-1]
    return [line[len(name) :].split() for line in lines if line.startswith(f"{name} ")]


def read(path: Path) -> bytes:
    """Return a file's content; a missing file is empty."""
    return path.read_bytes() if path.exists() else b""


def write(path: Path, content: bytes) -> None:
    """Replace a file so that another power cut leaves either version whole."""
    new = path.with_name(f"{path.name}.new")
    with new.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)


def delete(path: Path) -> None:
    """Delete a file or directory, if it exists."""
    if path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def flush(*paths: Path) -> None:
    """Write files and directories to disk."""
    for path in paths:
        handle = os.open(path, os.O_RDONLY)
        os.fsync(handle)
        os.close(handle)


def keep(path: Path) -> None:
    """Copy a damaged file or directory aside. Its oldest copies are deleted once the new one is on disk."""
    DAMAGED.mkdir(exist_ok=True)
    delete(draft := DAMAGED / f"incomplete-{path.name}")
    older = sorted(DAMAGED.glob(f"{path.name}.*"), reverse=True)
    if path.is_dir():
        shutil.copytree(path, draft)
    else:
        shutil.copy(path, draft)
    flush(*draft.glob("*"), draft)
    copy = draft.rename(DAMAGED / f"{path.name}.{time.time_ns()}")
    flush(DAMAGED)
    for old in older[COPIES - 1 :]:
        delete(old)
    print(f"{path.resolve()} is damaged; a copy is kept as {copy.resolve()}", flush=True)


def last_good(sentinel_file: Path) -> Path:
    """Return where Sentinel's file is saved at each start."""
    return sentinel_file.with_name(f"{sentinel_file.name}.good")


def sentinel_state(sentinel_file: Path) -> bytes:
    """Return Sentinel's newest whole configuration; empty if there is none."""
    versions = (read(sentinel_file).rstrip(b"\0"), read(last_good(sentinel_file)))
    return next(filter(is_whole_sentinel, versions), b"")


def repair_sentinel(sentinel_file: Path) -> None:
    """Fall back to the file of the last start. The other Sentinels then bring this one up to date."""
    content, state = read(sentinel_file), sentinel_state(sentinel_file)
    if not state:
        # An empty file would start a Sentinel on all addresses, without a password.
        sys.exit(f"{sentinel_file} is damaged and has no saved copy: see docs/nodes.md")
    if state != content:
        keep(sentinel_file)
        write(sentinel_file, state)
    # A full disk must not keep Sentinel from starting.
    with contextlib.suppress(OSError):
        write(last_good(sentinel_file), state)


def data_loads(flavour: str, *, fix: bool = False) -> bool:
    """Tell whether the append-only files are valid. `fix` first cuts off a damaged end."""
    if not MANIFEST.exists():
        return True
    command = [f"{flavour}-check-aof", *(["--fix"] if fix else []), str(MANIFEST)]
    return is_whole(read(MANIFEST)) and not (
        subprocess.run(command, input=b"y\n", capture_output=True, check=False).returncode
    )


def repair_data(flavour: str) -> None:
    """Keep what precedes the damage. If that does not load either, start empty."""
    keep(DATA)
    write(MANIFEST, read(MANIFEST).rstrip(b"\0"))
    if not (data_loads(flavour, fix=True) and data_loads(flavour)):
        shutil.rmtree(DATA)
        print("the append-only files cannot be repaired: starting without data")


def reported_masters(flavour: str, state: bytes) -> set[tuple[str, ...]]:
    """Ask the other Sentinels for the master's address and port."""
    masters = set()
    passwords = {name: word.strip('"') for name, word in settings(state, "sentinel auth-pass")}
    authorities = settings(state, "tls-ca-cert-file")
    tls = ["--tls", "--cacert", authorities[-1][0].strip('"')] if authorities else []
    for name, address, port, *_ in settings(state, "sentinel known-sentinel"):
        command = [f"{flavour}-cli", "-h", address, "-p", port, *tls]
        with contextlib.suppress(subprocess.TimeoutExpired):
            answer = subprocess.run(
                [*command, "sentinel", "get-master-addr-by-name", name],
                env={**os.environ, "REDISCLI_AUTH": passwords.get(name, "")},
                capture_output=True,
                text=True,
                timeout=2,
                check=False,
            ).stdout.split()
            if len(answer) == 2 and answer[1].isdigit():
                masters.add(tuple(answer))
    return masters


def find_master(flavour: str, state: bytes, address: str) -> tuple[str, ...]:
    """Wait until the Sentinels agree on another master. Otherwise, use the last known one."""
    deadline = time.monotonic() + FAILOVER_S
    while True:
        masters = reported_masters(flavour, state)
        agreed = masters.pop() if len(masters) == 1 else ()
        if agreed and agreed[0] != address:
            return agreed
        if time.monotonic() >= deadline:
            recorded = settings(state, "sentinel monitor")
            return agreed or (tuple(recorded[0][1:3]) if recorded else ())
        time.sleep(0.5)


def repair_server(flavour: str, server_file: Path, sentinel_file: Path, address: str) -> None:
    """Repair the server's configuration and data."""
    config, data_is_whole = read(server_file), data_loads(flavour)
    was_master = not settings(config, "replicaof")
    # A master that lost data would pass the loss on to its replicas, and a server that lost its
    # configuration would be a second master.
    if not is_whole(config) or (was_master and not data_is_whole):
        master = find_master(flavour, sentinel_state(sentinel_file), address)
        if not is_whole(config):
            if not master:
                sys.exit(f"{server_file} is damaged and no master is known: see docs/nodes.md")
            keep(server_file)
            config = b"# Recreated by valkey-repair.\n" + read(
                Path(f"/etc/{flavour}/langflow-ha.users")
            )
        if master and master[0] != address:
            config += f"replicaof {' '.join(master)}\n".encode()
        write(server_file, config)
    if not data_is_whole:
        repair_data(flavour)


def main() -> None:
    """Repair the files of one daemon."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("daemon", choices=["server", "sentinel"])
    parser.add_argument("--flavour", choices=["valkey", "redis"], required=True)
    parser.add_argument("--server-file", type=Path, required=True)
    parser.add_argument("--sentinel-file", type=Path, required=True)
    parser.add_argument("--address", required=True, help="this member's address")
    options = parser.parse_args()
    os.chdir(options.server_file.parent)
    if options.daemon == "sentinel":
        repair_sentinel(options.sentinel_file)
    else:
        repair_server(options.flavour, options.server_file, options.sentinel_file, options.address)


if __name__ == "__main__":
    main()
