"""Measures how long an upload takes to reach the standby site of a lab, whose nodes share this machine's clock."""

from __future__ import annotations

import asyncio
import json
import math
import os
import shlex
import time
import uuid
from collections.abc import Sequence
from datetime import datetime
from statistics import median

from langflow_ha.controller.site.inventory import Node, Site, load_site
from langflow_ha.controller.site.remote import RemoteError, SshRemote
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.demo.steps import StepError
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.sites import state
from langflow_ha.drills.sites.clients import public_api

WITHIN_S = 5.0
UPLOADS, SIZE = 60, 64 << 10
"""One a second, so that they overlap a full pass."""
MANY = 100_000
LONG_S = 6 * 3600
CLIENT = "minio-client --config-dir /etc/minio/client --json"
FILES = "ha/langflow/files"
SEED = """set -e; directory=$(mktemp -d -p /var/tmp); trap 'rm -r $directory' EXIT; cd $directory
seq 100 | split -l 1
for user in $(seq {hundreds}); do {client} cp * {files}/bench/$user/ >/dev/null </dev/null; done"""
UNSEED = f"{CLIENT} rm --recursive --versions --force --bypass {FILES}/bench/ >/dev/null"
TICKS = "cut -d' ' -f14,15 /proc/$(systemctl show -P MainPID langflow-ha-site-files.service)/stat"
"""The CPU time of the process that copies new files, without its full passes."""


async def _on(node: Node, script: str) -> str:
    done = await SshRemote().run(node, script, timeout=LONG_S)
    if done.code:
        raise RemoteError(f"{node.name}: {script}: {done.stderr}")
    return done.stdout


async def measure(site: Site, existing: int) -> Target:
    """Measure after adding `existing` files to both sites, and remove them again. Raises StepError."""
    if not site.peer_inventory:
        raise StepError(f"{site.name} has no second site; use a lab of the topology sites")
    sites = [site, load_site(inventory=site.peer_inventory)]
    writer, standby = await state.read(sites, SshRemote())
    if (reason := state.not_switchable(writer, standby)) or not (writer.leader and standby.leader):
        raise StepError(reason or "a site has no leader")
    try:
        if existing:
            seed = SEED.format(hundreds=existing // 100, client=CLIENT, files=FILES)
            await _on(writer.leader, seed)
            await _on(standby.leader, "langflow-ha-site-files copy")
        # After a deployment or a change of sites, the timer starts the copier only at the next full minute.
        await _on(standby.leader, "systemctl start langflow-ha-site-files.service && sleep 5")
        before = await _cpu_seconds(standby.leader)
        delays = await _delays(writer.site, standby.leader)
        return judge(existing, delays, await _cpu_seconds(standby.leader) - before)
    finally:
        if existing:
            await _on(writer.leader, UNSEED)
            await _on(standby.leader, UNSEED)


async def _cpu_seconds(node: Node) -> float:
    return sum(map(int, (await _on(node, TICKS)).split())) / os.sysconf("SC_CLK_TCK")


async def _delays(writer: Site, standby: Node) -> list[float]:
    """Return the time from each upload's response until the standby site stored it."""
    prefix = f"bench-{uuid.uuid4().hex}"
    acknowledged, directory = {}, ""
    async with public_api([writer]) as api:
        try:
            for number in range(UPLOADS):
                started = time.time()
                answer = await api.upload(f"{prefix}-{number}.txt", os.urandom(SIZE))
                directory, _, name = answer.raise_for_status().json()["path"].partition("/")
                acknowledged[name] = time.time()
                await asyncio.sleep(started + 1 - time.time())
            await asyncio.sleep(2 * WITHIN_S)
            listing = await _on(standby, f"{CLIENT} ls {FILES}/{shlex.quote(directory)}/")
        finally:
            await leftovers.remove_own(api)
    stored = {
        entry["key"]: datetime.fromisoformat(entry["lastModified"]).timestamp()
        for entry in map(json.loads, listing.splitlines())
    }
    return [max(0.0, stored.get(name, math.inf) - at) for name, at in acknowledged.items()]


def judge(existing: int, delays: Sequence[float], cpu_seconds: float) -> Target:
    """Compare the slowest upload with the target. One that did not arrive has an infinite delay."""
    beside = f", beside {existing:,} existing files" if existing else ""
    return Target(
        f"each new file reaches the standby site within {WITHIN_S:g} s{beside}",
        f"median {median(delays):.2f} s, worst {max(delays):.2f} s of {len(delays)}; "
        f"the copier takes {1000 * cpu_seconds / len(delays):.0f} CPU ms per file",
        max(delays) <= WITHIN_S,
    )
