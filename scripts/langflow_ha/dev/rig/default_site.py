"""A site with the role's default settings: two nodes behind a balancer, object storage, pgvector and a model."""

from __future__ import annotations

import inspect
import json
import os
import subprocess
import textwrap
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from langflow_ha.controller.models.server import OPENAI_COMPATIBLE
from langflow_ha.dev import local_haproxy
from langflow_ha.dev.rig import site
from langflow_ha.dev.rig.mocks import Bucket
from langflow_ha.dev.rig.processes import LOOPBACK, free_port, listens, wait_for
from langflow_ha.dev.rig.routes import RouteLog
from langflow_ha.dev.rig.user import User

BALANCER = """
global
    maxconn 1000
listen site
    mode http
    bind {address}
    balance roundrobin
    option http-server-close
    option forwardfor
    timeout connect 1m
    timeout client 10m
    timeout server 10m
    http-response set-header x-rig-node %s
"""


class DefaultSite:
    """At `url` the nodes take turns, request by request, and the header `x-rig-node` says which one answered."""

    def __init__(self, rig: site.Rig, cleanup: ExitStack) -> None:
        port = free_port()
        self.rig, self.url = rig, f"http://{LOOPBACK}:{port}"
        self.bucket, self.model = cleanup.enter_context(Bucket()), rig.model_gate()
        self.store = rig.gates.new().open()
        """Stands in for LangFlow's component store."""
        self.routes = RouteLog(rig.directory / "routes")
        rig.plugins.append(self.routes.directory)
        model = {
            "provider": OPENAI_COMPATIBLE,
            "url": f"{self.model.url}/v1",
            "api_key": "site-key",
            "user_header": "X-User",
        }
        settings: dict[str, Any] = {
            "langflow_public_url": self.url,
            "langflow_storage": "s3",
            "langflow_s3_endpoint": self.bucket.url,
            "langflow_s3_access_key": Bucket.KEY,
            "langflow_s3_secret_key": "secret",
            "langflow_models": [model],
            "langflow_extra_environment": {"LANGFLOW_STORE_URL": self.store.url},
        }
        if not rig.kit.patched:
            settings["langflow_share_storage_keys"] = True
        # As in a deployment, the first node creates the schema alone.
        self.nodes = [rig.add_node(**settings).ready() for _ in range(2)]
        servers = (f"    server {n.name} {n.url.removeprefix('http://')}\n" for n in self.nodes)
        text = BALANCER.format(address=f"{LOOPBACK}:{port}") + "".join(servers)
        cleanup.enter_context(local_haproxy.running(rig.directory, text))
        wait_for(lambda: listens(port), "the balancer")
        self.admin = rig.admin
        self.admin.node = self
        self._provide_model(self.admin)

    def add_user(self) -> User:
        """Create a user who is no superuser, and has the site's model."""
        self._provide_model(user := self.rig.add_user())
        return user

    def client(self, program: Callable[..., Any], *arguments: Any) -> Any:
        """Call a function in LangFlow's own environment, which has the clients `openai`, `mcp` and `langflow_sdk`.

        It may be a coroutine function, and must import what it uses. Arguments and result are JSON.
        """
        source = textwrap.dedent(inspect.getsource(program))
        call = f"{program.__name__}(*json.load(sys.stdin))"
        call = f"asyncio.run({call})" if inspect.iscoroutinefunction(program) else call
        script = f"import asyncio, json, sys\n{source}\nprint('\\n' + json.dumps({call}))"
        printed = subprocess.check_output(
            [self.rig.venv / "bin/python", "-c", script],
            input=json.dumps(arguments).encode(),
            env={"PATH": os.defpath, "OPENAI_BASE_URL": f"{self.rig.gates.url}/no-model"},
            cwd=self.rig.directory,
            timeout=180,
        )
        return json.loads(printed.splitlines()[-1])

    def _provide_model(self, user: User) -> None:
        """Stock LangFlow has no models of the site, so each user gets a provider of their own."""
        if not self.rig.kit.patched:
            self.rig.add_model(user, self.model)


@contextmanager
def running(version: str, kit: str = "", without: Collection[str] = ()) -> Iterator[DefaultSite]:
    """Yield the site once it serves. The arguments are those of `site.running`."""
    with site.running(version, kit, without, pgvector=True) as rig, ExitStack() as cleanup:
        yield DefaultSite(rig, cleanup)
