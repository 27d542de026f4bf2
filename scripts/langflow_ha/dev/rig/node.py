"""One node of the rig: LangFlow and langflow-ha-runs, started as their units start them."""

from __future__ import annotations

import json
import os
import shutil
import signal
import sys
import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

import httpx
import yaml

from langflow_ha import ROOT
from langflow_ha.dev.rig.kit import Kit, environment, rendered
from langflow_ha.dev.rig.processes import LOOPBACK, Process, free_port, wait_for

START_SECONDS = 300


class Node:
    """`settings` are variables of the role langflow. `log` has the output of both programs."""

    def __init__(self, home: Path, venv: Path, kit: Kit, settings: Mapping[str, object]) -> None:
        self.name, self.home, self.venv, self.kit = home.name, home, venv, kit
        self.log, self.runtime = home / "log", home / "run"
        port, metrics, self._daemon_port = free_port(), free_port(), free_port()
        self.url, self.metrics_url = f"http://{LOOPBACK}:{port}", f"http://{LOOPBACK}:{metrics}"
        self.daemon_url = f"http://{LOOPBACK}:{self._daemon_port}"
        own = {
            "langflow_port": port,
            "langflow_metrics_port": metrics,
            "__langflow_home": str(home),
            "__langflow_provided_file": str(home / "provided"),
        }
        self.environment = environment(kit.root, **own, **settings, inventory_hostname=self.name)
        self.environment |= {"PYTHONPATH": str(kit.startup), "PATH": os.defpath}
        for name in ("config", "cache", "outbox", "tmp"):
            (home / name).mkdir(parents=True)
        self._invocation, self._settings = home / "invocation", dict(settings)
        self.provide()
        self.langflow: Process | None = None
        self.daemon: Process | None = None

    def provide(self, **changes: object) -> None:
        """Replace the models and shared variables as the role does, with `changes` to the node's first settings."""
        staged = self.home / "provided.new"
        staged.write_text(rendered("provided.j2", ROOT, **self._settings | changes))
        staged.replace(self.home / "provided")

    def start(self) -> Node:
        """Start LangFlow. `ready` waits for it."""
        invocation = uuid.uuid4().hex
        shutil.rmtree(self.runtime, ignore_errors=True)
        self.runtime.mkdir()
        self._invocation.unlink(missing_ok=True)
        self._invocation.symlink_to(invocation)
        unit = {
            "PGAPPNAME": f"langflow/{invocation}/{self.name}",
            "RUNTIME_DIRECTORY": str(self.runtime),
        }
        argv: list[Path | str] = [self.venv / "bin/langflow", "run"]
        self.langflow = Process(argv, self.log, env=self.environment | unit, cwd=self.home)
        return self

    def ready(self) -> Node:
        def answers() -> bool:
            if not (self.langflow and self.langflow.running):
                raise RuntimeError(f"{self.name} has exited:\n{self.log.read_text()[-6000:]}")
            with suppress(httpx.HTTPError):
                return httpx.get(f"{self.url}/health_check", trust_env=False).is_success
            return False

        wait_for(answers, f"LangFlow on {self.name}", START_SECONDS)
        return self

    def start_daemon(self, database_url: str) -> None:
        """No health agent answers, so the daemon judges only this node's runs before its fallback."""
        role = yaml.safe_load((ROOT / "roles/background_runs/defaults/main.yml").read_text())
        secrets, config = self.secrets, self.home / "runs.json"
        secrets.write_text(
            json.dumps({"database": f"{database_url}?application_name=langflow-ha-runs"})
        )
        settings = {
            "node": self.name,
            "listen_addresses": [LOOPBACK],
            "http_port": self._daemon_port,
            "members": [{"name": self.name, "address": LOOPBACK}],
            "agent_port": free_port(),
            "langflows": [{"name": self.name, "addresses": [LOOPBACK], "ports": [free_port()]}],
            "tenant": "",
            "fallback": 360,
            "repeatable_flows": [],
            "lease": float(self.environment["LANGFLOW_BACKGROUND_LEASE_TTL_S"]),
            "invocation": str(self._invocation),
            "secrets": str(secrets),
            "limits": role["background_runs_limits"],
            "journal": str(self.home / "events.jsonl"),
            "journal_bytes": role["background_runs_journal_bytes"],
        }
        config.write_text(json.dumps(settings))
        program = "from langflow_ha.node.background_runs.cli import main; raise SystemExit(main())"
        argv = [sys.executable, "-c", program, "--config", str(config)]
        orders = self.home / "daemon"
        orders.mkdir(exist_ok=True)
        env = {"PYTHONPATH": str(self.kit.root / "scripts"), "RUNTIME_DIRECTORY": str(orders)}
        self.daemon = Process(argv, self.log, env=env)

    @property
    def secrets(self) -> Path:
        return self.home / "runs.secrets"

    def workers(self) -> list[int]:
        """Return the PIDs of the live workers that list their runs."""
        pids = (int(file.stem.removeprefix("runs-")) for file in self.runtime.glob("runs-*.json"))
        return sorted(pid for pid in pids if Path(f"/proc/{pid}").exists())

    def executing(self) -> dict[str, int]:
        """Return the PID of each job that a live worker lists."""
        found: dict[str, int] = {}
        for pid in self.workers():
            with suppress(FileNotFoundError):
                report = json.loads((self.runtime / f"runs-{pid}.json").read_text())
                found |= {run["job"]: pid for run in report["runs"]}
        return found

    def kill_worker_of(self, job: str) -> None:
        os.kill(wait_for(lambda: self.executing().get(job), f"the start of {job}"), signal.SIGKILL)

    def stop(self) -> None:
        """Stop LangFlow as `systemctl stop` does."""
        if self.langflow:
            self.langflow.stop()
        self._invocation.unlink(missing_ok=True)

    def kill(self) -> None:
        """Kill all of LangFlow's processes."""
        if self.langflow:
            self.langflow.kill()
        self._invocation.unlink(missing_ok=True)

    @contextmanager
    def frozen(self) -> Iterator[None]:
        """Suspend all of LangFlow's processes."""
        if not self.langflow:
            raise RuntimeError(f"{self.name} was not started")
        self.langflow.signal_all(signal.SIGSTOP)
        try:
            yield
        finally:
            self.langflow.signal_all(signal.SIGCONT)

    def remove(self) -> None:
        self.kill()
        if self.daemon:
            self.daemon.kill()
