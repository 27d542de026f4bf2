"""What the guard keeps in etcd and beside the data directory."""

import json
from dataclasses import replace

from langflow_ha.node.lib.etcd import encode
from langflow_ha.node.site_guard import database
from langflow_ha.node.site_guard.model import FAILOVER, WRITING, Record
from langflow_ha.node.site_guard.registers import Store

from tests.support.site_guard import config

RELEASED = {"epoch": 9, "writer": "north", "kind": "failover", "mode": "writing", "fork_xid": 7}
"""A record as earlier releases store it. Their guards reject any other key."""


def test_a_released_record_opens_and_outlasts_unpairing(monkeypatch):
    keys = {encode("/langflow-ha/sites/record"): encode(json.dumps(RELEASED))}

    def transaction(_, requests):
        found = []
        for request in requests:
            ((verb, given),) = request.items()
            prefix = "range_end" in given
            named = [
                key
                for key in keys
                if key == given["key"] or (prefix and key[:24] == given["key"][:24])
            ]
            found += [{"key": key, "value": keys[key], "mod_revision": 1} for key in named]
            if verb == "request_put":
                keys[given["key"]] = given["value"]
            for key in named if verb == "request_delete_range" else ():
                del keys[key]
        return {"succeeded": True, "responses": [{"response_range": {"kvs": found}}]}

    store = Store(config("north"), (), own=True)
    monkeypatch.setattr(store, "_transaction", transaction)
    for _ in range(2):
        store.forget(store.read())
    assert (store.read().record, store.read().unpaired) == (
        None,
        Record(9, "north", FAILOVER, WRITING, 7),
    )
    assert list(keys.values()) == [encode(json.dumps(RELEASED))]


def test_an_unfinished_clone_does_not_replace_the_kept_data(tmp_path):
    (tmp_path / "data.stale/good").mkdir(parents=True)
    (tmp_path / "data/base").mkdir(parents=True)
    database.discard(replace(config("south"), data_directory=str(tmp_path / "data")))
    assert [path.name for path in tmp_path.glob("*/*")] == ["good"]
