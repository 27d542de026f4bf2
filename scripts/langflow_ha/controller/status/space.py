"""The nodes' free disk space, and the directories that take the rest."""

from __future__ import annotations

import asyncio
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import PurePosixPath

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.controller.status.gather import TIMEOUT_S
from langflow_ha.controller.terminal import size

LARGEST = 8
COUNTING_S = 120
# Only local ones, because a hung share would hang the command.
FREE = "df --local -B1 -x tmpfs -x devtmpfs -x squashfs -x efivarfs --output=used,avail,target"
_DEPTH = 5
"""That of PostgreSQL's `pg_wal`."""
_TIMED_OUT = 124


@dataclass(frozen=True, slots=True)
class Disk:
    """A file system. Space that is reserved for root is not free."""

    node: str
    mount: str
    used_bytes: int
    free_bytes: int
    largest: tuple[tuple[str, int], ...] = ()
    complete: bool = True
    """False if counting the directories took too long."""


def largest(totals: Mapping[str, int]) -> tuple[tuple[str, int], ...]:
    """Return the directories that take most space, each without the subdirectories that have a total of their own."""
    own = dict(totals)
    for path, total in totals.items():
        if (parent := str(PurePosixPath(path).parent)) != path and parent in own:
            own[parent] -= total
    return tuple(sorted(own.items(), key=lambda each: -each[1])[:LARGEST])


async def _counted(remote: Remote, node: Node, disk: Disk) -> Disk:
    limits = f"--max-depth={_DEPTH} --threshold={disk.used_bytes // 100 + 1}"
    script = f"timeout {COUNTING_S} nice ionice -c3 du -0xB1 {limits} {shlex.quote(disk.mount)}"
    done = await remote.run(node, script, timeout=COUNTING_S + TIMEOUT_S)
    entries = (entry.partition("\t") for entry in done.stdout.split("\0")[:-1])
    found = largest({path: int(total) for total, _, path in entries})
    return replace(disk, largest=found, complete=done.code != _TIMED_OUT)


async def _of(remote: Remote, node: Node, *, counted: bool) -> Sequence[Disk]:
    """The status itself reports a node that does not answer."""
    try:
        done = await remote.run(node, FREE, timeout=TIMEOUT_S)
        rows = (line.split(maxsplit=2) for line in done.stdout.splitlines()[1:])
        name = node.inventory_name or node.name
        disks = [Disk(name, mount, int(used), int(free)) for used, free, mount in rows]
        return (
            await asyncio.gather(*(_counted(remote, node, d) for d in disks)) if counted else disks
        )
    except (RemoteError, OSError, ValueError):
        return []


async def gather(site: Site, remote: Remote, *, counted: bool) -> list[Disk]:
    """Return all nodes' file systems, and if `counted` their largest directories."""
    found = await asyncio.gather(*(_of(remote, node, counted=counted) for node in site.nodes))
    return [disk for disks in found for disk in disks]


def lines(disks: Sequence[Disk]) -> Iterator[tuple[str, str]]:
    """Yield each line with its style."""
    for disk in disks:
        used = disk.used_bytes / max(disk.used_bytes + disk.free_bytes, 1)
        yield (
            f"disk of {disk.node} at {disk.mount}: {size(disk.free_bytes)} free, {used:.0%} used",
            "",
        )
        yield from ((f"{size(count):>14}  {path}", "") for path, count in disk.largest)
        if not disk.complete:
            yield f"  these are only the directories counted in {COUNTING_S} s", "yellow"
