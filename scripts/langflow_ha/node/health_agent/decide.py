"""Derive the agent's verdict from observations. Pure: no clock, socket or file access.

`decide` merges new observations into the state and answers four questions, each in one function:

- `_vip_eligibility`: may this node own the VIP?
- `_agent_word`: may its LangFlow receive traffic?
- `healing.heal`: does its LangFlow need a restart because it hangs?
- `recycling.recycle`: does its LangFlow need a restart because it leaks memory?

Health is judged relative to the peers: a failure that affects all nodes is no reason to move anything.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.healing import heal, in_crash_loop
from langflow_ha.node.health_agent.model import (
    OUT,
    WEIGHT_BONUS,
    WEIGHT_FAULT,
    WEIGHT_FIT,
    WEIGHT_UNFIT,
    CheckState,
    Healing,
    LocalFacts,
    Recycling,
    State,
    Verdict,
    VipEligibility,
)
from langflow_ha.node.health_agent.recycling import forget, recycle
from langflow_ha.node.health_agent.restart_blockers import restart_blockers
from langflow_ha.node.health_agent.state_queries import (
    fresh_views,
    own_backends_work,
    owners_in_reach,
    owners_reported_by_peers,
    pace_of,
    up,
)
from langflow_ha.node.lib.probing.checks import HAPROXY, LANGFLOW, PEER, SHARE, TIE_BREAKER, USABLE
from langflow_ha.node.lib.probing.model import Observation, Outcome, Owner, Pace, PeerView

_SAME_AGE = 0.5
"""VIP ownership ages that differ by at most this many seconds (a polling round) count as equal."""
_LONGEST_YIELD = 3600.0
_NEXT_HANDOVER = 5.0
"""Minimum seconds between VIP switchovers.

