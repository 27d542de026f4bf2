"""Read Patroni's keys in etcd, and revoke a lease.

A missing or malformed field is an error, because evidence must not fall back to a default.
"""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping
from typing import Any

from langflow_ha.node.fast_failover.model import ClusterState, Lease
from langflow_ha.node.lib.etcd import EtcdError, Post, encode

_NOT_FOUND = 5
"""gRPC's code for a lease that does not exist."""
_YES = (True, "on", "true", "yes", "1")


def cluster_state(post: Post, key_prefix: str) -> ClusterState:
    """Read Patroni's keys at one revision, and the remaining TTL of the leader's lease.

    The read-only transaction is linearizable because it omits `serializable`, so a response proves that this member has quorum. Raises
    `OSError`.
    """
    names = ("leader", "sync", "config")
    keys = [encode(key_prefix + name) for name in names]
    answer = post("/v3/kv/txn", {"success": [{"request_range": {"key": key}} for key in keys]})
    try:
        leader, sync, config = map(_only_pair, _responses(answer, len(keys)), keys)
        if config is None:
            raise EtcdError("Patroni has no configuration in etcd")
        return _parse(post, leader, _json(sync) if sync else {}, _json(config))
    except (KeyError, TypeError, ValueError, AttributeError) as error:
        raise EtcdError(f"invalid response from etcd: {error!r}") from None


def revoke(post: Post, lease: str) -> None:
    """Revoke a lease. A lease that no longer exists counts as success. Raises `OSError`.

    Repeated or concurrent calls are safe. etcd never reuses a lease ID, and Patroni gets a new lease when its old one is gone, so a second
    call cannot affect a later leader.
    """
    try:
        post("/v3/lease/revoke", {"ID": lease})
    except EtcdError as error:
        if error.code != _NOT_FOUND:
            raise


def _parse(
    post: Post,
    leader: Mapping[str, Any] | None,
    sync: Mapping[str, Any],
    config: Mapping[str, Any],
) -> ClusterState:
    standbys = sync.get("sync_standby") or ""
    mode = config.get("synchronous_mode", False)
    return ClusterState(
        lease=_lease(post, leader) if leader and leader.get("lease", "0") != "0" else None,
        sync_leader=str(sync.get("leader") or ""),
        sync_standbys=tuple(name.strip() for name in standbys.split(",") if name.strip()),
        synchronous=(mode.lower() if isinstance(mode, str) else mode) in _YES
        and not sync.get("quorum"),
        paused=config.get("pause") not in (None, False),
    )


def _lease(post: Post, pair: Mapping[str, Any]) -> Lease:
    number = str(_number(pair["lease"]))
    left = post("/v3/lease/timetolive", {"ID": number})
    lease = Lease(
        leader=base64.b64decode(pair["value"], validate=True).decode(),
        id=number,
        mod_revision=str(_number(pair["mod_revision"])),
        granted=_number(left["grantedTTL"]),
        remaining=_number(left["TTL"]),
    )
    if str(_number(left["ID"])) != number or not lease.leader or lease.remaining < 0:
        raise ValueError("the lease has changed or expired")
    return lease


def _responses(answer: Mapping[str, Any], count: int) -> list[Mapping[str, Any]]:
    responses = [item["response_range"] for item in answer["responses"]]
    if answer["succeeded"] is not True or len(responses) != count:
        raise ValueError("the transaction did not succeed")
    return responses


def _only_pair(response: Mapping[str, Any], key: str) -> Mapping[str, Any] | None:
    """Return the key-value pair of a single-key range, or None if the key does not exist."""
    pairs = response.get("kvs", [])
    if not isinstance(pairs, list) or len(pairs) > 1:
        raise ValueError("not one pair")
    if pairs and pairs[0]["key"] != key:
        raise ValueError("a different key than requested")
    return pairs[0] if pairs else None


def _json(pair: Mapping[str, Any]) -> Mapping[str, Any]:
    value = json.loads(base64.b64decode(pair["value"], validate=True))
    if not isinstance(value, dict):
        raise TypeError("not an object")
    return value


def _number(raw: object) -> int:
    if isinstance(raw, bool) or not isinstance(raw, str | int):
        raise TypeError(f"not a number: {raw!r}")
    return int(raw)
