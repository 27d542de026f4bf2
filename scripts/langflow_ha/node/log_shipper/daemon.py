"""The main loop, which publishes the status; each store has its own sender thread, so that a hung store blocks no other."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.pages import JSON, TEXT, PageServer
from langflow_ha.node.log_shipper.config import Config, Store
from langflow_ha.node.log_shipper.entry import entry
from langflow_ha.node.log_shipper.mask import masker
from langflow_ha.node.log_shipper.sender import Sender
from langflow_ha.node.log_shipper.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.log_shipper.store import Store as Connection

_PULSE = 5.0
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""
_TICK = 2.0


def run(config: Config) -> None:
    """Run until SIGTERM or SIGINT. Raises `OSError` when the port is taken."""
    loop = Loop()
    senders = {store.name: _sender(config, store) for store in config.stores}
    pages = {b"/status": (JSON, status_json), b"/metrics": (TEXT, metrics_text)}
    server: PageServer[Snapshot] = PageServer(pages, time.time)
    server.serve(config.listen_addresses, config.http_port)
    threads = [
        threading.Thread(target=_repeat, args=(sender.step,), name=name, daemon=True)
        for name, sender in senders.items()
    ]
    for thread in threads:
        thread.start()

    def step() -> str:
        time.sleep(_TICK)
        if not all(thread.is_alive() for thread in threads):
            raise RuntimeError("a sender thread has died; see the error above")
        snap = {name: sender.shown for name, sender in senders.items()}
        server.publish(snap)
        errors = [f"{name}: {shown.error}" for name, shown in snap.items() if shown.error]
        return "; ".join(errors) or f"shipping to {', '.join(snap)}"

    loop.run(step, _PULSE)
    # The sender threads end with the process, and journalctl with the cgroup. Batches not yet durable are resent after a restart.


def _sender(config: Config, store: Store) -> Sender:
    limits = config.limits
    convert = partial(
        entry,
        node=config.node_name,
        mask=masker(config.mask_mail),
        longest=limits.message_bytes,
    )
    connection = Connection(store.url, config.tls, limits.timeout, boottime)
    file = Path(config.state_directory) / f"{store.name}.cursor"
    return Sender(connection, file, limits, convert, boottime)


def _repeat(step: Callable[[], None]) -> None:
    while True:
        step()
