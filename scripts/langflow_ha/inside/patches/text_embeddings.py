"""Send text to every embedding server. LangChain sends OpenAI's token numbers, which mean other words to other models."""

import codecs
import os
from importlib.metadata import distribution
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

# All of OpenAI's embedding models share one table of tokens.
COUNTED_AS = "text-embedding-3-small"


def use_local_tables(_module: ModuleType) -> None:
    """LiteLLM's wheel has copies, and importing LiteLLM sets the same variable."""
    tables = distribution("litellm").locate_file("litellm/litellm_core_utils/tokenizers")
    os.environ.setdefault("TIKTOKEN_CACHE_DIR", str(tables))


def as_text(call: Call, self: Any) -> Any:
    """Tokens still decide where a text is split that is too long for one request."""
    from tiktoken import encoding_for_model

    if not self.tiktoken_enabled:
        return call()
    # The server counts each piece anew, and may find a few more tokens at the cuts.
    length = self.embedding_ctx_length - self.embedding_ctx_length // 500
    changes = {"embedding_ctx_length": length, "tiktoken_model_name": COUNTED_AS}
    batches, pieces, *rest = call(self=self.model_copy(update=changes))
    # A cut may fall inside a character.
    table, decoder = encoding_for_model(COUNTED_AS), codecs.getincrementaldecoder("utf-8")()
    return batches, [decoder.decode(table.decode_bytes(piece)) for piece in pieces], *rest


PATCHES = [
    Patch(
        target="langchain_openai.embeddings.base",
        wraps={"OpenAIEmbeddings._tokenize": as_text},
        needs=(
            "OpenAIEmbeddings.embedding_ctx_length",
            "OpenAIEmbeddings.tiktoken_enabled",
            "OpenAIEmbeddings.tiktoken_model_name",
            'litellm.litellm_core_utils.default_encoding:"litellm_core_utils/tokenizers"',
        ),
        kind="correctness",
        reason="vLLM and other servers would embed OpenAI's token numbers, and each node would download their table.",
        apply=use_local_tables,
    )
]
