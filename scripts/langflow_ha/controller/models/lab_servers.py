"""A lab's model servers: processes on this machine that listen on the lab's gateway address only."""

from __future__ import annotations

import sys
from pathlib import Path

from langflow_ha.controller.models import ollama, process, script
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE, ModelServer

SCRIPTED_PORT = 11480
OLLAMA_PORT = 11481
"""Not Ollama's usual port, which an installed service may have bound on all addresses."""


def start_scripted(directory: Path, gateway: str, provider: str = OPENAI_COMPATIBLE) -> ModelServer:
    """Start the scripted server unless it runs; raises ModelError."""
    url = f"http://{gateway}:{SCRIPTED_PORT}/v1"
    argv = [
        sys.executable,
        "-m",
        "langflow_ha.controller.models.scripted",
        gateway,
        str(SCRIPTED_PORT),
    ]
    process.start(directory / "models" / "scripted.pid", argv, f"{url}/models", {})
    return ModelServer(provider, url, script.CHAT_MODEL, script.EMBEDDING_MODEL)


def start_ollama(directory: Path, gateway: str) -> ModelServer:
    """Start Ollama unless it runs; raises ModelError."""
    return ollama.start(directory / "models" / "ollama.pid", gateway, OLLAMA_PORT)


def stop(directory: Path) -> None:
    """Stop the model servers of the lab in this directory."""
    for pid_file in (directory / "models").glob("*.pid"):
        process.stop(pid_file)
