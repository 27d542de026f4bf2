"""A whole rig: the backends, any number of nodes, and their users."""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from functools import cached_property
from pathlib import Path
from typing import Any

import httpx

from langflow_ha.controller.bundle.langflow import VERSION
from langflow_ha.controller.models import scripted
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE, VARIABLES
from langflow_ha.dev.rig import release
from langflow_ha.dev.rig.backends import PASSWORD, Database, Valkey, installation
from langflow_ha.dev.rig.flows import Canvas
from langflow_ha.dev.rig.gates import ADDRESS, Gate, Gates
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.dev.rig.mocks import Proxy
from langflow_ha.dev.rig.node import Node
from langflow_ha.dev.rig.processes import LOOPBACK, Process, free_port, listens, wait_for
from langflow_ha.dev.rig.user import UNFINISHED, User


class Rig:
    """`kit` is what nodes run by default. Files are stored in a directory that all nodes share."""

    def __init__(
        self, directory: Path, version: str, kit: Kit, cleanup: ExitStack, *, pgvector: bool = False
    ) -> None:
        self.directory, self.version, self.kit, self._cleanup = directory, version, kit, cleanup
        self.venv = release.install(version)
        programs = cleanup.enter_context(installation(pgvector=pgvector))
        self.database = Database(programs, directory / "database.log")
        cleanup.callback(self.database.stop)
        if pgvector:
            self.database.add_vector_database()
        self.valkey = Valkey(directory / "valkey.log")
        cleanup.callback(self.valkey.process.kill)
        self.gates = cleanup.enter_context(Gates())
        cleanup.callback(self.gates.shutdown)
        cleanup.callback(self.gates.open_all)
        self.proxy = cleanup.enter_context(Proxy())
        self.nodes: list[Node] = []
        self.plugins: list[Path] = []
        """Directories that later nodes get in PYTHONPATH."""

    def add_node(self, kit: Kit | None = None, **settings: object) -> Node:
        """Start a node, without waiting for it. `settings` are variables of the role langflow."""
        site = {
            "langflow_address": LOOPBACK,
            "langflow_public_url": "https://rig.invalid",
            "langflow_database_port": self.database.port,
            "langflow_database_sslmode": "disable",
            "langflow_valkey_port": self.valkey.port,
            "langflow_valkey_password": PASSWORD,
            "langflow_superuser_password": PASSWORD,
            "langflow_secret_key": "A" * 43 + "=",
            "langflow_storage": "nfs",
            "langflow_shared_directory": str(self.directory / "files"),
            "langflow_ssrf_allowed_hosts": [ADDRESS],
            "langflow_provider_credential_allowed_hosts": [ADDRESS],
            "langflow_logins_per_minute": 10_000,
        }
        home = self.directory / f"n{len(self.nodes) + 1}"
        node = Node(home, self.venv, kit or self.kit, site | settings)
        if "langflow_public_url" not in settings:
            node.environment["LANGFLOW_MCP_BASE_URL"] = node.url
        # A model client without an address of its own must not reach its provider.
        node.environment["OPENAI_BASE_URL"] = f"{self.gates.url}/no-model"
        # Nor may LangFlow without its patches reach the internet. The rig itself uses no HTTPS.
        node.environment.setdefault("https_proxy", self.proxy.url)
        node.environment["PYTHONPATH"] += "".join(f":{path}" for path in self.plugins)
        self.nodes.append(node)
        self._cleanup.callback(node.remove)
        if node.kit.patched:
            node.start_daemon(self.database.url)
        return node.start()

    @cached_property
    def admin(self) -> User:
        return User(self.nodes[0], "admin", PASSWORD)

    def add_user(self) -> User:
        """Create a user who is no superuser."""
        login = {"username": f"user-{uuid.uuid4().hex[:8]}", "password": PASSWORD}
        id_ = self.admin.call("POST", "/api/v1/users/", json=login)["id"]
        self.admin.call("PATCH", f"/api/v1/users/{id_}", json={"is_active": True})
        return User(self.admin.node, login["username"], PASSWORD)

    def model_gate(self, gates: Gates | None = None) -> Gate:
        """Return an open gate in front of the scripted model, which starts with the first request."""
        gate = (gates or self.gates).new().open()

        def answer(path: str, request: Any) -> tuple[str, str]:
            method, url = "POST" if request else "GET", f"{self._model_url}/{path}"
            found = httpx.request(method, url, json=request, timeout=None, trust_env=False)  # noqa: S113
            return found.headers["content-type"], found.text

        gate.answer = answer
        return gate

    def add_model(self, user: User, gate: Gate | None = None) -> Gate:
        """Set up the scripted model as a user's provider, by default behind a new, open gate."""
        gate = gate or self.model_gate()
        names = VARIABLES[OPENAI_COMPATIBLE]
        for name, value, kind in zip(
            names, (f"{gate.url}/v1", "key"), ("Generic", "Credential"), strict=True
        ):
            variable = {"name": name, "value": value, "type": kind, "default_fields": []}
            user.call("POST", "/api/v1/variables/", json=variable)
        gate.requests.clear()
        return gate

    @cached_property
    def _model_url(self) -> str:
        port = free_port()
        argv = [sys.executable, "-m", scripted.__name__, LOOPBACK, str(port)]
        self._cleanup.callback(Process(argv, self.directory / "model.log").kill)
        wait_for(lambda: listens(port), "the model server")
        return f"http://{LOOPBACK}:{port}"

    def canvas(self) -> Canvas:
        return Canvas(self.admin.components)

    def statuses(self, flow: str) -> list[str]:
        """Return the status of each job of a flow, oldest first. No route shows those of webhooks."""
        query = "SELECT status FROM job WHERE flow_id = %s ORDER BY created_timestamp"
        return [status for (status,) in self.database.sql(query, flow)]

    def outcomes(self, flow: str, seconds: float = 90) -> list[str]:
        """Wait until a flow has jobs and all of them have ended."""

        def ended() -> list[str] | None:
            found = self.statuses(flow)
            return None if set(found).intersection(UNFINISHED) else found

        return wait_for(ended, f"the end of the runs of {flow}", seconds)

    def runs(self, *arguments: str, via: Node | None = None) -> Any:
        """Run the node's side of `langflow-ha runs`."""
        node = via or self.nodes[0]
        module = "langflow_ha.node.background_runs.lost"
        argv = [sys.executable, "-m", module, str(node.secrets), *arguments]
        code = {"PYTHONPATH": str(node.kit.root / "scripts")}
        return json.loads(subprocess.check_output(argv, env=code))


@contextmanager
def running(
    version: str = VERSION,
    commit: str = "",
    without: Collection[str] = (),
    *,
    pgvector: bool = False,
) -> Iterator[Rig]:
    """Yield a rig without nodes. They run the checkout `without` some patches, or the kit of a released `commit`, or "stock"."""
    with ExitStack() as cleanup:
        directory = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="rig-")))
        kit = Kit.chosen(directory / "kit", commit, without)
        yield Rig(directory, version, kit, cleanup, pgvector=pgvector)
