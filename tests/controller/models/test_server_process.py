"""Starting and stopping a lab's servers, and downloading the model."""

from __future__ import annotations

import hashlib
import os
import socket
import sys
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from langflow_ha.controller.models import lab_servers, ollama, process
from langflow_ha.controller.models.server import ModelError
from langflow_ha.dev.lab import model


@pytest.fixture
def lab(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[model.Lab]:
    """A lab whose gateway is 127.0.0.1."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        monkeypatch.setattr(lab_servers, "SCRIPTED_PORT", free.getsockname()[1])
    monkeypatch.setattr(model, "LABS", tmp_path)
    made = model.plan("t", subnet="127.0.0.0/24")
    yield made
    lab_servers.stop(made.directory)


def test_the_server_starts_once_and_stops(lab: model.Lab) -> None:
    pid_file = lab.directory / "models" / "scripted.pid"
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    pid = process.running(pid_file)
    assert lab_servers.start_scripted(lab.directory, lab.gateway) == server
    assert process.running(pid_file) == pid != 0
    assert server.chat_model in httpx.get(f"{server.url}/models", trust_env=False).text
    lab_servers.stop(lab.directory)
    with pytest.raises(httpx.ConnectError):
        httpx.get(f"{server.url}/models", trust_env=False)


def test_a_reused_pid_is_not_the_server(tmp_path: Path) -> None:
    (tmp_path / "x.pid").write_text(f"{os.getpid()} earlier-boot 1")
    assert process.running(tmp_path / "x.pid") == 0


def test_a_server_that_exits_is_reported_with_its_last_line(lab: model.Lab) -> None:
    argv = [sys.executable, "-c", "raise SystemExit('no such address')"]
    with pytest.raises(ModelError, match="no such address"):
        process.start(
            lab.directory / "x.pid", argv, f"http://127.0.0.1:{lab_servers.SCRIPTED_PORT}", {}
        )


def test_a_download_is_checked_and_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    served = [b"other", b"weights"]

    def hub(request: httpx.Request) -> httpx.Response:
        assert request.url.host == "mirror.example"
        return httpx.Response(200, content=served.pop(0))

    def stream(method: str, url: str, **_: object) -> object:
        return httpx.Client(transport=httpx.MockTransport(hub)).stream(method, url)

    monkeypatch.setenv("HF_ENDPOINT", "https://mirror.example/")
    monkeypatch.setattr(httpx, "stream", stream)
    monkeypatch.setattr(ollama, "CACHE", tmp_path)
    monkeypatch.setattr(ollama, "SHA256", {"file": hashlib.sha256(b"weights").hexdigest()})
    monkeypatch.setattr(ollama.shutil, "which", lambda name: f"/bin/{name}")
    with pytest.raises(ModelError, match="SHA-256"):
        ollama.fetch()
    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []
    assert ollama.fetch() == ollama.fetch() == "/bin/ollama"
    assert (tmp_path / "weights" / "file").read_bytes() == b"weights"
