"""The webhook receiver as Alertmanager sees it: TLS, the token, a single run, and its reported result."""

from __future__ import annotations

import http.client
import json
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha.cli import app
from langflow_ha.controller.overload import receiver
from langflow_ha.controller.overload.config import Config
from langflow_ha.controller.overload.receiver import Hook
from langflow_ha.controller.overload.state import read_groups, read_spares
from typer.testing import CliRunner

TOKEN = "0123456789abcdef01234567"
FIRING = {
    "alerts": [{"status": "firing", "labels": {"alertname": "LangflowOverloaded", "scale": "out"}}]
}
RESOLVED = {"alerts": [{**FIRING["alerts"][0], "status": "resolved"}]}


class Clock:
    def __init__(self) -> None:
        self.now = 1_000_000.0

    def __call__(self) -> float:
        return self.now


class Site:
    """A receiver whose playbook records its run and then waits to be released."""

    def __init__(self, path: Path, certificate: Path, key: Path) -> None:
        self.path, self.clock = path, Clock()
        self.certificate = certificate
        script = "import os, sys, time\nplaybook = sys.argv[1]\n"
        script += "open('ran', 'a').write(playbook + '\\n')\nprint('what', playbook, 'said')\n"
        script += "while os.path.exists('hold'): time.sleep(0.01)\n"
        script += "sys.exit(os.path.exists('fail-' + playbook))\n"
        (path / "play.py").write_text(f"import os; os.chdir({str(path)!r})\n{script}")
        self.config = Config(
            listen_address="127.0.0.1",
            port=0,
            certificate=str(certificate),
            key=str(key),
            token=TOKEN,
            cooldown_minutes=60,
            spares=("n4", "n5"),
            groups=("cluster", "langflow"),
            inventory_file=str(path / "overload.yml"),
            preflight=(sys.executable, str(path / "play.py"), "preflight.yml"),
            command=(sys.executable, str(path / "play.py"), "site.yml"),
            state_directory=str(path),
        )
        self.start()

    def start(self) -> None:
        self.hook = Hook(self.config, self.clock)
        self.server = receiver.serve(self.config, self.hook)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self) -> None:
        (self.path / "hold").unlink(missing_ok=True)
        self.settle()
        self.server.shutdown()
        self.server.server_close()

    def settle(self) -> None:
        if self.hook.running:
            self.hook.running.join()
        self.hook.journal.flush(5)

    def post(self, body: object, token: str | None = TOKEN, path: str = "/overload") -> int:
        context = ssl.create_default_context(cafile=str(self.certificate))
        port = self.server.server_address[1]
        link = http.client.HTTPSConnection("127.0.0.1", port, timeout=10, context=context)
        headers = {} if token is None else {"Authorization": f"Bearer {token}"}
        link.request("POST", path, body if isinstance(body, bytes) else json.dumps(body), headers)
        answer = link.getresponse()
        answer.read()
        link.close()
        return answer.status

    @property
    def runs(self) -> int:
        file = self.path / "ran"
        return file.read_text().split().count("site.yml") if file.exists() else 0

    def journal(self) -> list[dict[str, Any]]:
        self.settle()
        return [json.loads(line) for line in (self.path / "events.jsonl").read_text().splitlines()]

    def touch(self, name: str) -> None:
        (self.path / name).touch()


@pytest.fixture(scope="session")
def pair(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, Path]:
    made = tmp_path_factory.mktemp("tls")
    crt, key = made / "crt", made / "key"
    made_for = ["-days", "2", "-subj", "/CN=x", "-addext", "subjectAltName=IP:127.0.0.1"]
    curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    files = ["-keyout", str(key), "-out", str(crt)]
    command = ["openssl", "req", "-x509", *curve, *files, *made_for]
    subprocess.run(command, check=True, capture_output=True)
    return crt, key


@pytest.fixture
def site(tmp_path: Path, pair: tuple[Path, Path]) -> Iterator[Site]:
    made = Site(tmp_path, *pair)
    yield made
    made.stop()


def test_an_overload_adds_one_spare_once(site: Site) -> None:
    site.touch("hold")
    assert site.post(FIRING) == 202
    assert [site.post(FIRING) for _ in range(3)] == [200] * 3, (
        "no run may start while a spare is being added"
    )
    (site.path / "hold").unlink()
    site.settle()
    assert site.post(FIRING) == 200, "no run may start during the cooldown"
    assert site.runs == 1
    groups = yaml.safe_load((site.path / "overload.yml").read_text())["all"]["children"]
    assert groups == {g: {"hosts": {"n4": {}}} for g in ("cluster", "langflow")}
    assert [e["event"] for e in site.journal() if "run" in e["event"]] == ["overload_run_done"]


