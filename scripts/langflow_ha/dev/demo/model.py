"""Chooses the demo's model server: the user's own, else Ollama, else the scripted one."""

from __future__ import annotations

import contextlib
import ipaddress
import os
import threading
from collections.abc import Callable
from urllib.parse import urlsplit

from langflow_ha.controller.models import lab_servers, ollama
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE, VLLM, ModelError, ModelServer
from langflow_ha.dev.lab.model import Lab

URL, MODEL, KEY = "DEMO_MODEL_URL", "DEMO_MODEL", "DEMO_MODEL_KEY"


def named(url: str, model: str) -> ModelServer | None:
    """Return the server that the user named, if any; raises ModelError for unusable values."""
    if not url and not model:
        return None
    if not url or not model:
        raise ModelError(
            f"--model-url ({URL}) is {url!r} and --model ({MODEL}) is {model!r}; give both or neither"
        )
    try:
        parts = urlsplit(url)
        host = parts.hostname if parts.scheme in ("http", "https") and parts.port != 0 else None
    except ValueError:
        host = None
    if not host:
        raise ModelError(f"--model-url ({URL}) is {url!r}; use a URL like http://192.0.2.7:8000/v1")
    if parts.username or parts.password:
        raise ModelError(f"--model-url ({URL}) contains a login; put the API key into {KEY}")
    if _is_local(host):
        raise ModelError(
            f"--model-url ({URL}) is {url!r}, which on a node means that node; "
            "use an address of the server that containers can reach"
        )
    return ModelServer(OPENAI_COMPATIBLE, url, model, api_key=os.environ.get(KEY, ""))


def prefetch() -> threading.Thread:
    """Download Ollama and its model in the background; join the thread before `start`."""

    def fetch() -> None:
        # `start` tries again and reports the reason.
        with contextlib.suppress(ModelError, OSError):
            if ollama.available():
                ollama.fetch()

    thread = threading.Thread(target=fetch, daemon=True)
    thread.start()
    return thread


def start(lab: Lab, say: Callable[[str], None]) -> ModelServer:
    """Start Ollama, or say why not and start the scripted server."""
    try:
        server = lab_servers.start_ollama(lab.directory, lab.gateway)
    except (ModelError, OSError) as error:
        say(f"no Ollama: {error}")
        say(
            "using the scripted server instead: it is not a real model and only repeats the question"
        )
        # As in the drills, so that the provider OpenAI Compatible stays free for --model-url.
        return lab_servers.start_scripted(lab.directory, lab.gateway, VLLM)
    say("using Ollama with a real but tiny model: expect fluent answers, not correct ones")
    return server


def _is_local(host: str) -> bool:
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return host == "localhost"
    return address.is_loopback or address.is_unspecified
