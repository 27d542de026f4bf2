"""Describe the daemons' events in sentences. Pure.

A sentence depends on the event's kind and on the fixed parts of its detail: a check's name, a standing, an agent-check response, JSON. Free
text is only quoted, so the daemons can reword it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from contextlib import suppress

from langflow_ha.node.lib.probing.checks import (
    ACTIVITY,
    HAPROXY,
    LANGFLOW,
    MEMORY,
    PEER,
    RESTARTS,
    SHARE,
    TIE_BREAKER,
    USABLE,
    WHOLE,
    WORK,
)

_LONGEST = 300
_ERRNO = re.compile(r"\[Errno -?\d+\] (\w)")

KINDS = {
    "agent_stopped": "{node}'s health agent stopped",
    "one_way_link": "{node} reaches {other}, but {other} cannot reach {node}",
    "vip_taken": "{node} took the virtual IP",
    "vip_released": "{node} released the virtual IP",
    "two_vip_owners": "{node} found a second owner of the virtual IP and gives it up; check VRRP between the nodes",
    "keepalived_kill_requested": "{node} kills its Keepalived, which kept the virtual IP despite a fault",
    "langflow_busy": "{node}'s LangFlow is too busy to answer; it is still working, so its restart is postponed",
    "langflow_restart_requested": "{node}'s LangFlow hangs and is being restarted",
    "langflow_crashed": "{node}'s LangFlow crashed, and systemd restarts it",
    "langflow_healing_exhausted": "{node}'s LangFlow still hangs after several restarts and is not restarted again",
    "langflow_recycling_exhausted": "{node}'s LangFlow still uses too much memory after several graceful restarts",
    "recycle_waits": "{node}'s LangFlow needs a graceful restart, which has to wait{why}",
    "recycle_begun": "{node}'s LangFlow uses too much memory and is drained for a graceful restart",
    "recycle_restart_requested": "{node}'s LangFlow begins its graceful restart",
    "recycle_given_up": "{node} cancelled the graceful restart of its LangFlow{why}",
    "recycle_failed": "{node}'s LangFlow did not come back from its graceful restart",
    "recycle_done": "{node}'s LangFlow is back from its graceful restart",
    "leader_silent": "{node} suspects that the database primary {leader} is down{why}",
    "leader_suspected_no_more": "{node} no longer suspects the database primary",
    "lease_to_be_ended": "{node} found the database primary {leader} dead and starts a fast failover",
    "lease_ended": "{node} revoked the lease of the database primary {leader}, so that a standby can take over",
    "lease_not_ended": "{node} did not revoke the lease of the database primary {leader}{why}",
    "etcd_leader_moved": "{node} moved the etcd leader off the database primary, to keep failovers short{why}",
    "etcd_leader_not_moved": "{node} could not move the etcd leader off the database primary and will retry{why}",
    "fence_requested": "{node} is the database primary but is cut off, and stops its database to prevent split brain",
    "node_silent": "{node} lost contact with {other}, which may have been executing runs",
    "node_back": "{node} is in contact with {other} again",
    "runs_of_nobody": "{node} found unfinished runs whose node is unknown",
    "run_lost": "{node} marked the run {job} as lost, because its process is gone",
    "run_repeated": "{node} queued the lost run {job} again, because its flow is repeatable",
    "run_not_closed": "{node} could not update an orphaned run {job}{why}",
    "runs_fenced": "{node} is cut off, and gives up its runs unless it reaches the database",
    "claims_paused": "{node} takes no queued runs",
    "claims_resumed": "{node} takes queued runs again",
    "queue_unreadable": "{node} cannot read the run queue, so it detects no lost runs",
    "queue_readable": "{node} can read the run queue again",
}

# The sentences for a check that passes and for one that fails.
_CHECKS = {
    LANGFLOW: ("{node}'s LangFlow is ready", "{node}'s LangFlow left the pool{why}"),
    HAPROXY: ("{node}'s HAProxy is up", "{node}'s HAProxy is down{why}"),
    USABLE: (
        "{node}'s HAProxy reaches a LangFlow",
        "{node}'s HAProxy reaches no LangFlow",
    ),
    WHOLE: (
        "{node}'s HAProxy has every LangFlow in its pool",
        "{node}'s HAProxy no longer has every LangFlow in its pool",
    ),
    SHARE: (
        "{node} can write to the shared files",
        "{node} cannot write to the shared files{why}",
    ),
}
_MEASURED = {
    MEMORY: "memory use",
    WORK: "requests in flight",
    RESTARTS: "restarts",
    ACTIVITY: "CPU use",
}
_BACKENDS = {"postgresql": "the database", "valkey": "Valkey"}
_ELIGIBILITY_TEMPLATES = {
    "fit": "{node} is eligible for the virtual IP",
    "unfit": "{node} is unfit for the virtual IP{why}",
    "isolated": "{node} is cut off from the majority and may not own the virtual IP",
    "yielding": "{node} leaves the virtual IP to another node",
    "unknown": "{node} waits for its first checks before it competes for the virtual IP",
}


def sentence(node: str, kind: str, detail: str, nodes: Collection[str]) -> str:
    """Return the sentence for an event in the journal of `node`. An unknown kind is quoted."""
    text, fields = _split(detail)
    other = next((word for word in re.findall(r"[\w.-]+", text) if word in nodes), "another node")
    if kind in ("check_up", "check_down"):
        check, _, text = detail.partition(": ")
        template, other = _check(check, up=kind == "check_up")
    elif kind == "verdict" and (standing := re.split(r"\W", detail)[0]) in _ELIGIBILITY_TEMPLATES:
        template, text = _ELIGIBILITY_TEMPLATES[standing], detail.partition(": ")[2]
    elif kind == "agent_word":
        word, _, text = detail.partition(" #")
        template, other = _agent_check_template(word), word.removeprefix("up ")
    elif kind in KINDS:
        template = KINDS[kind]
    else:
        template, other = "{node} reports {other}{why}", kind.replace("_", " ")
    text = _ERRNO.sub(lambda match: match[1].lower(), text)
    message = template.format(
        node=node,
        other=other,
        why=f": {text}" if text else "",
        leader=fields.get("leader", ""),
        job=str(fields.get("job", ""))[:8],
    )
    message = " ".join(message.split()).replace(" ,", ",").replace(" :", ":").rstrip(".")
    return f"{message}." if len(message) <= _LONGEST else f"{message[:_LONGEST]}…"


def _split(detail: str) -> tuple[str, dict[str, object]]:
    """Separate a detail's free text from the JSON object in it."""
    if (start := detail.find('{"')) >= 0:
        with suppress(ValueError):
            fields, end = json.JSONDecoder().raw_decode(detail, start)
            return (detail[:start] + detail[end:]).strip(), fields
    return detail, {}


def _check(check: str, *, up: bool) -> tuple[str, str]:
    """Return the template for a check's event, and what the check is about."""
    if check in _CHECKS:
        return _CHECKS[check][not up], ""
    if check in _MEASURED:
        verb = "measures" if up else "cannot measure"
        return f"{{node}} {verb} its LangFlow's {{other}}{{why}}", _MEASURED[check]
    if check.startswith(PEER):
        other = f"{check.removeprefix(PEER)}'s health agent"
    elif check.startswith(TIE_BREAKER):
        other = f"the tie-breaker {check.removeprefix(TIE_BREAKER)}"
    else:
        other = _BACKENDS.get(check, check)
    return "{node} reaches {other}" if up else "{node} cannot reach {other}{why}", other


def _agent_check_template(word: str) -> str:
    if word.startswith("down"):
        return "{node} took its LangFlow out of the pool{why}"
    if word == "up 0%":
        return "{node}'s LangFlow is drained"
    if word == "up 100%":
        return "{node}'s health agent allows full traffic to its LangFlow"
    return "{node}'s LangFlow is limited to {other} of its usual traffic"
