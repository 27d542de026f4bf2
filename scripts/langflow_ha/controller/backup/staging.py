"""Carry production's newest backup to a staging site's primary, for playbooks/staging_copy.yml. See `node/backup/staging.py`."""

from __future__ import annotations

import asyncio
import json
import shlex
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import partial
from itertools import chain
from tempfile import TemporaryFile
from typing import IO, Any

from langflow_ha.controller.backup.rekey import cipher, rekeyed
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.node_program import reason_of
from langflow_ha.controller.site.remote import Completed, Remote, RemoteError

COMMAND = "/usr/local/bin/langflow-ha-backup copy"
PLAN_S = 300.0
_CHUNK = 2**20


class CopyError(Exception):
    """The message names the node and the reason."""


@dataclass(frozen=True)
class Plan:
    """`tenants` are those that both sites have, and `skipped` those that only production has."""

    sender: Node
    receiver: Node
    tenants: Sequence[str]
    skipped: Sequence[str]


async def _ask(remote: Remote, node: Node, script: str) -> Any:
    try:
        done = await remote.run(node, script, timeout=PLAN_S)
    except RemoteError as error:
        raise CopyError(f"{node.name}: {error}") from error
    if done.code:
        reason = (
            "makes no backups; set backup_target and run site.yml"
            if done.code == 127
            else reason_of(done)
        )
        raise CopyError(f"{node.name}: {reason}")
    return json.loads(done.stdout)


async def _offer(production: Site, remote: Remote) -> tuple[Node, dict[str, Any]]:
    """Prefer a standby, because the restore takes CPU time and disk space."""
    nodes = [node for node in production.nodes if "postgresql" in node.groups]
    asking = (_ask(remote, node, f"{COMMAND} offer") for node in nodes)
    answers = await asyncio.gather(*asking, return_exceptions=True)
    offers = [(node, a) for node, a in zip(nodes, answers, strict=True) if isinstance(a, dict)]
    if not offers:
        reasons = (
            "; ".join(map(str, answers))
            or "its database is external, and only the kit's own is copied"
        )
        raise CopyError(f"{production.name} cannot send its backup: {reasons}")
    return min(offers, key=lambda offer: offer[1]["primary"])


async def plan(production: Site, staging: Site, receiver: Node, remote: Remote) -> Plan:
    """Change nothing, and raise CopyError if the copy cannot be made."""
    if staging.production:
        raise CopyError(
            f"{staging.name} is a production site, and the copy would replace its data; "
            "give -i the staging inventory, which needs site_environment: test"
        )
    sender, offer = await _offer(production, remote)
    tenants = await _ask(
        remote, receiver, f"printf %s {shlex.quote(json.dumps(offer))} | {COMMAND} accept"
    )
    return Plan(sender, receiver, tenants, sorted(set(offer["tenants"]) - set(tenants)))


def _write(stream: IO[bytes] | None, chunks: Iterator[bytes]) -> None:
    """A program that has ended early says why on standard error."""
    if stream:
        with suppress(BrokenPipeError), stream:
            stream.writelines(chunks)


def carry(chosen: Plan, production: Site, staging: Site) -> Any:
    """Return the receiver's report, or raise CopyError. The staging site keeps serving its old data."""
    instances = ("", *chosen.tenants)
    pairs = [
        (cipher(production.secret_keys[name]), cipher(staging.secret_keys[name]))
        for name in instances
    ]
    with ExitStack() as stack:

        def start(node: Node, step: str) -> tuple[subprocess.Popen[bytes], IO[bytes]]:
            errors = stack.enter_context(TemporaryFile())
            command = node.command(f"{COMMAND} {shlex.join([step, *chosen.tenants])}")
            pipes: dict[str, Any] = {
                "stdin": subprocess.PIPE,
                "stdout": subprocess.PIPE,
                "stderr": errors,
            }
            return stack.enter_context(subprocess.Popen(command, **pipes)), errors

        ends = {
            chosen.sender: start(chosen.sender, "send"),
            chosen.receiver: start(chosen.receiver, "receive"),
        }
        sender, receiver = (process for process, _ in ends.values())
        if not (sender.stdout and receiver.stdout):  # pragma: no cover
            raise CopyError("no pipe to ssh")
        _write(sender.stdin, iter([chosen.sender.stdin("").encode()]))
        archive = rekeyed(iter(partial(sender.stdout.read, _CHUNK), b""), pairs)
        _write(receiver.stdin, chain([chosen.receiver.stdin("").encode()], archive))
        sender.stdout.close()
        report, reasons = receiver.stdout.read(), []
        for node, (process, errors) in ends.items():
            if code := process.wait():
                errors.seek(0)
                reasons.append(
                    f"{node.name}: {reason_of(Completed(code, '', errors.read().decode(errors='replace')))}"
                )
    if reasons:
        raise CopyError("; ".join(reasons))
    return json.loads(report)
