"""A model server as LangFlow's provider settings describe it."""

from __future__ import annotations

from dataclasses import dataclass, field

OPENAI_COMPATIBLE, VLLM, OLLAMA = "OpenAI Compatible", "vLLM", "Ollama"
VARIABLES = {
    OPENAI_COMPATIBLE: ("OPENAI_COMPATIBLE_BASE_URL", "OPENAI_COMPATIBLE_API_KEY"),
    VLLM: ("VLLM_API_BASE", "VLLM_API_KEY"),
    OLLAMA: ("OLLAMA_BASE_URL", ""),
}
"""Provider -> LangFlow's global variables for its URL and its API key."""


class ModelError(Exception):
    """A model server or a flow failed; `status` is LangFlow's HTTP status, or 0."""

    def __init__(self, text: str, status: int = 0) -> None:
        super().__init__(text)
        self.status = status


@dataclass(frozen=True)
class ModelServer:
    """`provider` is a key of VARIABLES; `url` is where the LangFlow nodes reach the server."""

    provider: str
    url: str
    chat_model: str
    embedding_model: str = ""
    api_key: str = field(default="", repr=False)

    def __str__(self) -> str:
        return f"{self.chat_model} at {self.url} (provider {self.provider})"
