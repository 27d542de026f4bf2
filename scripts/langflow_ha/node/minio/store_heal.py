"""Restore the missing or damaged parts of MinIO's objects.

MinIO retries a part that it could not write only once, and its scanner needs weeks to find it and compares only sizes.
"""

import argparse
import fcntl
import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from itertools import islice
from pathlib import Path
from typing import Any

from langflow_ha.node.minio import store_watch as watch

CLIENT_DIRECTORY = "/etc/minio/client"
CLIENT = ["/usr/bin/minio-client", "--config-dir", CLIENT_DIRECTORY, "--json", "--no-color"]
MARGIN = 120
"""Seconds before an absence in which writes count as affected: clocks differ, and a power cut loses the page cache."""
SINGLE_COST = 200
"""Healing one object by name takes about as long as walking over this many."""
MOST_SINGLES = 10_000
PLAIN_NAME = re.compile(r"[\w./-]*\w", re.ASCII)
"""The client mangles a name that a URL must escape, and then heals nothing."""
SETTLE_SECONDS = 45
"""A member heals only this long after its start. The members need that time to reconnect each other's drives."""
RECONNECT_SECONDS = 25
"""The others try to hand their heal to a restarted member from this uptime on. Most earlier attempts fail, and each starts five clients."""
BOOT_SECONDS = 60
"""The longest wait for the end of the boot. Recent files have no spare copy meanwhile."""
MOST_ATTEMPTS = 3
"""A wait for the heal fails after this many failed attempts."""
STALLED = 3
"""The exit code when nothing advances."""

Record = dict[str, Any]


class HealError(Exception):
    """The heal is incomplete and has to be repeated."""


def client(*arguments: str) -> Iterator[Record]:
    """Yield the client's output line by line, so that memory does not grow with the store."""
    record: Record = {}
    with subprocess.Popen(
        [*CLIENT, *arguments], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE
    ) as process:
        try:
            for line in process.stdout or ():
                record = json.loads(line)
                yield record
        except BaseException:
            process.kill()
            raise
    if process.returncode:
        raise HealError(f"minio-client {' '.join(arguments)} failed: {record.get('error')}")


def buckets() -> list[str]:
    """Return the names of all buckets."""
    return [record["key"].rstrip("/") for record in client("ls", "ha")]


