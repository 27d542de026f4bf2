"""Read and write the guards' keys in an etcd cluster. Each write is a transaction that fails if the record has changed."""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from langflow_ha.node.lib import strict
from langflow_ha.node.lib.etcd import Etcd, EtcdError, Gateway, encode
from langflow_ha.node.site_guard.config import SLOT, Config
from langflow_ha.node.site_guard.model import (
    FOLLOWING,
    OWN,
    PEER,
    STOPPED,
    WITNESS,
    Progress,
    Record,
    Register,
    Release,
)

TIMEOUT = 2.5
_PREFIX = "/langflow-ha/sites/"
_RECORD, _HEARTBEAT = _PREFIX + "record", _PREFIX + "heartbeat"
_PROGRESS, _RELEASES = _PREFIX + "progress", _PREFIX + "releases/"
_ALL = {"key": encode(_PREFIX), "range_end": encode(_PREFIX[:-1] + "0")}
_UNPAIRED = "/langflow-ha/unpaired"
_REMOVALS = (
    "remove_data_directory_on_rewind_failure",
    "remove_data_directory_on_diverged_timelines",
)
_SUSPENDED = "suspended_at_standby_site"
"""Patroni ignores this key. The Ansible module patroni_dynamic_config reads it."""
_OF_A_PRIMARY = ("leader", "status", "sync", "history", "failover")
"""Patroni's keys that describe a previous primary. They would keep a rewound member from becoming the standby leader, and an emptied one
from cloning."""


def patroni_settings(config: Config, current: Mapping[str, Any], mode: str) -> dict[str, Any]:
    """Return Patroni's dynamic configuration for a mode, or for a single site if that is "". Pure."""
    settings = {key: value for key, value in current.items() if key != "standby_cluster"}
    slots = {
        name: slot for name, slot in (settings.pop("slots", None) or {}).items() if name != SLOT
    }
    if postgresql := settings.pop(_SUSPENDED, {}) | settings.get("postgresql", {}):
        settings["postgresql"] = postgresql
    # Only synchronous replication makes these safe. At a standby site, all members would delete their data together.
    if mode in (FOLLOWING, STOPPED) and postgresql.keys() & _REMOVALS:
        settings[_SUSPENDED] = {key: postgresql.pop(key) for key in _REMOVALS if key in postgresql}
    if mode == FOLLOWING:
        settings["standby_cluster"] = {
            "host": ",".join(config.peer.databases),
            "port": 5432,
            "primary_slot_name": SLOT,
        }
    elif mode:
        slots[SLOT] = {"type": "physical"}
    return settings | ({"slots": slots} if slots else {})


