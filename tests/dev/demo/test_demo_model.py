"""Which model server the demo uses."""

from __future__ import annotations

import io
from pathlib import Path

import pytest
import yaml
from langflow_ha.controller.models import lab_servers, ollama
from langflow_ha.controller.models.server import ModelError, ModelServer
from langflow_ha.dev.demo import model
from langflow_ha.dev.demo.steps import StepError, Steps
from langflow_ha.dev.lab import inventory
from langflow_ha.dev.lab import model as lab_model
from rich.console import Console


def test_a_named_server_takes_its_key_from_the_environment_and_never_shows_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv(model.KEY, "secret")
    server = model.named("https://models.example/v1", "m")
    assert server and server.api_key == "secret"
    assert "secret" not in f"{server} {server!r}"
    assert model.named("", "") is None


@pytest.mark.parametrize(
    ("url", "name", "words"),
    [
        ("http://models.example", "", "give both"),
        ("", "m", "give both"),
        ("models.example:8000", "m", "use a URL like"),
        ("http://models.example:port", "m", "use a URL like"),
        ("http://me:secret@models.example", "m", "put the API key into"),
        ("http://localhost:11434/v1", "m", "containers can reach"),
        ("http://[::1]/v1", "m", "containers can reach"),
    ],
)
def test_an_unusable_server_is_refused(url: str, name: str, words: str) -> None:
    with pytest.raises(ModelError, match=words):
        model.named(url, name)


def test_a_named_host_is_allowed_beside_the_gateway(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lab_model, "LABS", tmp_path)
    lab = lab_model.plan("t")
    (variables := lab.inventory / "group_vars" / "all").mkdir(parents=True)
    inventory.allow_model_host(lab, "models.example")
    (file,) = variables.iterdir()
    assert file.name > "main.yml"
    allowed = yaml.safe_load(file.read_text())["langflow_ssrf_allowed_hosts"]
    assert allowed == [lab.gateway, "models.example"]


def test_without_ollama_the_demo_says_why_and_uses_the_scripted_server(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    scripted, messages = ModelServer("p", "u", "m"), []
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(ollama, "CACHE", tmp_path)
    monkeypatch.setattr(lab_servers, "start_scripted", lambda *_: scripted)
    assert model.start(lab_model.plan("t"), messages.append) is scripted
    assert "neither ollama nor micromamba" in messages[0] and "not a real model" in messages[1]


def test_programs_run_together_and_one_failure_fails_the_step(tmp_path: Path) -> None:
    """Each waits for the other's file, so one after the other they would time out."""

    def program(mine: str, other: str, code: int) -> list[str]:
        wait = f"touch {tmp_path}/{mine}; until [ -e {tmp_path}/{other} ]; do sleep 0.05; done"
        return ["timeout", "60", "sh", "-c", f"{wait}; exit {code}"]

    commands = {tmp_path / "a.log": program("a", "b", 0), tmp_path / "b.log": program("b", "a", 3)}
    with pytest.raises(StepError, match=r"exit code 3.*b\.log"):
        Steps(Console(file=io.StringIO())).run_all(commands)