@contextmanager
def exclusive() -> Iterator[None]:
    """Wait for this member's other heal or scrub, because MinIO refuses two on overlapping paths."""
    descriptor = os.open(CLIENT_DIRECTORY, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def outcome(record: Record) -> str:
    """Classify a line of `admin heal`: intact, healed, incomplete (a retry may help) or unreadable."""
    if record.get("type") == "summary" or "not found" in record.get("detail", "").lower():
        return "intact"  # Not found: deleted meanwhile.
    before, after = (
        {drive["state"] for drive in record.get(when, {}).get("drives") or ()}
        for when in ("before", "after")
    )
    if "offline" in after:
        return "incomplete"
    if "error" in record or record["after"]["color"] == "grey":
        return "unreadable"
    if after - {"ok"}:
        return "incomplete"
    return "healed" if before - {"ok"} else "intact"


def stop(place: str) -> None:
    """End a walk whose client is gone. MinIO would keep it for a day, and refuse any that overlaps."""
    list(client("admin", "heal", "--force-stop", "--recursive", f"ha/{place}"))


def walk(place: str, scan: str) -> Iterator[str]:
    """Heal everything under a path, log what was not intact, and yield each outcome."""
    stop(place.partition("/")[0])
    options = ("--force", "--recursive", "--scan", scan)
    for record in client("admin", "heal", *options, f"ha/{place}"):
        result = outcome(record)
        if result != "intact" or record.get("type") == "summary":
            print(json.dumps(record, separators=(",", ":")), flush=True)
        yield result


def places(bucket: str, versions: Iterable[Record], since: float) -> list[str]:
    """Return the cheapest paths that cover every version written after `since`: single objects, or the bucket."""
    recent, total = set(), 0
    for version in versions:
        total += 1
        if datetime.fromisoformat(version["lastModified"]).timestamp() >= since:
            recent.add(f"{bucket}/{version['key']}")
            if len(recent) > MOST_SINGLES or not PLAIN_NAME.fullmatch(version["key"]):
                return [bucket]
    return [bucket] if len(recent) * SINGLE_COST > total else sorted(recent)


def heal_since(since: float, present: Callable[[], bool]) -> None:
    """Heal what was written after `since`. Raises HealError if a part stays missing or a member leaves meanwhile."""
    checked = time.monotonic()

    def watched(items: Iterable[Any]) -> Iterator[Any]:
        nonlocal checked
        for item in items:
            if time.monotonic() - checked > watch.CHECK_SECONDS:
                if not present():
                    raise HealError("a member left during the heal")
                checked = time.monotonic()
            watch.touch(watch.PROGRESS)
            yield item

    incomplete = 0
    for bucket in buckets():
        versions = watched(client("ls", "--recursive", "--versions", f"ha/{bucket}"))
        for place in places(bucket, versions, since):
            # No retry brings back an unreadable object. The scrub reports it.
            incomplete += sum(result == "incomplete" for result in watched(walk(place, "normal")))
    if incomplete:
        raise HealError(f"{incomplete} objects still lack parts; check the drives")


def modified(path: str) -> float:
    """Return a file's mtime, or 0 if it does not exist."""
    try:
        return Path(path).stat().st_mtime
    except FileNotFoundError:
        return 0


def heal(present: Callable[[], bool]) -> None:
    """Heal once and remove the marker. Raises HealError, and keeps the marker, unless all members were there throughout."""
    with exclusive():
        marked, began = modified(watch.HEALING), time.time()
        if not marked:
            return
        watch.touch(watch.ATTEMPT)
        heal_since(modified(watch.COMPLETE) - MARGIN, present)
        # A restart of this member renews the marker.
        if not present() or modified(watch.HEALING) != marked:
            raise HealError("a member left during the heal")
        watch.touch(watch.COMPLETE, began)
        Path(watch.HEALING).unlink()
        print("The heal is complete.", flush=True)


def settling() -> dict[str, int]:
    """Return the uptimes of the members whose MinIO has just started, and whose own heal is therefore still to come."""
    (record,) = client("admin", "info", "ha")
    servers = record.get("info", {}).get("servers") or ()
    uptimes = {server["endpoint"]: server.get("uptime", 0) for server in servers}
    return {member: uptime for member, uptime in uptimes.items() if uptime < SETTLE_SECONDS}


def writes_to_all_drives() -> bool:
    """Tell whether this member has reconnected every drive. Only the heal of an object shows a member's own view."""
    names = (
        f"{bucket}/{version['key']}"
        for bucket in buckets()
        for version in islice(client("ls", "--recursive", f"ha/{bucket}"), 100)
    )
    name = next(filter(PLAIN_NAME.fullmatch, names), None)
    return name is not None and "incomplete" not in list(walk(name, "normal"))


def hand_over(me: str, present: Callable[[], bool]) -> None:
    """Remove the marker if a restarted member's heal will cover this absence, and all writes from now on reach every drive.

    Otherwise every member would walk the same objects, just when the site is short of a node.
    """
    marked, began = modified(watch.HEALING), time.time()
    with exclusive():
        covered = writes_to_all_drives() and (starting := settling()) and me not in starting
    if covered and present() and modified(watch.HEALING) == marked:
        watch.touch(watch.COMPLETE, began)
        Path(watch.HEALING).unlink()
        print(f"The heal is left to {', '.join(sorted(starting))}.", flush=True)


def await_boot() -> None:
    """Let the node's services start first. A heal takes CPU time on every member, and the others still serve this node's users."""
    command = ["/usr/bin/systemctl", "is-system-running", "--wait", "--quiet"]
    with suppress(subprocess.TimeoutExpired):
        subprocess.run(command, timeout=BOOT_SECONDS, check=False)


def keep_healing(me: str, present: Callable[[], bool]) -> None:
    """Wait for all members and heal, until that has succeeded."""
    pause = 2
    # After its own start, or once its heal has begun, a member may know of damage that the others have not seen.
    responsible = False
    while modified(watch.HEALING):
        if not present():
            pause = 2
            time.sleep(pause)
            continue
        try:
            if starting := settling():
                responsible = responsible or me in starting
                due = SETTLE_SECONDS if responsible else RECONNECT_SECONDS
                early = due - min(starting.values())
                if early <= 0:
                    hand_over(me, present)
                time.sleep(max(early, 3))
                continue
            responsible = True
            await_boot()
            heal(present)
        except HealError as error:
            print(f"The heal is repeated in {pause} s: {error}", flush=True)
            time.sleep(pause)
            pause = min(pause * 2, 300)


def scrub(paths: list[str], scan: str) -> None:
    """Check everything under the paths, or all buckets. Raises HealError if damage remains."""
    with exclusive():
        results = (result for place in paths or buckets() for result in walk(place, scan))
        damaged = 0
        try:
            for result in results:
                # A heal may be waiting for this scrub.
                watch.touch(watch.PROGRESS)
                damaged += result in ("incomplete", "unreadable")
        except KeyboardInterrupt:
            for place in paths:
                stop(place)
            raise
    if damaged:
        raise HealError(f"{damaged} objects could not be repaired; the lines above name them")


def exit_when_stalled(seconds: int) -> None:
    """Exit once nothing has advanced for `seconds`. A signal also ends a wait for the lock or for a hung client."""

    def check(*_: object) -> None:
        left = int(modified(watch.PROGRESS) + seconds - time.time())
        if left <= 0:
            print(
                f"Healing made no progress for {seconds} s (minio_heal_wait_seconds). See `journalctl -u langflow-ha-store-heal` "
                f"and `minio-client --config-dir {CLIENT_DIRECTORY} admin info ha`, then run this again.",
                file=sys.stderr,
            )
            sys.exit(STALLED)
        signal.alarm(left)

    signal.signal(signal.SIGALRM, check)
    signal.alarm(max(seconds, 1))


def await_heal() -> None:
    """Wait until this member's heal has succeeded. Raises HealError if it keeps failing."""
    attempts = set()
    while modified(watch.HEALING):
        attempts.add(modified(watch.ATTEMPT))
        # The first may predate this wait, and the last is still running.
        if len(attempts) > MOST_ATTEMPTS + 1:
            raise HealError("The heal keeps failing. See `journalctl -u langflow-ha-store-heal`.")
        time.sleep(1)


def await_drives() -> None:
    """Wait until all drives are online, and MinIO has filled those that were empty."""
    seen: list[Record] = []
    while True:
        (record,) = client("admin", "info", "ha")
        servers = record.get("info", {}).get("servers") or [{}]
        # A member that does not answer may list no drives.
        drives = [drive for server in servers for drive in server.get("drives") or [{}]]
        if all(drive.get("state") == "ok" and not drive.get("healing") for drive in drives):
            return
        counters = [drive["heal_info"] for drive in drives if drive.get("heal_info")]
        if any(counter not in seen for counter in counters):
            seen = counters
            watch.touch(watch.PROGRESS)
        time.sleep(5)


def main() -> None:
    """Run the command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--stall-seconds", type=int, help="fail after this long without progress")
    commands = parser.add_subparsers(dest="command", required=True)
    healing = commands.add_parser("heal", help="heal this member after a detected outage")
    healing.add_argument(
        "--now", action="store_true", help="try once, even if no outage was detected"
    )
    healing.add_argument("ca_file")
    healing.add_argument("members", nargs="+", help="ADDRESS:PORT, this member first")
    scrubbing = commands.add_parser("scrub", prog="langflow-ha-store-scrub")
    scrubbing.add_argument("--bucket", required=True, help="the bucket that contains the path")
    scrubbing.add_argument("--missing", action="store_true", help="do not verify checksums")
    scrubbing.add_argument("path", nargs="?", help="default: all buckets")
    commands.add_parser("await-heal", help="wait for this member's heal")
    commands.add_parser("await-drives", help="wait until all drives are online and filled")
    given = parser.parse_args()
    if given.stall_seconds is not None:
        exit_when_stalled(given.stall_seconds)

    def present() -> bool:
        return watch.check(given.ca_file, given.members)

    try:
        if given.command == "scrub":
            paths = [] if given.path is None else [f"{given.bucket}/{given.path}"]
            scrub(paths, "normal" if given.missing else "deep")
        elif given.command == "await-heal":
            await_heal()
        elif given.command == "await-drives":
            await_drives()
        elif given.now:
            watch.touch(watch.HEALING)
            heal(present)
        else:
            keep_healing(given.members[0], present)
    except HealError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
