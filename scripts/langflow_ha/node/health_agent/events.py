"""Journal events for the changes between two decisions. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.decide import Decision
from langflow_ha.node.health_agent.healing import in_crash_loop
from langflow_ha.node.health_agent.model import OUT, Recycling, Stage
from langflow_ha.node.health_agent.state_queries import fresh_views
from langflow_ha.node.lib.journal import INFO, PAGE, WARNING, Event
from langflow_ha.node.lib.probing.checks import PEER


def transitions(config: Config, old: Decision | None, new: Decision) -> Iterator[Event]:
    """Yield an event for each state change."""
    yield from _of_checks(old, new)
    yield from _of_peers(config, old, new)
    yield from _of_the_vip(old, new)
    yield from _of_langflow(config, old, new)
    yield from _of_recycling(config, old, new)


def _of_checks(old: Decision | None, new: Decision) -> Iterator[Event]:
    for name, check in new.state.checks.items():
        before = old.state.checks.get(name) if old else None
        if check.up and not (before and before.up):
            yield Event(INFO, "check_up", name)
        elif check.up is False and (before is None or before.up is not False):
            yield Event(WARNING, "check_down", f"{name}: {check.detail}")


def _of_peers(config: Config, old: Decision | None, new: Decision) -> Iterator[Event]:
    one_way_before = _one_way_peers(config, old) if old else set()
    for name in sorted(_one_way_peers(config, new) - one_way_before):
        yield Event(WARNING, "one_way_link", f"{name} answers, but cannot reach this node's agent")


def _one_way_peers(config: Config, decision: Decision) -> set[str]:
    """Return the peers that this node reaches but that cannot reach it, which indicates a one-way firewall fault."""
    views = fresh_views(config, decision.state)
    return {
        name
        for name, view in views.items()
        if config.node not in view.sees and decision.state.checks[PEER + name].successes > 10
    }


def _of_the_vip(old: Decision | None, new: Decision) -> Iterator[Event]:
    held, held_before = (d is not None and d.state.held_since is not None for d in (new, old))
    if held != held_before:
        yield Event(INFO, "vip_taken" if held else "vip_released", f"weight {new.verdict.weight}")
    before = old.verdict if old else None
    if before is None or (before.standing, before.weight) != (
        new.verdict.standing,
        new.verdict.weight,
    ):
        why = "; ".join(new.verdict.reasons)
        level = INFO if new.verdict.fit else WARNING
        detail = f"{new.verdict.standing}, weight {new.verdict.weight}" + (
            f": {why}" if why else ""
        )
        yield Event(level, "verdict", detail)
    if new.state.yielding and not (old and old.state.yielding):
        yield Event(
            PAGE, "two_vip_owners", "this node releases the VIP; check VRRP between the nodes"
        )
    if new.verdict.kill_keepalived:
        yield Event(WARNING, "keepalived_kill_requested", "Keepalived kept the VIP despite a fault")


def _of_langflow(config: Config, old: Decision | None, new: Decision) -> Iterator[Event]:
    word, before = new.verdict.agent_word, old.verdict.agent_word if old else ""
    if word != before:
        bad = word.startswith("down") and new.state.recycling.stage not in OUT
        level = WARNING if bad else INFO
        yield Event(level, "agent_word", word)
    if new.state.healing.busy and not (old and old.state.healing.busy):
        limit = config.healing.busy_limit + config.healing.hung_after
        detail = f"its event loop is blocked, but the process is active; no restart for up to {limit:g} s"
        yield Event(WARNING, "langflow_busy", detail)
    if new.verdict.restart_langflow:
        tries = len(new.state.healing.attempts)
        yield Event(WARNING, "langflow_restart_requested", f"LangFlow hangs; attempt {tries}")
    crashes = new.state.healing.crashes
    if crashes > max(0, old.state.healing.crashes if old else 0):
        level = PAGE if in_crash_loop(config.healing, new.state.healing) else WARNING
        yield Event(level, "langflow_crashed", f"systemd restarts it; crash {crashes}")
    if new.state.healing.exhausted and not (old and old.state.healing.exhausted):
        yield Event(PAGE, "langflow_healing_exhausted", "restarts did not help; giving up")


def _of_recycling(config: Config, old: Decision | None, new: Decision) -> Iterator[Event]:
    before = old.state.recycling if old else Recycling()
    after, rules = new.state.recycling, config.recycling
    held = f"LangFlow uses {(after.memory or 0) >> 20} MiB; the threshold is {rules.memory_bytes >> 20} MiB"
    if after.exhausted and not before.exhausted:
        detail = f"{held}; {len(after.attempts)} graceful restarts did not help"
        yield Event(PAGE, "langflow_recycling_exhausted", detail)
    elif _waits(after) and not _waits(before):
        yield Event(WARNING, "recycle_waits", f"{held}; {'; '.join(after.hindrances)}")
    match before.stage, after.stage:
        case Stage.CLAIM, Stage.DRAIN:
            yield Event(INFO, "recycle_begun", f"{held}; draining it")
        case Stage.DRAIN, Stage.RESTART:
            left = "unknown" if after.in_flight is None else after.in_flight
            yield Event(INFO, "recycle_restart_requested", f"work still in flight: {left}")
        case Stage.DRAIN, Stage.IDLE:
            why = "; ".join(after.hindrances) or "memory use is below the threshold again"
            yield Event(WARNING, "recycle_given_up", f"{why}; LangFlow gets traffic again")
        case Stage.RESTART, Stage.IDLE if after.failed:
            detail = f"LangFlow is not ready {rules.restart:g} s after the restart request"
            yield Event(PAGE, "recycle_failed", detail)
        case Stage.RESTART, Stage.IDLE:
            yield Event(INFO, "recycle_done", "LangFlow has restarted and gets traffic")


def _waits(recycling: Recycling) -> bool:
    """Return whether a graceful restart is needed but blocked."""
    idle = recycling.stage is Stage.IDLE
    return idle and recycling.wanted and not recycling.exhausted and bool(recycling.hindrances)
