"""A model server that speaks OpenAI's protocol and answers by the rules of `script.py`.

Run it with `python -m langflow_ha.controller.models.scripted ADDRESS PORT`. It accepts any API key. One event loop serves all clients, so a
waiting request costs a socket and no thread.
"""

from __future__ import annotations

import argparse
import array
import asyncio
import base64
import contextlib
import json
import re
import time
import uuid
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from langflow_ha.controller.models import script

MAX_BODY = 16 * 1024 * 1024
READ_S = 30.0
BACKLOG = 1024


async def start(address: str, port: int) -> asyncio.Server:
    """Listen on this address only; port 0 picks a free one."""
    return await asyncio.start_server(_serve, address, port, backlog=BACKLOG)


async def _serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Answer one request, then close the connection."""
    with contextlib.closing(writer), contextlib.suppress(OSError, asyncio.IncompleteReadError):
        try:
            async with asyncio.timeout(READ_S):
                route, body = await _read(reader)
            if route == "GET /v1/models":
                names = (script.CHAT_MODEL, script.EMBEDDING_MODEL)
                models = [{"id": name, "object": "model", "owned_by": "lab"} for name in names]
                _send(writer, {"object": "list", "data": models})
            elif route == "POST /v1/embeddings":
                _send(writer, _embeddings(json.loads(body)))
            elif route == "POST /v1/chat/completions":
                await _chat(writer, json.loads(body))
            else:
                _refuse(writer, HTTPStatus.NOT_FOUND, f"{route} is not served here")
        except KeyError as error:
            _refuse(writer, HTTPStatus.BAD_REQUEST, f"the request lacks the field {error}")
        except (ValueError, TypeError, AttributeError, asyncio.LimitOverrunError) as error:
            _refuse(writer, HTTPStatus.BAD_REQUEST, str(error))
        await writer.drain()


async def _read(reader: asyncio.StreamReader) -> tuple[str, bytes]:
    head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1")
    method, target, _ = head.split(" ", 2)
    found = re.search(r"^content-length: *(\d+)", head, re.IGNORECASE | re.MULTILINE)
    length = int(found[1]) if found else 0
    if length > MAX_BODY:
        raise ValueError(f"the body has {length} bytes; send at most {MAX_BODY}")
    return f"{method} {target.partition('?')[0]}", await reader.readexactly(length)


def _head(status: HTTPStatus, *headers: str) -> bytes:
    lines = (f"HTTP/1.1 {status.value} {status.phrase}", "Connection: close", *headers, "", "")
    return "\r\n".join(lines).encode()


def _send(
    writer: asyncio.StreamWriter, document: Mapping[str, Any], status: HTTPStatus = HTTPStatus.OK
) -> None:
    body = json.dumps(document).encode()
    head = _head(status, "Content-Type: application/json", f"Content-Length: {len(body)}")
    writer.write(head + body)


def _refuse(writer: asyncio.StreamWriter, status: HTTPStatus, message: str) -> None:
    _send(writer, {"error": {"message": message, "type": "invalid_request_error"}}, status)


def _embeddings(request: Mapping[str, Any]) -> dict[str, Any]:
    texts = request["input"]
    if isinstance(texts, str) or (texts and isinstance(texts[0], int)):
        texts = [texts]
    data = []
    for index, text in enumerate(texts):
        vector = script.embedding(text, request.get("dimensions") or script.DIMENSIONS)
        packed = base64.b64encode(array.array("f", vector).tobytes()).decode()
        value = packed if request.get("encoding_format") == "base64" else vector
        data.append({"object": "embedding", "index": index, "embedding": value})
    usage = {"prompt_tokens": len(texts), "total_tokens": len(texts)}
    return {"object": "list", "model": request["model"], "data": data, "usage": usage}


async def _chat(writer: asyncio.StreamWriter, request: Mapping[str, Any]) -> None:
    tools = [tool["function"]["name"] for tool in request.get("tools") or ()]
    reply = script.reply(request["messages"], tools)
    id_ = uuid.uuid4().hex
    common = {"id": f"chatcmpl-{id_}", "created": int(time.time()), "model": request["model"]}
    tokens = re.findall(r"\S+\s*", reply.text)
    prompt_tokens = len(json.dumps(request["messages"]).split())
    usage = {
        "prompt_tokens": prompt_tokens,
        "completion_tokens": len(tokens),
        "total_tokens": prompt_tokens + len(tokens),
    }
    message: dict[str, Any] = {"role": "assistant", "content": reply.text}
    if reply.tool:
        function = {"name": reply.tool, "arguments": reply.arguments}
        call = {"index": 0, "id": f"call_{id_}", "type": "function", "function": function}
        message["tool_calls"] = [call]
    finish = "tool_calls" if reply.tool else "stop"
    await asyncio.sleep(reply.wait_s)
    if not request.get("stream"):
        await asyncio.sleep(reply.stream_s)
        choice = {"index": 0, "message": message, "finish_reason": finish}
        _send(writer, {**common, "object": "chat.completion", "choices": [choice], "usage": usage})
        return

    async def chunk(delta: Mapping[str, Any], finish: str | None = None, **more: Any) -> None:
        choices = [{"index": 0, "delta": delta, "finish_reason": finish}]
        event = {**common, "object": "chat.completion.chunk", "choices": choices, **more}
        writer.write(f"data: {json.dumps(event)}\n\n".encode())
        await writer.drain()

    writer.write(_head(HTTPStatus.OK, "Content-Type: text/event-stream"))
    await chunk({**message, "content": ""})
    for token in tokens:
        await asyncio.sleep(reply.stream_s / len(tokens))
        await chunk({"content": token})
    await chunk({}, finish, usage=usage)
    writer.write(b"data: [DONE]\n\n")


async def _main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("address")
    parser.add_argument("port", type=int)
    arguments = parser.parse_args()
    await (await start(arguments.address, arguments.port)).serve_forever()


if __name__ == "__main__":
    asyncio.run(_main())
