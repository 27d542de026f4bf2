"""What the scripted model answers. No I/O.

The answer is computed from the request, so a test can tell what reached the model:

- It repeats the last user message, then quotes the sentence of the rest of the prompt (system message, history, documents) that
  shares most words with it.
- `call TOOL with {"argument": "value"}` in that message calls the offered tool whose name contains TOOL. The next answer quotes
  the tool's result.
- `wait 8 s` delays the first token; `stream for 3 s` spreads the tokens over that time.
- `add 200 words` appends that many numbers.
"""

from __future__ import annotations

import json
import math
import re
import zlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

CHAT_MODEL = "scripted-chat"
EMBEDDING_MODEL = "scripted-embedding"
DIMENSIONS = 256
MAX_DIMENSIONS = 4096
MAX_DELAY_S = 120.0
MAX_QUOTE = 300
"""Characters. Answers come back as history, so unbounded quotes would grow with every turn."""

_CALL = re.compile(r"\bcall (\S+) with (?=\{)")
_ADD = re.compile(r"\badd (\d{1,4}) words\b")
_WORD = re.compile(r"\w+")
_SENTENCE_END = re.compile(r"(?<=[.!?])\s+|\n")


@dataclass(frozen=True)
class Reply:
    """Either `text` or a call of `tool` with `arguments` (JSON), and its timing."""

    text: str = ""
    tool: str = ""
    arguments: str = ""
    wait_s: float = 0.0
    stream_s: float = 0.0


def reply(messages: Sequence[Mapping[str, Any]], tools: Sequence[str] = ()) -> Reply:
    """Answer a chat; raises ValueError when its markers cannot be followed."""
    if not messages:
        raise ValueError("messages is empty; send at least one")
    texts = [_text(message.get("content")) for message in messages]
    if messages[-1]["role"] == "tool":
        return Reply(f"The tool returned: {texts[-1][:MAX_QUOTE]}")
    question = texts[-1]
    wait_s, stream_s = _delay("wait", question), _delay("stream for", question)
    if call := _CALL.search(question):
        matching = [name for name in tools if call[1] in name]
        if not matching:
            raise ValueError(f"no tool matches {call[1]!r}; the request offers {list(tools)}")
        arguments, _ = json.JSONDecoder().raw_decode(question, call.end())
        return Reply(tool=matching[0], arguments=json.dumps(arguments), wait_s=wait_s)
    text = f"You said: {question[:MAX_QUOTE]}"
    if quote := _closest(question, texts[:-1]):
        text += f"\nFrom the context: {quote[:MAX_QUOTE]}"
    if added := _ADD.search(question):
        text += "".join(f" {number}" for number in range(int(added[1])))
    return Reply(text, wait_s=wait_s, stream_s=stream_s)


def embedding(text: str | Sequence[int], dimensions: int = DIMENSIONS) -> list[float]:
    """Return a hashed bag of words (or of token ids) of length 1: texts that share words are close."""
    if not 1 <= dimensions <= MAX_DIMENSIONS:
        raise ValueError(f"dimensions is {dimensions}; use 1 to {MAX_DIMENSIONS}")
    words = _WORD.findall(text.lower()) if isinstance(text, str) else [str(id_) for id_ in text]
    vector = [0.0] * dimensions
    # A zero vector has no cosine distance.
    for word in words or [""]:
        vector[zlib.crc32(word.encode()) % dimensions] += 1
    length = math.hypot(*vector)
    return [value / length for value in vector]


def _text(content: str | Sequence[Mapping[str, Any]] | None) -> str:
    if isinstance(content, str):
        return content
    return "\n".join(str(part.get("text", "")) for part in content or ())


def _delay(marker: str, text: str) -> float:
    found = re.search(rf"\b{marker} (\d+(?:\.\d+)?) s\b", text)
    seconds = float(found[1]) if found else 0.0
    if seconds > MAX_DELAY_S:
        raise ValueError(f"'{marker} {seconds:g} s' is too long; use at most {MAX_DELAY_S:g} s")
    return seconds


def _closest(question: str, context: Sequence[str]) -> str:
    words = set(_WORD.findall(question.lower()))

    def shared(sentence: str) -> int:
        return len(words.intersection(_WORD.findall(sentence.lower())))

    # LangFlow stores the question before it reads the history, so the history may contain it.
    sentences = [
        sentence.strip()
        for text in context
        for sentence in _SENTENCE_END.split(text)
        if question not in sentence and shared(sentence)
    ]
    return max(sentences, key=shared, default="")