def test_concurrent_notifications_start_one_run(site: Site) -> None:
    site.touch("hold")
    results: list[int] = []
    threads = [threading.Thread(target=lambda: results.append(site.post(FIRING))) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert sorted(results) == [200] * 7 + [202]


def test_each_cooldown_allows_one_more_spare_until_none_is_left(site: Site) -> None:
    for spares in (("n4",), ("n4", "n5"), ("n4", "n5")):
        site.post(FIRING)
        site.settle()
        assert read_spares(site.path / "overload.yml") == spares
        site.clock.now += 3600
    assert site.runs == 2, "no run may start once all spares are in use"


def test_a_resolved_alert_adds_no_spare(site: Site) -> None:
    assert site.post(RESOLVED) == 200
    assert site.runs == 0 and not (site.path / "overload.yml").exists()


@pytest.mark.parametrize("token", [None, "", "x" * 24, TOKEN + "x", TOKEN[:-1], "ä"])
def test_a_missing_or_wrong_token_gets_403_and_is_not_logged(site: Site, token: str | None) -> None:
    encoded = token.encode("utf-8").decode("latin-1") if token else token
    assert site.post(FIRING, encoded) == 403
    assert site.runs == 0
    results = site.journal()
    assert [event["event"] for event in results] == ["overload_refused"]
    assert TOKEN not in json.dumps(results) and (not token or token not in json.dumps(results))


@pytest.mark.parametrize("body", [b"", b"{", b"\xff\xfe", b"[]"])
def test_a_malformed_body_gets_400_and_starts_no_run(site: Site, body: bytes) -> None:
    assert site.post(body) == 400
    assert site.runs == 0


def test_an_unknown_path_gets_404(site: Site) -> None:
    assert site.post(FIRING, path="/") == 404


def test_a_failed_playbook_pages_and_returns_500_until_retried(site: Site) -> None:
    site.touch("fail-site.yml")
    assert site.post(FIRING) == 202
    site.settle()
    assert site.post(FIRING) == 500, "the webhook must fail, so that an alert pages"
    (page, *_) = [e for e in site.journal() if e["event"] == "overload_run_failed"]
    assert page["level"] == "page" and "exit code 1" in page["detail"]
    assert (site.path / "run.log").read_text() == ("what preflight.yml said\nwhat site.yml said\n")
    (site.path / "fail-site.yml").unlink()
    site.clock.now += 3600
    assert site.post(FIRING) == 202
    site.settle()
    assert site.runs == 2 and read_spares(site.path / "overload.yml") == ("n4",)
    assert site.post(FIRING) == 200


def test_a_failed_preflight_keeps_the_spare_out_of_the_inventory(site: Site) -> None:
    """An overload often means that a node is dead, and an empty member that does not answer would be a second failure."""
    site.touch("fail-preflight.yml")
    assert site.post(FIRING) == 202
    site.settle()
    assert site.runs == 0 and not (site.path / "overload.yml").exists()
    assert read_spares(site.path / "trial.yml") == ("n4",), (
        "preflight must have checked the inventory with the spare"
    )
    assert site.post(FIRING) == 500
    (page, *_) = [e for e in site.journal() if e["event"] == "overload_run_failed"]
    assert page["level"] == "page" and "preflight failed" in page["detail"]
    (site.path / "fail-preflight.yml").unlink()
    site.clock.now += 3600
    assert site.post(FIRING) == 202
    site.settle()
    assert site.runs == 1 and read_spares(site.path / "overload.yml") == ("n5",), (
        "the next spare must be tried, because the first may be dead"
    )


def test_a_missing_command_is_logged_as_a_failed_run(site: Site) -> None:
    site.hook._config = replace(site.config, command=("/nonexistent",))
    site.post(FIRING)
    assert [e["level"] for e in site.journal() if e["event"] == "overload_run_failed"] == ["page"]


def test_a_restart_keeps_the_cooldown_and_fails_an_interrupted_run(site: Site) -> None:
    site.post(FIRING)
    site.settle()
    assert Hook(site.config, site.clock).take(FIRING).status == 200
    run = json.loads((site.path / "run.json").read_text())
    (site.path / "run.json").write_text(json.dumps({**run, "outcome": "running"}))
    assert Hook(site.config, site.clock).take(FIRING).status == 500


@pytest.mark.parametrize("text", ["cluster:\n  hosts: n4\n", "[]", '{"all": {"children": []}}'])
def test_a_malformed_inventory_file_gets_500_and_starts_no_run(site: Site, text: str) -> None:
    (site.path / "overload.yml").write_text(text)
    assert site.post(FIRING) == 500
    assert site.runs == 0


def test_an_idle_connection_does_not_block_other_clients(site: Site) -> None:
    with socket.create_connection(("127.0.0.1", site.server.server_address[1])):
        begun = time.monotonic()
        assert site.post(RESOLVED) == 200
        assert time.monotonic() - begun < 8


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({}, ""),
        ({"token": "secretsecret"}, "token"),
        ({"cooldown_minutes": 0}, "cooldown_minutes"),
        ({"spares": []}, "spares"),
        ({"surplus": 1}, "surplus"),
    ],
)
def test_check_rejects_invalid_settings_without_showing_the_token(
    site: Site, tmp_path: Path, change: dict[str, Any], words: str
) -> None:
    raw = {name: getattr(site.config, name) for name in Config.__dataclass_fields__}
    file = tmp_path / "overload.json"
    file.write_text(json.dumps(raw | change))
    done = CliRunner().invoke(app, ["overload", "check", "--config", str(file)])
    assert done.exit_code == (2 if change else 0)
    assert words in done.output and "secretsecret" not in done.output


def test_each_spare_joins_one_pool_and_stays_there(site: Site) -> None:
    site.stop()
    site.config = replace(site.config, pools=("editor", "runner"))
    site.start()

    def overload(pool: str) -> None:
        labels = {"alertname": "LangflowPoolOverloaded", "scale": "out", "pool": pool}
        assert site.post({"alerts": [{"status": "firing", "labels": labels}]}) == 202
        site.settle()
        site.clock.now += 3601

    site.touch("fail-site.yml")
    overload("runner")
    assert read_groups(site.path / "trial.yml")["langflow_runner"] == ("n4",)
    (site.path / "fail-site.yml").unlink()
    overload("editor")  # This finishes n4.
    overload("editor")
    assert read_groups(site.path / "overload.yml") == {
        "cluster": ("n4", "n5"),
        "langflow": ("n4", "n5"),
        "langflow_runner": ("n4",),
        "langflow_editor": ("n5",),
    }
