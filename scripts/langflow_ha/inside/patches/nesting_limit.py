"""Refuse JSON that is nested too deeply, before anything is stored. `queue/body.py` does that for webhooks."""

import codecs
import json
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.web.nesting import REFUSAL, Nesting, too_deep


def _refusal() -> Exception:
    from fastapi import HTTPException

    return HTTPException(400, REFUSAL)


async def check_body(call: Call, scope: dict[str, Any], receive: Any, send: Any) -> Any:
    """Follow the body while its route reads it."""
    if scope["type"] != "http" or scope["method"] == "GET" or "/api/v1/webhook/" in scope["path"]:
        return await call()
    nesting, decoder, refused, replaced = Nesting(), None, False, False

    async def receive_checked() -> Any:
        nonlocal decoder, refused
        message = await receive()
        if (chunk := message.get("body")) and not nesting.decided:
            decoder = decoder or codecs.getincrementaldecoder(json.detect_encoding(chunk))(
                "replace"
            )
            nesting.feed(decoder.decode(chunk))
        # Not before the end: closing the connection early could cost the client its answer.
        if nesting.too_deep and not message.get("more_body") and not refused:
            refused = True
            raise _refusal()
        return message

    async def send_or_refuse(message: dict[str, Any]) -> None:
        """MCP and A2A turn any error into an answer of their own."""
        nonlocal replaced
        if refused and message["type"] == "http.response.start":
            from fastapi.responses import JSONResponse

            replaced = True
            await JSONResponse({"detail": REFUSAL}, 400)(scope, receive, send)
        elif not replaced:
            await send(message)

    return await call(receive=receive_checked, send=send_or_refuse)


def check_flow(call: Call, flow: object) -> Any:
    """An imported flow comes in a form, and perhaps in a zip."""
    try:
        text = json.dumps(flow, default=str)
    except RecursionError:
        raise _refusal() from None
    if too_deep(text):
        raise _refusal()
    return call()


async def check_form(call: Call, http_request: Any) -> Any:
    """A run's tweaks can be a field of a form."""
    if http_request.headers.get("content-type", "").lower().startswith("multipart/form-data"):
        tweaks = (await http_request.form()).get("tweaks")
        if isinstance(tweaks, str) and too_deep(tweaks):
            raise _refusal()
    return await call()


REASON = "Deeply nested JSON would get 500, or be accepted and then break its run and the flow's list of builds."
PATCHES = [
    Patch(
        target="langflow.middleware",
        wraps={"ContentSizeLimitMiddleware.__call__": check_body},
        needs=("langflow.main:ContentSizeLimitMiddleware",),
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        # Not where it is defined: each run calls it too, for a flow that is stored already.
        target="langflow.services.database.models.flow.model",
        wraps={"normalize_code_for_import": check_flow},
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target="langflow.api.v1.endpoints",
        wraps={"parse_input_request_from_body": check_form},
        kind="correctness",
        reason=REASON,
    ),
]