Owning the VIP again so soon means that no fit peer's Keepalived took it. The priorities then decide, to avoid flapping.
"""
_NEXT_KILL = 5.0
"""Minimum seconds between requests to kill Keepalived, so that systemd has time to restart it."""
_UNSEEN = CheckState()


@dataclass(frozen=True, slots=True)
class Decision:
    """A verdict and the resulting state."""

    state: State
    verdict: Verdict


def decide(
    config: Config,
    before: State,
    observations: Sequence[Observation],
    around: LocalFacts,
    now: float,
) -> Decision:
    """Merge `observations` (oldest first) into the state and return the decision at time `now`."""
    state = before
    if before.decided_at is not None and now - before.decided_at > config.limits.stall:
        state = _forget(before)
        observations = [o for o in observations if now - o.at <= config.limits.stall]
    state = _note(config, state, observations)
    state = replace(state, decided_at=now, held_since=_held_since(before, around, now))
    state = _settle_split_brain(config, state, now)
    state = _settle_no_backend(config, state, now)
    standing, reasons = _vip_eligibility(config, state, around, now)
    state = _settle_handover(config, state, standing, now)
    if state.handing_over and standing is not VipEligibility.ISOLATED:
        standing, reasons = (
            VipEligibility.YIELDING,
            (*reasons, "releasing the VIP to a healthy peer"),
        )
    isolated = standing is VipEligibility.ISOLATED
    state, kill_keepalived = _settle_unreleased_vip(config, state, standing, now)
    if around.standby:
        # LangFlow is stopped on purpose. Earlier failures would never clear, because only a ready LangFlow resets them.
        state = replace(state, healing=Healing(), recycling=Recycling())
    # A LangFlow blocked on a hung share cannot be killed, and none starts without its database.
    restartable = not isolated and not around.maintenance and own_backends_work(config, state)
    healing, restart = heal(
        config.healing,
        state.healing,
        observations,
        ready=up(state, LANGFLOW) is True,
        restartable=restartable,
        only_here=restartable and _hang_is_local(config, state),
        alone=not _serving_peers(config, state),
        starved=around.starved,
        now=now,
    )
    recycling, graceful_restart = recycle(
        config.recycling,
        state.recycling,
        observations,
        ready=up(state, LANGFLOW) is True,
        blockers=tuple(restart_blockers(config, state, around, isolated=isolated)),
        now=now,
    )
    state = replace(state, healing=healing, recycling=recycling)
    word = _agent_word(config, state, around)
    return Decision(
        state=replace(state, agent_word=word),
        verdict=Verdict(
            standing=standing,
            weight=_weight(standing, around.vip_held),
            reasons=reasons,
            agent_word=word,
            restart_langflow=restart,
            recycle_langflow=graceful_restart,
            kill_keepalived=kill_keepalived,
            active=bool(config.active_file) and _elected(config, state, standing, around, now),
            canary_weight=around.canary_weight if config.langflow else None,
        ),
    )


# --- state updates ---------------------------------------------------------------------------


def _forget(state: State) -> State:
    """Discard the stale observations from before a suspend (a frozen VM or a stopped process).

    The node's own history is kept, such as when it took the VIP and its restart attempts.
    """
    healing = replace(state.healing, hung_since=None)
    return replace(
        state,
        checks={},
        peers={},
        healing=healing,
        recycling=forget(state.recycling),
        dual_since=None,
        unreleased_since=None,
        no_backend_since=None,
    )


def _note(config: Config, state: State, observations: Sequence[Observation]) -> State:
    checks, peers = dict(state.checks), dict(state.peers)
    for observation in observations:
        name = observation.check
        checks[name] = _count(pace_of(config, name), checks.get(name, _UNSEEN), observation)
        if observation.peer is not None:
            peers[observation.peer.name] = observation.peer
    return replace(state, checks=checks, peers=peers)


def _count(pace: Pace, before: CheckState, observation: Observation) -> CheckState:
    """Apply the rise and fall thresholds to the check and to the reachability of its host."""
    ok = observation.ok
    successes, failures = (before.successes + 1, 0) if ok else (0, before.failures + 1)
    refusals = before.refusals + 1 if observation.outcome is Outcome.FAILED else 0
    fallen = refusals >= pace.fall or failures >= pace.fall_timeout
    there = ok or observation.refused
    answers, silences = (before.answers + 1, 0) if there else (0, before.silences + 1)
    gone = silences >= pace.fall_timeout
    return CheckState(
        up=_debounced(before.up, seen=ok, risen=successes >= pace.rise, fallen=fallen),
        successes=successes,
        failures=failures,
        refusals=refusals,
        reached=_debounced(before.reached, seen=there, risen=answers >= pace.rise, fallen=gone),
        answers=answers,
        silences=silences,
        at=observation.at,
        detail=observation.detail,
    )


def _debounced(before: bool | None, *, seen: bool, risen: bool, fallen: bool) -> bool:
    """Return the new up state. The first observation counts at once, because there is no earlier state to flap from."""
    if before is None:
        return seen
    return not fallen if before else risen


def _held_since(before: State, around: LocalFacts, now: float) -> float | None:
    if not around.vip_held:
        return None
    return now if before.held_since is None else before.held_since


# --- the VIP ---------------------------------------------------------------------------------


def _weight(standing: VipEligibility, vip_held: bool) -> int:
    match standing:
        case VipEligibility.FIT:
            return WEIGHT_BONUS if vip_held else WEIGHT_FIT
        case VipEligibility.ISOLATED | VipEligibility.YIELDING:
            return WEIGHT_FAULT
        case VipEligibility.UNFIT | VipEligibility.UNKNOWN:
            return WEIGHT_UNFIT


def _vip_eligibility(
    config: Config, state: State, around: LocalFacts, now: float
) -> tuple[VipEligibility, tuple[str, ...]]:
    """Decide whether this node may own the VIP. The first matching rule wins."""
    isolated = _isolated(config, state)
    if isolated:
        return VipEligibility.ISOLATED, ("cannot reach a majority of the members",)
    unknown = tuple(f"{c}: not checked yet" for c in _needed(config) if up(state, c) is None)
    if isolated is None or unknown:
        return VipEligibility.UNKNOWN, unknown
    if state.yielding:
        return VipEligibility.YIELDING, (
            "another node also holds the VIP, so this node releases it",
        )
    if not around.vip_link:
        return VipEligibility.UNFIT, (f"{config.vip_interface} is down, so Keepalived is in FAULT",)
    if config.haproxy and not up(state, HAPROXY):
        return VipEligibility.UNFIT, (f"haproxy: {state.checks[HAPROXY].detail}",)
    if (
        state.no_backend_since is not None
        and now - state.no_backend_since >= config.limits.blind_grace
    ):
        return VipEligibility.UNFIT, ("HAProxy reaches no LangFlow, but a peer's HAProxy does",)
    return VipEligibility.FIT, ()


def _needed(config: Config) -> Iterator[str]:
    """Yield the checks that need a result before the node's standing is known."""
    if config.haproxy:
        yield HAPROXY
    for peer in config.peers:
        yield PEER + peer.name


