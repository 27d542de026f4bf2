"""Validate flows in a child process of one release, so that a crash or a hang costs only one verdict."""

import gc
import json
import os
import signal
import subprocess
import tempfile
from contextlib import ExitStack, suppress
from pathlib import Path

from langflow_ha.node.flow_report.model import ReportError, Verdict
from langflow_ha.node.lib import launch

TIMEOUT_SECONDS = 900
"""For the start and for each flow. Imports are slow at a low priority on a busy node."""
MAX_REASON = 600


def serve() -> None:
    """Answer each line of standard input with a verdict."""
    requests, answers = os.fdopen(os.dup(0)), os.fdopen(os.dup(1), "w", buffering=1)
    # Libraries must not read or write the pipes.
    null = os.open(os.devnull, os.O_RDWR)
    os.dup2(null, 0)
    os.dup2(null, 1)
    signal.alarm(TIMEOUT_SECONDS)
    gc.disable()
    from langflow_ha.inside.core import hook

    hook.install(hook.fitting_patches())
    from langflow_ha.node.flow_report import validate

    validate.load_components()
    gc.freeze()
    gc.enable()
    # LangFlow logs every refusal.
    os.dup2(null, 2)
    print("ready", file=answers)
    for line in requests:
        signal.alarm(TIMEOUT_SECONDS)
        try:
            status, reason = validate.evaluate(*json.loads(line))
        except Exception as error:
            status, reason = "unchecked", f"{type(error).__name__}: {error}"
        print(json.dumps([status, reason[:MAX_REASON]]), file=answers)


class Worker:
    """Starts the child on demand, and again after a crash."""

    def __init__(self, python: str) -> None:
        self._python = python
        self._child: subprocess.Popen[bytes] | None = None
        self._cleanup = ExitStack()

    def _start(self) -> subprocess.Popen[bytes]:
        home = self._cleanup.enter_context(tempfile.TemporaryDirectory())
        log = Path(home, "log")
        # A release that does not serve yet must touch neither the site's database nor its directories.
        scratch = dict.fromkeys(("HOME", "LANGFLOW_CONFIG_DIR", "LANGFLOW_CACHE_DIR"), home) | {
            "LANGFLOW_DATABASE_URL": f"sqlite:///{home}/unused.db",
            "LANGFLOW_PROMETHEUS_ENABLED": "false",
            "LANGFLOW_LOG_LEVEL": "error",
        }
        child = subprocess.Popen(
            launch.command("flow-report-worker", python=self._python),
            env=os.environ | scratch,
            cwd=home,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._cleanup.enter_context(log.open("w")),
        )
        self._cleanup.enter_context(child)
        self._cleanup.callback(child.kill)
        assert child.stdout  # noqa: S101
        if not child.stdout.readline():
            ended = f"{self._python} cannot load LangFlow (exit code {child.wait()})"
            raise ReportError(f"{ended}: {log.read_text(errors='replace')[-2000:]}")
        return child

    def evaluate(self, graph: str, superuser: bool) -> Verdict:
        child = self._child = self._child or self._start()
        assert child.stdin and child.stdout  # noqa: S101
        with suppress(BrokenPipeError):
            child.stdin.write(f"{json.dumps([graph, superuser])}\n".encode())
            child.stdin.flush()
        if answer := child.stdout.readline():
            return Verdict(*json.loads(answer))
        self.close()
        return Verdict("unchecked", "its validation crashed or timed out")

    def close(self) -> None:
        self._child = None
        with suppress(BrokenPipeError):
            self._cleanup.close()


if __name__ == "__main__":
    serve()
