"""Name the command that repairs a member that cannot rejoin by itself, typically after a long absence. Pure.

Advice that deletes a member's data is given only while the other members are healthy.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Iterator, Sequence

from langflow_ha.node.cluster_status.model import NodeStatus


def repairs(node: NodeStatus, nodes: Sequence[NodeStatus]) -> list[str]:
    """Return each fault of `node` that may need an operator, with its fix."""
    if node.certificate_expired:
        # Every other check of the node fails as a consequence.
        return ["its certificate has expired. Run playbooks/site.yml"]
    return [
        *_langflow(node, nodes),
        *_postgresql(node, nodes),
        *_etcd(node, nodes),
        *_valkey(node, nodes),
        *([_start("PgBouncer", "langflow-ha-pooler")] if node.pooler is False else []),
        *([_start("oauth2-proxy", "langflow-ha-sso")] if node.sso is False else []),
    ]


def _start(daemon: str, unit: str) -> str:
    return f"{daemon} is not running. There, run `systemctl start {unit}`. If it stops again, see `journalctl -u {unit}`"


def _langflow(node: NodeStatus, nodes: Sequence[NodeStatus]) -> Iterator[str]:
    releases = Counter(n.langflow_release for n in nodes if n.langflow_release and n.canary is None)
    usual = max(releases, key=lambda release: (releases[release], _order(release)), default="")
    if node.canary is None and node.langflow_release not in ("", usual):
        found = f"it has LangFlow {node.langflow_release}, but other nodes have {usual}"
        if _order(node.langflow_release) < _order(usual):
            yield f"{found}. Run playbooks/upgrade.yml"
        else:
            yield f"{found}. Run playbooks/upgrade.yml to finish, or upgrade_undo.yml to roll back"
    elif "langflow" in node.rejected_logins:
        yield (
            "the database or Valkey rejects LangFlow's password, as after a missed secret rotation. "
            "Run playbooks/site.yml"
        )


def _order(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def _postgresql(node: NodeStatus, nodes: Sequence[NodeStatus]) -> Iterator[str]:
    if node.standby_leader:
        if node.streaming is False:
            yield "the standby leader does not stream from the other site (docs/sites.md)"
        return
    # Without a leader no standby streams, and a standby's data may be the newest.
    if "postgresql" not in node.groups or node.leads or sum(n.leads for n in nodes) != 1:
        return
    command = shlex.join(("patronictl", "reinit", *(node.patroni_member or ("SITE", "NODE"))))
    if node.patroni is False:
        yield _start("Patroni", "patroni")
    elif node.streaming is False:
        yield (
            f"redundancy is reduced: its PostgreSQL standby does not stream (state: {node.postgresql_state}). "
            f"If it does not catch up by itself, run on a database node: {command}"
        )
    # A paused Patroni starts nothing, and "creating replica" is a clone in progress.
    elif not (
        node.postgresql or node.patroni_paused or node.postgresql_state == "creating replica"
    ):
        yield (
            f"its PostgreSQL standby is down (state: {node.postgresql_state or 'unknown'}). "
            f"If it does not start by itself, run on a database node: {command}"
        )


def _etcd(node: NodeStatus, nodes: Sequence[NodeStatus]) -> Iterator[str]:
    members = [n for n in nodes if "etcd" in n.groups]
    if node.etcd_crashing and sum(bool(n.etcd) for n in members) > len(members) / 2:
        yield (
            "etcd does not start. If `journalctl -u etcd` there shows damaged data or a removed member, "
            "stop etcd, move its data directory (etcd_data_dir) aside and run playbooks/site.yml"
        )


def _valkey(node: NodeStatus, nodes: Sequence[NodeStatus]) -> Iterator[str]:
    if "valkey" in node.rejected_logins and any(n.valkey_link for n in nodes):
        # The playbook cannot log in to daemons that have an old password.
        name = "redis" if "redis-server" in node.versions else "valkey"
        yield (
            "its Valkey has an outdated password. There, run `systemctl stop "
            f"{name}-server {name}-sentinel && rm /var/lib/{name}/langflow-ha-*.conf`, then run playbooks/site.yml"
        )
