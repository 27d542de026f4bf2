"""The agent's output for peers, operators and Prometheus. Pure, and contains no secrets."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict, dataclass
from functools import cached_property

from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.decide import Decision
from langflow_ha.node.health_agent.healing import in_crash_loop
from langflow_ha.node.health_agent.model import OUT, LocalFacts, VipEligibility
from langflow_ha.node.health_agent.state_queries import owners_in_reach
from langflow_ha.node.lib.pages import as_json
from langflow_ha.node.lib.probing.checks import PEER, TIE_BREAKER
from langflow_ha.node.lib.prometheus import counter, family, gauge, page


@dataclass(frozen=True)
class Snapshot:
    """One decision, ready to publish. `weight` is the value in the tracked file."""

    config: Config
    decision: Decision
    weight: int
    boot_id: str
    seq: int
    transitions: int
    restarts: int
    recycles: int
    journal_dropped: int
    around: LocalFacts

    @cached_property
    def static_peer_json(self) -> bytes:
        """Return the time-independent part of `/peer` as JSON. It is cached, because peers poll several times per decision."""
        state, verdict = self.decision.state, self.decision.verdict
        peers = {n.removeprefix(PEER): c for n, c in state.checks.items() if n.startswith(PEER)}
        own = {n: c for n, c in state.checks.items() if not n.startswith((PEER, TIE_BREAKER))}
        return as_json(
            {
                "name": self.config.node,
                "fit": verdict.fit,
                "isolated": verdict.standing is VipEligibility.ISOLATED,
                "checks": {name: check.up for name, check in own.items() if check.up is not None},
                "failing": [name for name, check in own.items() if check.failures],
                "sees": [name for name, check in peers.items() if check.up],
                "boot_id": self.boot_id,
                "seq": self.seq,
                "recycling": state.recycling.stage,
                "carries": not verdict.agent_word.startswith(("down", "up 0%")),
                "keepalived": self.around.keepalived,
                "steady": not in_crash_loop(self.config.healing, state.healing),
            }
        )


def peer_json(snap: Snapshot, now: float) -> bytes:
    """The short view that peers poll."""
    state = snap.decision.state
    ages = {
        "vip_held_for": None if state.held_since is None else round(now - state.held_since, 3),
        "loop_age": round(now - (state.decided_at or 0.0), 3),
        "owners": [
            {"name": owner.name, "fit": owner.fit, "held_for": owner.held_for}
            for owner in owners_in_reach(snap.config, state, now)
        ],
    }
    return snap.static_peer_json.removesuffix(b"}") + b", " + as_json(ages).removeprefix(b"{")


def status_json(snap: Snapshot, now: float) -> bytes:
    """Render the full status for operators and the controller."""
    state, verdict = snap.decision.state, snap.decision.verdict
    return as_json(
        {
            "node": snap.config.node,
            "standing": verdict.standing,
            "weight": snap.weight,
            "reasons": verdict.reasons,
            "vip_held": state.held_since is not None,
            "agent_check": verdict.agent_word,
            "canary_weight": verdict.canary_weight,
            "checks": {name: asdict(check) for name, check in state.checks.items()},
            "peers": {name: asdict(view) for name, view in state.peers.items()},
            "healing": asdict(state.healing),
            "recycling": asdict(state.recycling),
            "transitions": snap.transitions,
            "langflow_restarts": snap.restarts,
            "langflow_recycles": snap.recycles,
            "loop_age": round(now - (state.decided_at or 0.0), 3),
            "seq": snap.seq,
        }
    )


def metrics_text(snap: Snapshot, now: float) -> bytes:
    """Render the metrics in Prometheus' text format."""
    return page(_metrics(snap, now))


def _metrics(snap: Snapshot, now: float) -> Iterator[str]:
    state, verdict = snap.decision.state, snap.decision.verdict
    own = {n: c for n, c in state.checks.items() if not n.startswith(PEER)}
    peers = {n.removeprefix(PEER): c for n, c in state.checks.items() if n.startswith(PEER)}
    yield from gauge("vip_held", "1 while this node holds the VIP.", state.held_since is not None)
    yield from gauge("vip_weight", "Weight added to the VRRP priority.", snap.weight)
    yield from gauge("fit", "1 while this node may hold the VIP.", verdict.fit)
    isolated = verdict.standing is VipEligibility.ISOLATED
    yield from gauge("isolated", "1 while this node cannot reach a majority.", isolated)
    yield from gauge("yielding", "1 while this node yields to a second owner.", state.yielding)
    up = {name: bool(check.up) for name, check in own.items()}
    yield from family("check_ok", "gauge", "1 while the check is up.", "check", up)
    failures = {name: check.failures for name, check in own.items()}
    yield from family(
        "check_consecutive_failures", "gauge", "Consecutive failures.", "check", failures
    )
    reach = {name: bool(check.up) for name, check in peers.items()}
    yield from family("peer_reachable", "gauge", "1 while the peer answers.", "peer", reach)
    mutual = {name: snap.config.node in view.sees for name, view in state.peers.items()}
    yield from family(
        "peer_sees_me", "gauge", "1 while the peer reaches this node.", "peer", mutual
    )
    exhausted = state.healing.exhausted
    share = 100 if verdict.canary_weight is None else verdict.canary_weight
    yield from gauge("traffic_percent", "Traffic share in percent; below 100 on a canary.", share)
    yield from gauge("healing_exhausted", "1 when restarts of LangFlow did not help.", exhausted)
    loop = in_crash_loop(snap.config.healing, state.healing)
    yield from gauge("crash_loop", "1 while LangFlow is in a crash loop.", loop)
    yield from counter("langflow_restarts_total", "Restarts of a hung LangFlow.", snap.restarts)
    if snap.config.langflow:
        yield from _of_recycling(snap)
    if snap.config.report.minio_url:
        text = "1 while healing of this MinIO member is due or running."
        yield from gauge("store_healing", text, snap.around.store_healing)
    yield from counter("transitions_total", "Events recorded.", snap.transitions)
    yield from counter("journal_dropped_total", "Events dropped.", snap.journal_dropped)
    age = round(now - (state.decided_at or 0.0), 3)
    yield from gauge("loop_age_seconds", "Age of the last decision.", age)


def _of_recycling(snap: Snapshot) -> Iterator[str]:
    now_at, bound = snap.decision.state.recycling, snap.config.recycling.memory_bytes
    if now_at.memory is not None:
        text = "LangFlow's memory use, without page cache."
        yield from gauge("langflow_memory_bytes", text, now_at.memory)
    yield from gauge("langflow_memory_bound_bytes", "Threshold for a graceful restart.", bound)
    yield from gauge("recycling", "1 during a graceful restart of LangFlow.", now_at.stage in OUT)
    yield from gauge("recycle_wanted", "1 while a graceful restart is needed.", now_at.wanted)
    yield from gauge(
        "recycling_exhausted", "1 when graceful restarts did not help.", now_at.exhausted
    )
    yield from counter("langflow_recycles_total", "Graceful restarts requested.", snap.recycles)
