"""The daemon's probes: the queue, every member's health agent, and all addresses and ports of a suspected host.

This module also reads the invocation ID of the local LangFlow.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.decide import QUEUE
from langflow_ha.node.probing.board import Probe
from langflow_ha.node.probing.hosts import Question, Suspects, ask_agents, evenly, try_hosts

_START = re.compile(r"[0-9a-f]{32}")


def probes_for(
    config: Config, queued: Callable[[], object], suspects: Suspects
) -> tuple[Probe, ...]:
    """Return all probes for this node, including one for its own health agent."""
    timeout = config.limits.timeout
    others = [host for host in config.langflows if host.name != config.node]
    questions: list[Question] = [
        (QUEUE, queued),
        *ask_agents(config.members, config.agent_port, timeout),
        *try_hosts(others, suspects, timeout),
    ]
    return evenly(questions, config.limits.poll, timeout)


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
