"""The scripted model server, tested through its socket."""

from __future__ import annotations

import array
import asyncio
import base64
import json
from typing import Any

import httpx
import pytest
from langflow_ha.controller.models import script, scripted

CHAT = "/v1/chat/completions"
TOOLS = [{"type": "function", "function": {"name": "evaluate_expression"}}]


def post(path: str, **body: Any) -> httpx.Response:
    async def exchange() -> httpx.Response:
        async with await scripted.start("127.0.0.1", 0) as server:
            url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
            async with httpx.AsyncClient(base_url=url, trust_env=False, verify=False) as http:
                return await http.post(path, json={"model": "m", **body})

    return asyncio.run(exchange())


def user(text: str) -> dict[str, str]:
    return {"role": "user", "content": text}


def test_the_answer_quotes_the_closest_sentence_of_the_context() -> None:
    system = {"role": "system", "content": "Be brief. The gate code is 4711. Lunch is at noon."}
    answer = post(CHAT, messages=[system, user("What is the gate code?")]).json()
    assert answer["choices"][0]["message"]["content"] == (
        "You said: What is the gate code?\nFrom the context: The gate code is 4711."
    )


def test_a_stream_delivers_the_answer_word_by_word() -> None:
    *events, done = post(CHAT, messages=[user("Hi there")], stream=True).text.split("data: ")[1:]
    choices = [json.loads(event)["choices"][0] for event in events]
    assert [c["delta"].get("content") for c in choices[1:-1]] == ["You ", "said: ", "Hi ", "there"]
    assert (choices[-1]["finish_reason"], done.strip()) == ("stop", "[DONE]")


def test_a_tool_is_called_and_its_result_quoted() -> None:
    request = user('Please call evaluate with {"expression": "6*7"} now')
    message = post(CHAT, messages=[request], tools=TOOLS).json()["choices"][0]["message"]
    called = message["tool_calls"][0]["function"]
    assert called == {"name": "evaluate_expression", "arguments": '{"expression": "6*7"}'}
    result = {"role": "tool", "content": "42"}
    assert script.reply([request, message, result]).text == "The tool returned: 42"


def test_the_prompt_sets_the_delays() -> None:
    reply = script.reply([user("wait 8 s, then stream for 0.5 s")])
    assert (reply.wait_s, reply.stream_s) == (8, 0.5)


def test_the_prompt_sets_the_length() -> None:
    assert script.reply([user("add 3 words")]).text == "You said: add 3 words 0 1 2"


def test_hundreds_of_requests_are_served_concurrently(monkeypatch: pytest.MonkeyPatch) -> None:
    barrier = asyncio.Barrier(300)

    async def sleep(seconds: float) -> None:
        if seconds == 8:
            await barrier.wait()

    async def request(port: int) -> bytes:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        body = json.dumps({"model": "m", "messages": [user("wait 8 s")]})
        writer.write(f"POST {CHAT} HTTP/1.1\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        answer = await reader.read()
        writer.close()
        return answer

    async def send_all() -> list[bytes]:
        async with await scripted.start("127.0.0.1", 0) as server, asyncio.timeout(60):
            port = server.sockets[0].getsockname()[1]
            return await asyncio.gather(*(request(port) for _ in range(barrier.parties)))

    monkeypatch.setattr(asyncio, "sleep", sleep)
    assert all(b"You said: wait 8 s" in answer for answer in asyncio.run(send_all()))


def test_texts_that_share_words_have_close_embeddings() -> None:
    texts = ["the gate code", "What is the Gate code?", "lunch at noon"]
    data = post("/v1/embeddings", input=texts, encoding_format="base64").json()["data"]
    first, near, far = (array.array("f", base64.b64decode(d["embedding"])) for d in data)
    assert sum(a * b for a, b in zip(first, near, strict=True)) > 0.7
    assert sum(a * b for a, b in zip(first, far, strict=True)) < 0.1


@pytest.mark.parametrize(
    ("path", "body", "status", "words"),
    [
        (CHAT, {"messages": [user("wait 121 s")]}, 400, "at most 120 s"),
        (CHAT, {"messages": [user("call x with {}")]}, 400, "no tool matches 'x'"),
        (CHAT, {}, 400, "lacks the field 'messages'"),
        ("/v1/embeddings", {"input": "a", "dimensions": 10**9}, 400, "use 1 to 4096"),
        ("/v1/images", {}, 404, "POST /v1/images"),
    ],
)
def test_a_bad_request_gets_the_reason(
    path: str, body: dict[str, Any], status: int, words: str
) -> None:
    response = post(path, **body)
    assert response.status_code == status
    assert words in response.json()["error"]["message"]
