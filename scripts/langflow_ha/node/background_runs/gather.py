"""The daemon's probes: the queue, every member's health agent, and all addresses and ports of a suspected host.

This module also reads the state of the local LangFlow.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable
from pathlib import Path

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.decide import QUEUE
from langflow_ha.node.background_runs.model import Local, Run
from langflow_ha.node.lib.probing.board import Probe
from langflow_ha.node.lib.probing.config import Host
from langflow_ha.node.lib.probing.hosts import Question, Suspects, ask_agents, evenly, try_hosts

_STANDBY = "/var/lib/langflow-ha-site/standby"
_START = re.compile(r"[0-9a-f]{32}")


def probes_for(config: Config, poll: Callable[[], object], suspects: Suspects) -> tuple[Probe, ...]:
    """Return all probes for this node, including one for its own health agent."""
    timeout = config.limits.timeout
    hosts = {m.name: Host(m.name, (m.address,), (config.agent_port,)) for m in config.members}
    hosts.update({host.name: host for host in config.langflows})
    others = [host for host in hosts.values() if host.name != config.node]
    questions: list[Question] = [
        (QUEUE, poll),
        *ask_agents(config.members, config.agent_port, timeout),
        *try_hosts(others, suspects, timeout),
    ]
    return evenly(questions, config.limits.poll, timeout)


def local_facts(config: Config, runs: Iterable[Run]) -> Local:
    """Read LangFlow's invocation, which of the runs' PIDs do not exist here, and the site's role."""
    dead = frozenset(pid for pid in {run.pid for run in runs} if pid and not _exists(pid))
    return Local(running_start(Path(config.invocation)), dead, os.access(_STANDBY, os.F_OK))


def _exists(pid: int) -> bool:
    # The unit hides other users' processes in /proc, but signal 0 still tells "not permitted" from "no such process".
    try:
        os.kill(pid, 0)
    except OSError as error:
        return not isinstance(error, ProcessLookupError)
    return True


def running_start(link: Path) -> str | None:
    """Return the unit's current invocation ID, "" if it is not running, or None if unknown.

    systemd keeps a dangling symlink to the ID while a unit is active, from before its first process starts until after its last one exits
    (systemd, `unit_export_invocation_id`).
    """
    try:
        start = str(link.readlink())
    except FileNotFoundError:
        # If the directory is missing too, the unit's state is unknown.
        return "" if link.parent.is_dir() else None
    except OSError:
        return None
    return start if _START.fullmatch(start) else None
