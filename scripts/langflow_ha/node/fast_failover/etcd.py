"""Minimal client for the local etcd member's JSON gateway, authenticated with a client certificate.

etcd's `rpc.proto` defines the requests and responses. The gateway encodes 64-bit numbers as strings and keys and values as base64, and
omits zero or empty fields. A missing or malformed field is an error, because evidence must not fall back to a default.
"""

from __future__ import annotations

import base64
import http.client
import json
from collections.abc import Callable, Mapping
from typing import Any

from langflow_ha.node.fast_failover.config import Etcd
from langflow_ha.node.fast_failover.model import ClusterState, Lease
from langflow_ha.node.runtime.http_client import mutual_tls

_LONGEST_ANSWER = 1024 * 1024
_NOT_FOUND = 5
"""gRPC's code for a lease that does not exist."""
_YES = (True, "on", "true", "yes", "1")


class EtcdError(OSError):
    """etcd returned an error or an invalid response. `code` is the gRPC status code, or 0 if there is none."""

    def __init__(self, text: str, code: int = 0) -> None:
        super().__init__(text)
        self.code = code


class Gateway:
    """A persistent connection to one etcd member. Not thread-safe.

    The certificate is reloaded for each new connection, so a renewal needs no restart.
    """

    def __init__(self, etcd: Etcd, timeout: float) -> None:
        self._etcd = etcd
        self._timeout = timeout
        self._connection: http.client.HTTPConnection | None = None

    def post(self, path: str, body: object) -> dict[str, Any]:
        """Send a request and return the decoded response. Raises `OSError`, or `TimeoutError` on a timeout."""
        try:
            if self._connection is None:
                self._connection = self._connect()
            self._connection.request(
                "POST", path, json.dumps(body), {"Content-Type": "application/json"}
            )
            response = self._connection.getresponse()
            status, answer = response.status, response.read(_LONGEST_ANSWER)
            decoded = json.loads(answer)
        except (OSError, http.client.HTTPException, ValueError) as error:
            self.close()
            raise error if isinstance(error, OSError) else EtcdError(f"{path}: {error!r}") from None
        if not isinstance(decoded, dict):
            raise EtcdError(f"{path}: not an object")
        if status != 200:
            code = decoded.get("code")
            text = f"{path}: HTTP {status}: {decoded.get('message') or decoded.get('error')}"
            raise EtcdError(text, code if isinstance(code, int) else 0)
        return decoded

    def close(self) -> None:
        """Close the connection. The next request opens a new one."""
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    def _connect(self) -> http.client.HTTPConnection:
        context = mutual_tls(self._etcd.ca_file, self._etcd.certificate, self._etcd.key)
        return http.client.HTTPSConnection(
            self._etcd.address, self._etcd.port, timeout=self._timeout, context=context
        )


Post = Callable[[str, object], Mapping[str, Any]]


def cluster_state(post: Post, key_prefix: str) -> ClusterState:
    """Read Patroni's keys at one revision, and the remaining TTL of the leader's lease.

    The read-only transaction is linearizable because it omits `serializable`, so a response proves that this member has quorum. Raises
    `OSError`.
    """
    names = ("leader", "sync", "config")
    keys = [_encode(key_prefix + name) for name in names]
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
        raise ValueError("another key than asked for")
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


def _encode(key: str) -> str:
    return base64.b64encode(key.encode()).decode()
