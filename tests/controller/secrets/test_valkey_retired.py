"""The end of a Valkey password rotation, with a stub of its CLI that handles passwords as the server does."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path
from textwrap import dedent
from typing import Any

import pytest
import yaml

from tests.support.playbooks import run_playbook, said

pytestmark = [
    pytest.mark.playbooks,
    pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files to root"),
]
SERVER = f'''\
    #!{sys.executable} -IS
    """valkey-ask FILE -h ADDRESS -p PORT [-e] [-x] COMMAND…; Sentinel knows the new password alone."""
    import json, sys
    from pathlib import Path

    file, _, _, _, port, *command = (word for word in sys.argv[1:] if word not in ("-e", "-x"))
    state = Path(__file__).with_name("state")
    server = json.loads(state.read_text())
    if Path(file).read_text().strip() not in (server["user"] if port == "6379" else ["new"]):
        print("NOAUTH Authentication required.")
        sys.exit(1)
    match command:
        case ["ping"]:
            print("PONG")
        case ["info", _]:
            print("role:master")
        case ["config", "set", "requirepass"]:
            value = sys.stdin.read()
            if value != server["requirepass"]:
                server = {{"requirepass": value, "user": [value]}}
        case ["acl", "setuser", "default", *rules]:
            for rule in [*rules, sys.stdin.read()]:
                server["user"] = [] if rule == "resetpass" else [*server["user"], rule.removeprefix(">")]
        case _:
            print("OK")
    state.write_text(json.dumps(server))
'''


@pytest.mark.parametrize("requirepass", ["former", "new"])
def test_the_previous_password_is_removed_even_after_a_server_restart(
    tmp_path: Path, requirepass: str
) -> None:
    """After a restart, `requirepass` already has the new value from the file, and the user has both passwords."""
    state = tmp_path / "state"
    state.write_text(json.dumps({"requirepass": requirepass, "user": ["former", "new"]}))
    code, out = _retire(tmp_path)
    assert code == 0, out
    assert json.loads(state.read_text()) == {"requirepass": "new", "user": ["new"]}
    assert not (tmp_path / "langflow-ha.former-password").exists()


def _retire(directory: Path) -> tuple[int, str]:
    tool, password = directory / "valkey-ask", directory / "langflow-ha.password"
    tool.write_text(dedent(SERVER))
    tool.chmod(0o755)
    password.write_text("new\n")
    play: dict[str, Any] = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "tasks": [{"ansible.builtin.include_role": {"name": "valkey", "tasks_from": "retire"}}],
        "vars": {
            "valkey_address": "192.0.2.11",
            "valkey_password": "new",
            "valkey_former_password": "former",
        },
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    given = {"__valkey_config_dir": str(directory), "__valkey_starter": str(tool)}
    done = run_playbook(directory / "play.yml", "--extra-vars", json.dumps(given))
    return done.returncode, said(done)