def _isolated(config: Config, state: State) -> bool | None:
    """Return whether this node is in a minority, or None if that depends on probes without a result yet.

    A peer is reachable when a full request and response got through, which proves both directions. A refused connection also counts: the
    peer's kernel answered, so only its agent is down. Otherwise two dead agents would put the third node into FAULT. A partition drops
    packets and appears as timeouts, so a firewall that blocks this port must drop, never reject.

    In a two-member cluster, an external tie-breaker replaces the peer's vote. It cannot distinguish a dead peer from a partition between
    only the two members. The manual documents this limit.
    """
    majority = len(config.members) // 2 + 1
    known = [state.checks.get(PEER + peer.name) for peer in config.peers]
    seen = [check.reached if check else None for check in known]
    if 1 + seen.count(True) >= majority:
        return False
    if 1 + seen.count(True) + seen.count(None) >= majority:
        return None
    if len(config.members) > 2:
        return True
    ties = [up(state, f"{TIE_BREAKER}{t.address}:{t.port}") for t in config.tie_breakers]
    if True in ties:
        return False
    return None if None in ties else True


def _settle_handover(config: Config, state: State, standing: VipEligibility, now: float) -> State:
    """Make an unfit owner release the VIP to a fit peer at once.

    With -100 alone, Keepalived keeps advertising, and the peers take about a second to take over. In FAULT it resigns, and the VIP moves in
    a tenth of that time. If no peer is fit, the VIP stays, so a shared outage moves nothing. Only the owner starts a switchover, so two
    nodes never defer to each other.
    """
    if state.held_since is None:
        return replace(state, handing_over=False)
    if state.handing_over:
        return state
    recently = now - state.handed_over_at < _NEXT_HANDOVER
    if standing is not VipEligibility.UNFIT or recently or not _has_successor(config, state, now):
        return state
    return replace(state, handing_over=True, handed_over_at=now)


def _has_successor(config: Config, state: State, now: float) -> bool:
    """Return whether a fit peer with HAProxy and Keepalived can take over. Its latest probe must be recent and successful."""
    for name, view in fresh_views(config, state).items():
        check = state.checks[PEER + name]
        recent = check.failures == 0 and now - check.at <= config.limits.peer_view_age
        if recent and view.fit and view.keepalived and view.checks.get(HAPROXY, False):
            return True
    return False


def _settle_no_backend(config: Config, state: State, now: float) -> State:
    """Track since when this balancer has reached no LangFlow while a peer's balancer does.

    When all LangFlows fail or recover, the balancers notice it a second or two apart. Only a lasting difference indicates a faulty
    balancer.
    """
    if not _broken_only_here(state, USABLE, fresh_views(config, state).values()):
        return replace(state, no_backend_since=None)
    return state if state.no_backend_since is not None else replace(state, no_backend_since=now)


def _settle_unreleased_vip(
    config: Config, state: State, standing: VipEligibility, now: float
) -> tuple[State, bool]:
    """Decide whether to kill a Keepalived that keeps the VIP despite a fault.

    A frozen Keepalived neither reads the weight file nor advertises, so a peer takes the VIP as well.
    """
    if state.held_since is None or _weight(standing, vip_held=True) != WEIGHT_FAULT:
        return replace(state, unreleased_since=None), False
    since = now if state.unreleased_since is None else state.unreleased_since
    kill = (
        now - since >= config.limits.release_grace and now - state.kill_requested_at >= _NEXT_KILL
    )
    return replace(
        state, unreleased_since=since, kill_requested_at=now if kill else state.kill_requested_at
    ), kill


def _settle_split_brain(config: Config, state: State, now: float) -> State:
    """Resolve a split brain that Keepalived cannot detect (a partition, blocked VRRP or a killed Keepalived).

    An unhealthy owner yields to a healthy one. Between equals the older owner yields, because the newer one answered ARP last and the older
    address may be left over from a dead Keepalived. The node yields while the other owns the VIP, for longer each time, and returns at once
    if no node owns it.
    """
    # If only the link between two balancers is down, each learns of the other through a third node.
    others = [*owners_in_reach(config, state, now), *owners_reported_by_peers(config, state)]
    held_for = None if state.held_since is None else now - state.held_since
    dual_since = state.dual_since
    if held_for is None or not others:
        dual_since = None
    elif dual_since is None:
        dual_since = now
    state = replace(state, dual_since=dual_since)

    if state.yielding and others and now - state.yielded_at < state.yield_for:
        return state
    overdue = dual_since is not None and now - dual_since >= config.limits.dual_owner_grace
    if not (overdue and held_for is not None and _loses(config, state, held_for, others)):
        return replace(state, yielding=False)
    # The other node yields in between, for up to twice as long, so consecutive yields are up to three periods apart.
    again = now - state.yielded_at < 4 * state.yield_for
    wait = min(2 * state.yield_for, _LONGEST_YIELD) if again else config.limits.yield_hold
    return replace(state, yielding=True, yielded_at=now, yield_for=wait)


