"""The tasks for LangFlow's Valkey user, against a real server on loopback."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.support.playbooks import run_playbook, said
from tests.support.real_haproxy import free_port, until
from tests.support.sandbox import ENVIRONMENT, LIBRARIES, VALKEY

pytestmark = [
    pytest.mark.playbooks,
    pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files to root"),
]


class Member:
    def __init__(self, directory: Path) -> None:
        self.directory, self.port = directory, str(free_port())
        self.file = directory / "runtime.conf"
        self.file.write_text("\n")

    @contextmanager
    def running(self) -> Iterator[None]:
        command = [f"{VALKEY}-server", str(self.file), "--port", self.port, "--bind", "127.0.0.1"]
        with subprocess.Popen(command, env=ENVIRONMENT, cwd=self.directory) as server:
            try:
                until(lambda: "PONG" in self.cli("ping"), "the server answers")
                yield
            finally:
                server.kill()

    def cli(self, *lines: str) -> str:
        command = [f"{VALKEY}-cli", "-p", self.port]
        text = "\n".join(lines)
        return subprocess.run(
            command, input=text, env=ENVIRONMENT, capture_output=True, text=True, check=False
        ).stdout

    def accepted(self) -> list[str]:
        return [word for word in ("old", "new") if self.cli(f"auth langflow {word}") == "OK\n"]

    def apply(self, entry: str, *options: str, **variables: Any) -> bool:
        """Run an entry point of the role; return whether it changed anything."""
        task = {"ansible.builtin.include_role": {"name": "valkey", "tasks_from": entry}}
        play = {"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": [task]}
        (self.directory / "play.yml").write_text(json.dumps([play]))
        given = variables | {
            "__valkey_config_dir": str(self.directory),
            "__valkey_user": "root",
            "__valkey_local": f"env LD_LIBRARY_PATH={LIBRARIES} {VALKEY}-cli -p {self.port}",
        }
        done = run_playbook(self.directory / "play.yml", "-e", json.dumps(given), *options)
        assert done.returncode == 0, said(done)
        return "changed=0" not in said(done)


def test_valkey_user_may_run_queue_commands_but_no_admin_commands(tmp_path: Path) -> None:
    member, login = Member(tmp_path), "auth langflow new"
    with member.running():
        member.apply("client", valkey_client_password="new")
        needed = ["select 1", "xadd langflow:queue:1 * a b", "xread streams langflow:queue:1 0"]
        needed += ["set a b ex 5", "del a", "publish langflow:cancel:1 1", "client setname x"]
        needed += ["script load \"return redis.call('incr', 'LIMITS')\"", 'eval "return 1" 0']
        answer = member.cli(login, *needed, "acl whoami")
        assert "NOPERM" not in answer and "ERR" not in answer and answer.endswith("langflow\n")
        for command in (
            *("config get requirepass", "acl list", "replicaof no one", "flushall", "save"),
            *("client pause 1", "script flush", "keys *", "publish __sentinel__:hello x"),
        ):
            assert "NOPERM" in member.cli(login, command), command


def test_the_user_is_rotated_survives_restarts_and_is_removed(tmp_path: Path) -> None:
    member = Member(tmp_path)
    both = {"valkey_client_password": "new", "valkey_client_former_password": "old"}
    with member.running():
        assert member.apply("client", "--check", valkey_client_password="old")
        assert member.accepted() == []
        assert member.apply("client", **both)
    with member.running():
        assert member.accepted() == ["old", "new"]
        assert not member.apply("client", **both)
        assert member.apply("retire", **both)
    with member.running():
        assert member.accepted() == ["new"]
    # What valkey-repair writes in place of a torn file.
    member.file.write_text((tmp_path / "langflow-ha.users").read_text())
    with member.running():
        assert member.accepted() == ["new"]
        assert member.apply("remove_client")
    with member.running():
        assert member.accepted() == []
        assert not member.apply("remove_client")
