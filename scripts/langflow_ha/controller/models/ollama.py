"""Ollama with a small real model, SmolLM2-135M-Instruct (Apache-2.0, 270 MB)."""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

import httpx

from langflow_ha import DATA
from langflow_ha.controller.models import process
from langflow_ha.controller.models.server import OLLAMA, ModelError, ModelServer

CACHE = (DATA / ".cache" / "ollama").resolve()
"""Resolved, as `ollama create` refuses weights behind a symbolic link."""
PACKAGE = "ollama=0.24.0=cpu*"
HUB = "https://huggingface.co"
REPOSITORY = "HuggingFaceTB/SmolLM2-135M-Instruct"
REVISION = "12fd25f77366fa6b3b4b768ec3050bf629380bac"
SHA256 = {
    "config.json": "8eb740e8bbe4cff95ea7b4588d17a2432deb16e8075bc5828ff7ba9be94d982a",
    "generation_config.json": "87b916edaaab66b3899b9d0dd0752727dff6666686da0504d89ae0a6e055a013",
    "special_tokens_map.json": "2b7379f3ae813529281a5c602bc5a11c1d4e0a99107aaa597fe936c1e813ca52",
    "tokenizer.json": "9ca9acddb6525a194ec8ac7a87f24fbba7232a9a15ffa1af0c1224fcd888e47c",
    "tokenizer_config.json": "4ec77d44f62efeb38d7e044a1db318f6a939438425312dfa333b8382dbad98df",
    "model.safetensors": "5af571cbf074e6d21a03528d2330792e532ca608f24ac70a143f6b369968ab8c",
}
MODEL = "smollm2-135m-instruct:latest"
# One thread: llama.cpp's threads busy-wait for each other, which stalls on CPUs shared with a lab.
MODELFILE = '''\
FROM ./weights
TEMPLATE """{{ range .Messages }}<|im_start|>{{ .Role }}
{{ .Content }}<|im_end|>
{{ end }}<|im_start|>assistant
"""
PARAMETER stop <|im_end|>
PARAMETER num_ctx 2048
PARAMETER num_predict 120
PARAMETER num_thread 1
'''


def available() -> bool:
    """Tell whether Ollama is installed or can be."""
    return bool(shutil.which("ollama") or shutil.which("micromamba"))


def fetch() -> str:
    """Download what is missing of the program and the model; return the program's path."""
    program = _program()
    for name, sha256 in SHA256.items():
        _download(name, sha256)
    return program


def start(pid_file: Path, address: str, port: int) -> ModelServer:
    """Start Ollama unless it runs, with the model imported. It never uses the user's own models or keys."""
    program, url = fetch(), f"http://{address}:{port}"
    environment = {
        "HOME": str(CACHE),
        "OLLAMA_MODELS": str(CACHE / "models"),
        "OLLAMA_HOST": url,
        "OLLAMA_NO_CLOUD": "1",
        "NO_PROXY": address,
        "no_proxy": address,
    }
    process.start(pid_file, [program, "serve"], f"{url}/api/version", environment)
    try:
        _run([program, "show", MODEL], environment)
    except ModelError:
        (CACHE / "Modelfile").write_text(MODELFILE, "utf-8")
        try:
            _run([program, "create", MODEL, "--file", str(CACHE / "Modelfile")], environment)
        except ModelError:
            process.stop(pid_file)
            raise
    return ModelServer(OLLAMA, url, MODEL)


def _program() -> str:
    if installed := shutil.which("ollama"):
        return installed
    program = CACHE / "env" / "bin" / "ollama"
    if not program.exists():
        if not shutil.which("micromamba"):
            raise ModelError(
                "neither ollama nor micromamba is on PATH; install one for a real model"
            )
        create = ["micromamba", "create", "--yes", "--quiet", "--prefix", str(CACHE / "env")]
        _run([*create, "--override-channels", "--channel", "conda-forge", PACKAGE], {})
    return str(program)


def _download(name: str, sha256: str) -> None:
    file = CACHE / "weights" / name
    if file.exists() and _digest(file) == sha256:
        return
    hub = (os.environ.get("HF_ENDPOINT") or HUB).rstrip("/")
    url = f"{hub}/{REPOSITORY}/resolve/{REVISION}/{name}"
    file.parent.mkdir(parents=True, exist_ok=True)
    partial = CACHE / f"{name}.{os.getpid()}.part"
    try:
        with (
            httpx.stream("GET", url, follow_redirects=True, timeout=120) as response,
            partial.open("wb") as output,
        ):
            output.writelines(response.raise_for_status().iter_bytes())
        if (found := _digest(partial)) != sha256:
            raise ModelError(f"{url} has SHA-256 {found}, expected {sha256}; check HF_ENDPOINT")
        partial.replace(file)
    except (httpx.HTTPError, httpx.InvalidURL) as error:
        reason = str(error).partition("\n")[0] or type(error).__name__
        raise ModelError(f"cannot download {url}: {reason}; HF_ENDPOINT names a mirror") from error
    finally:
        partial.unlink(missing_ok=True)


def _digest(file: Path) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


def _run(argv: Sequence[str], environment: Mapping[str, str]) -> None:
    done = subprocess.run(
        argv,
        env={**os.environ, **environment},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        # Ollama writes its progress display to stderr before the error.
        reason = done.stderr.rpartition("Error: ")[2].strip()[-400:]
        raise ModelError(f"{Path(argv[0]).name} {argv[1]} failed: {reason}")