def _loses(config: Config, state: State, held_for: float, others: Sequence[Owner]) -> bool:
    rank = {member.name: i for i, member in enumerate(config.members)}
    fit = bool(up(state, HAPROXY))
    for other in others:
        if fit != other.fit:
            if other.fit:
                return True
            continue
        lead = held_for - other.held_for
        if lead > _SAME_AGE or (abs(lead) <= _SAME_AGE and rank[config.node] > rank[other.name]):
            return True
    return False


def _elected(
    config: Config, state: State, standing: VipEligibility, around: LocalFacts, now: float
) -> bool:
    """Decide, in place of Keepalived, whether this balancer is the active one.

    Only one is active, because run slots and webhook feeds are local to each HAProxy. A fit balancer beats an unfit
    one, and among fit ones a willing one wins. The active one stays until a better one has taken over.
    """
    if standing is VipEligibility.UNKNOWN:
        return around.vip_held
    if standing in (VipEligibility.ISOLATED, VipEligibility.YIELDING):
        return False
    views = fresh_views(config, state)
    willing = {name: view.keepalived for name, view in views.items()}
    own = (standing is VipEligibility.FIT, around.keepalived)
    owners = {
        owner: (owner.fit, willing.get(owner.name, True))
        for owner in owners_in_reach(config, state, now) + owners_reported_by_peers(config, state)
    }
    if any(merit > own for merit in owners.values()):
        return False
    equals = [owner for owner, merit in owners.items() if merit == own]
    if state.held_since is not None:
        return not _loses(config, state, now - state.held_since, equals)
    candidates = {n: (v.fit, v.keepalived) for n, v in views.items() if v.checks.get(HAPROXY)}
    candidates[config.node] = own
    in_order = [member.name for member in config.members if member.name in candidates]
    best = max(in_order, key=lambda name: candidates[name])
    return standing is VipEligibility.FIT and not equals and best == config.node


# --- LangFlow --------------------------------------------------------------------------------


def _agent_word(config: Config, state: State, around: LocalFacts) -> str:
    """Return the response to HAProxy's agent check; "" = no response yet.

    The agent sends only `up`, `down` and a percentage. `ready`, `drain` and `maint` would override what an operator set through HAProxy's
    socket.

    `down` covers what HAProxy's own checks miss: a backend or share that fails only on this node, or a LangFlow that is ready but in a
    crash loop. HAProxy checks LangFlow's readiness itself. Reporting that too would exclude a merely slow LangFlow from the servers used
    when none is ready.

    `down` requires a healthy peer: if all nodes are equally unhealthy, HAProxy's checks decide. That peer must also receive traffic. Nodes
    notice a shared fault up to a second apart, and each would otherwise defer to a peer that is already down.

    A graceful restart also uses `down`. It lets requests in flight finish and, unlike a percentage, also diverts requests whose cookie
    names this server.
    """
    if config.langflow is None:
        return ""
    if around.maintenance:
        return "up 0%"
    if state.recycling.stage in OUT:
        return "down #graceful restart because of high memory use"
    if up(state, LANGFLOW) is None:
        return state.agent_word
    serving_peers = _serving_peers(config, state)
    checks = (*(backend.name for backend in config.backends), SHARE)
    worse = [
        check
        for check in checks
        if _broken_only_here(state, check, _unaffected(state, check, serving_peers))
    ]
    if worse:
        return f"down #{' and '.join(worse)} failing only here"
    # Do not defer to a peer that is also in a crash loop: both nodes would go down and then flap.
    if in_crash_loop(config.healing, state.healing) and any(view.steady for view in serving_peers):
        return "down #crash loop"
    return f"up {100 if around.canary_weight is None else around.canary_weight}%"


def _serving_peers(config: Config, state: State) -> list[PeerView]:
    """Return the peers whose LangFlow is ready and receives traffic."""
    views = fresh_views(config, state).values()
    return [view for view in views if view.carries and view.checks.get(LANGFLOW)]


def _unaffected(state: State, check: str, peers: list[PeerView]) -> list[PeerView]:
    """Return the peers that show no sign of this node's fault.

    Nodes can confirm a shared fault, such as a database failover, before they hear of each other's result. All would then answer `down`
    at once. By then each peer has reported its first failed probe. A node that is already down ignores single failures, or it would flap.
    """
    if state.agent_word.startswith("down"):
        return peers
    return [view for view in peers if check not in view.failing]


def _hang_is_local(config: Config, state: State) -> bool:
    """Return whether a hang would be local to this node."""
    elsewhere = [
        view.checks[LANGFLOW]
        for view in fresh_views(config, state).values()
        if LANGFLOW in view.checks
    ]
    return any(elsewhere) or not elsewhere


def _broken_only_here(state: State, check: str, views: Iterable[PeerView]) -> bool:
    return up(state, check) is False and any(view.checks.get(check, False) for view in views)
