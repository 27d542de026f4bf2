"""The role's configuration in a real HAProxy, in front of a fake LangFlow that echoes its requests."""

from __future__ import annotations

import importlib.util
import json
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType
from typing import Any

import httpx
from langflow_ha import ROOT
from langflow_ha.dev.local_haproxy import (
    ENVIRONMENT,
    HAPROXY,
    checked,
    configuration,
    free_port,
    rendered,
    running,
    wait,
)

from tests.support.fake_langflow import LangFlow

__all__ = ["ENVIRONMENT", "HAPROXY", "checked", "rendered"]

ENDLESS = "/api/v1/webhook-events/some-flow"
BURST_SECONDS = 3.1
"""A queue of runs that is older than this takes no more of a burst (admission.lua)."""


def servers_command(**settings: Any) -> ModuleType:
    """Return the role's command for servers as a module, with other values for some of its constants."""
    spec = importlib.util.spec_from_file_location(
        "servers", ROOT / "scripts/langflow_ha/node/haproxy/servers.py"
    )
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    vars(module).update(settings)
    return module


@dataclass
class Edge:
    """A running HAProxy."""

    client: httpx.Client
    log: Path
    nodes: list[LangFlow]
    command: ModuleType
    """The operator's command for draining servers."""
    plain_port: int
    inner: str
    """The URL that the health agent probes."""

    @property
    def langflow(self) -> LangFlow:
        return self.nodes[0]

    def stats(self, backend: str, server: str = "n1") -> dict[str, str]:
        """Return a row of `show stat`."""
        return self.command.rows(self.command.ask("show stat"), server)[backend]

    def line_of(self, trace: str) -> dict[str, Any]:
        """Return the log's last line of a trace."""
        end = time.monotonic() + 10
        while time.monotonic() < end:
            for line in reversed(self.log.read_text().splitlines()):
                if trace in line:
                    found: dict[str, Any] = json.loads(line)
                    return found
            time.sleep(0.005)
        raise AssertionError(f"no line of {trace}")


@contextmanager
def edge(
    directory: Path,
    nodes: int = 1,
    names: Sequence[str] = (),
    replacements: Mapping[str, str] | None = None,
    langflow_port: int = 0,
    **changes: Any,
) -> Iterator[Edge]:
    """Run the edge in front of fake LangFlows n1, n2, ... (or `names`) on 127.0.0.1, 127.0.0.2, ...

    They listen on `langflow_port` if the test puts backend proxies between them and the edge.
    """
    port = changes.pop("haproxy_server_port", 0) or free_port()
    ports = {f"haproxy_{name}_port": free_port() for name in ("http", "https", "stats")}
    names = names or [f"n{n}" for n in range(1, nodes + 1)]
    servers = [{"name": name, "address": f"127.0.0.{n}"} for n, name in enumerate(names, 1)]
    text = configuration(
        directory,
        haproxy_servers=servers,
        haproxy_server_port=port,
        **{"haproxy_database_probe_port": port, **ports, **changes},
    )
    # HAProxy's own HTTP client is unused, and loading the system's CAs for it is most of a start.
    text = text.replace("\nglobal\n", "\nglobal\n    httpclient.ssl.verify none\n")
    for theirs, ours in (replacements or {}).items():
        assert theirs in text, theirs
        text = text.replace(theirs, ours)
    with ExitStack() as stack:
        fakes = [
            stack.enter_context(LangFlow(s["name"], (s["address"], langflow_port or port)))
            for s in servers
        ]
        log = stack.enter_context(running(directory, text))
        client = httpx.Client(
            base_url=f"https://127.0.0.1:{ports['haproxy_https_port']}",
            verify=False,
            trust_env=False,
            timeout=30,
            limits=httpx.Limits(max_connections=None),
        )
        wait(stack.enter_context(client), log)
        command = servers_command(
            SOCKET=f"{directory}/admin.sock",
            STATE_FILE=directory / "servers",
            CONFIG_FILE=directory / "haproxy.cfg",
        )
        inner = f"http://127.0.0.1:{ports['haproxy_stats_port']}"
        yield Edge(client, log, fakes, command, ports["haproxy_http_port"], inner)


def until(condition: Callable[[], object], what: str) -> None:
    """Wait generously for a condition."""
    end = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < end, f"timed out waiting until {what}"
        time.sleep(0.02)
