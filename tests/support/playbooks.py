"""Runs `ansible-playbook` as an operator does, with the project's roles and with output that tests can parse."""

from __future__ import annotations

import functools
import json
import os
import select
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from langflow_ha import ROOT

PROGRAM = Path(__file__).with_name("ansible_playbook.py")
SETTINGS = {
    "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
    "ANSIBLE_ROLES_PATH": str(ROOT / "roles"),
    "ANSIBLE_NOCOLOR": "1",
    # Tests also check which tasks ran without a change, and that no task shows a secret.
    "ANSIBLE_STDOUT_CALLBACK": "default",
    "ANSIBLE_PIPELINING": "1",
    # ansible_playbook.py runs local modules faster than Mitogen starts. The scenarios use Mitogen.
    "ANSIBLE_STRATEGY": "linear",
}


def run_playbook(
    *arguments: str | Path, timeout: float = 600, path: Path | None = None, **environment: str
) -> subprocess.CompletedProcess[str]:
    """Run `ansible-playbook` with these arguments, and do not check its exit code.

    `timeout` is in seconds and only guards against a hang, because the machine may be busy. `path`
    is put first on PATH. `environment` adds to or overrides the variables set here.
    """
    search = os.environ["PATH"]
    command = [str(argument) for argument in arguments]
    with tempfile.TemporaryDirectory() as directory:
        out, error = Path(directory, "out"), Path(directory, "error")
        request = {
            "arguments": command,
            "environment": {
                **os.environ,
                "PATH": f"{path}:{search}" if path else search,
                **SETTINGS,
                **environment,
            },
            "out": str(out),
            "error": str(error),
        }
        server = _server()
        assert server.stdin and server.stdout
        server.stdin.write(f"{json.dumps(request)}\n")
        server.stdin.flush()
        if not select.select([server.stdout], [], [], timeout)[0]:
            os.killpg(server.pid, signal.SIGKILL)
            _server.cache_clear()
            raise subprocess.TimeoutExpired(command, timeout, out.read_bytes(), error.read_bytes())
        code = int(server.stdout.readline())
        return subprocess.CompletedProcess(command, code, out.read_text(), error.read_text())


@functools.cache
def _server() -> subprocess.Popen[str]:
    """Start the process that runs the playbooks. It exits when the tests close its input."""
    return subprocess.Popen(
        [sys.executable, PROGRAM],
        cwd=ROOT,
        env={**os.environ, **SETTINGS},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )


def said(done: subprocess.CompletedProcess[str]) -> str:
    """Return all output on one line, because Ansible wraps long messages."""
    return " ".join((done.stdout + done.stderr).split())