class Store:
    """One etcd cluster. After an error, the next request goes to its next member. Methods raise `OSError`."""

    def __init__(self, config: Config, addresses: Sequence[str], *, own: bool = False) -> None:
        tls = config.tls
        self._config = config
        self._patroni = f"/service/{config.site.name}/" if own else ""
        self._members = [
            Gateway(Etcd(address, 2379, tls.ca_file, tls.certificate, tls.key), TIMEOUT)
            for address in sorted(addresses, key=lambda address: address != config.address)
        ]

    def read(self) -> Register:
        """Read all keys at one revision, with quorum."""
        single = [_UNPAIRED, self._patroni + "config"] if self._patroni else []
        ranges = [_ALL, *({"key": encode(key)} for key in single)]
        answer = self._transaction([], [{"request_range": keys} for keys in ranges])
        try:
            return self._parse(
                {
                    base64.b64decode(pair["key"]).decode(): (
                        json.loads(base64.b64decode(pair["value"])),
                        int(pair["mod_revision"]),
                    )
                    for response in answer["responses"]
                    for pair in response["response_range"].get("kvs", [])
                }
            )
        except (KeyError, TypeError, ValueError, strict.ConfigError) as error:
            raise EtcdError(f"invalid response from etcd: {error!r}") from None

    def read_any(self) -> Register:
        """Read from the first member that answers."""
        for _ in self._members[1:]:
            try:
                return self.read()
            except OSError:
                continue
        return self.read()

    def write(
        self, before: Register, record: Record, *, silent: bool = False, clone: bool = False
    ) -> bool:
        """Store a record, together with the Patroni settings that follow from it, unless either has changed since `before`.

        `silent` also requires an unchanged heartbeat. `clone` clears Patroni's cluster state, so that it clones the other site.
        """
        unchanged = {_RECORD: before.revision} | ({_HEARTBEAT: before.heartbeat} if silent else {})
        changes = [_put(_RECORD, asdict(record))]
        if self._patroni:
            unchanged[self._patroni + "config"] = before.patroni_revision
        if before.patroni is not None:
            settings = patroni_settings(self._config, before.patroni, record.mode)
            changes += [_put(self._patroni + "config", settings)]
            demoted = "standby_cluster" in settings and "standby_cluster" not in before.patroni
            stale = (*_OF_A_PRIMARY, *(["initialize"] if clone else [])) if demoted else ()
            changes += [{"request_delete_range": {"key": encode(self._patroni + k)}} for k in stale]
        return self._if_unchanged(unchanged, changes)

    def forget(self, before: Register) -> bool:
        """Delete the guards' keys and the other site's slot. A site keeps its last record for the next pairing."""
        changes: list[object] = [{"request_delete_range": _ALL}]
        if self._patroni and before.record:
            changes += [_put(_UNPAIRED, asdict(before.record))]
        if before.patroni is not None:
            single = patroni_settings(self._config, before.patroni, "")
            changes += [_put(self._patroni + "config", single)]
        return self._if_unchanged({_RECORD: before.revision}, changes)

    def beat(self, before: Register) -> bool:
        """Write a heartbeat, and tell whether the record was still that of `before`."""
        epoch = before.record.epoch if before.record else 0
        return self._if_unchanged({_RECORD: before.revision}, [_put(_HEARTBEAT, epoch)])

    def publish_progress(self, before: Register, progress: Progress) -> bool:
        """Store how current the standby site is."""
        changes = [_put(_PROGRESS, asdict(progress))]
        return self._if_unchanged({_RECORD: before.revision}, changes)

    def publish_release(self, release: Release) -> bool:
        """Store what this node's LangFlow runs."""
        return self._if_unchanged({}, [_put(_RELEASES + self._config.node, asdict(release))])

    def _parse(self, keys: Mapping[str, tuple[Any, int]]) -> Register:
        record, revision = keys.get(_RECORD, (None, 0))
        heartbeat_epoch, heartbeat = keys.get(_HEARTBEAT, (0, 0))
        patroni, patroni_revision = keys.get(self._patroni + "config", (None, 0))
        return Register(
            record=strict.build(Record | None, record),
            revision=revision,
            heartbeat=heartbeat,
            heartbeat_epoch=heartbeat_epoch,
            progress=strict.build(Progress, keys[_PROGRESS][0])
            if _PROGRESS in keys
            else Progress(),
            releases={
                key.removeprefix(_RELEASES): strict.build(Release, value)
                for key, (value, _) in keys.items()
                if key.startswith(_RELEASES)
            },
            patroni=patroni,
            patroni_revision=patroni_revision,
            unpaired=strict.build(Record, keys[_UNPAIRED][0]) if _UNPAIRED in keys else None,
        )

    def _if_unchanged(self, revisions: Mapping[str, int], changes: Sequence[object]) -> bool:
        compare = [
            {"key": encode(key), "target": "MOD", "result": "EQUAL", "mod_revision": str(revision)}
            for key, revision in revisions.items()
        ]
        return self._transaction(compare, changes).get("succeeded") is True

    def _transaction(self, compare: Sequence[object], success: Sequence[object]) -> dict[str, Any]:
        try:
            return self._members[0].post("/v3/kv/txn", {"compare": compare, "success": success})
        except OSError:
            self._members.append(self._members.pop(0))
            raise


def _put(key: str, value: object) -> object:
    return {"request_put": {"key": encode(key), "value": encode(json.dumps(value))}}


def stores(config: Config) -> dict[str, Store]:
    """Return the etcd clusters that this node talks to. Only database nodes reach beyond their site."""
    found = {OWN: Store(config, config.site.etcd, own=True)}
    if config.has_database:
        found[PEER] = Store(config, config.peer.etcd)
        if config.witness:
            found[WITNESS] = Store(config, config.witness)
    return found
