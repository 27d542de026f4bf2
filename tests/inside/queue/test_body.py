"""A webhook's bytes become the text that its sender meant."""

import json
from asyncio import run
from contextlib import closing

import pytest
from langflow_ha.inside.queue.body import Body, RefusedError, as_object
from langflow_ha.inside.state.schema import LARGE_BYTES


def stored(content, charset, limit=2**20):
    async def chunks():
        yield content

    with closing(Body(limit)) as body:
        run(body.read(chunks()))
        run(body.decode(charset))
        body.finish({"headers": {}})
        row = body.as_copy("0" * 32)
        copied = b"".join(iter(lambda: row.read(0), b""))
        return json.loads(copied[-2 - body.size : -2])["body"]


@pytest.mark.parametrize(
    ("text", "encoding", "declared"),
    [
        ("é€", "cp1252", "windows-1252"),
        ("plain", "utf-16-le", "utf-16le"),
        ("報告", "utf-16", "utf-16"),
        ("報告", "iso-2022-jp", "iso-2022-jp"),
        # The second byte of this character is a backslash.
        ('["表", "' + "[" * 200 + '"]', "shift-jis", "shift_jis"),
        ("é報", "utf-8", "iso-8859-1"),
        ("é報", "utf-8", "utf8mb4"),
        (r"C:\new", "ascii", "unicode_escape"),
        pytest.param("x" * 2 * LARGE_BYTES + "é", "latin-1", "latin1", id="late"),
        pytest.param("報" * LARGE_BYTES, "utf-8", None, id="cut"),
    ],
)
def test_a_body_is_decoded(text, encoding, declared):
    assert stored(text.encode(encoding), declared) == text


@pytest.mark.parametrize(
    ("declared", "cause"),
    [
        (None, "names no charset"),
        ("utf-8", "not valid in its declared charset, utf-8"),
        ("utf-16", "not valid in its declared charset, utf-16"),
        ("klingon", "klingon, is unknown"),
        ("zlib", "zlib, is unknown"),
    ],
)
def test_a_body_that_cannot_be_decoded_gets_its_cause(declared, cause):
    with pytest.raises(RefusedError, match=cause) as refusal:
        stored(b"caf\xe9s", declared)
    assert refusal.value.status == 400


@pytest.mark.parametrize("content", [b"x" * 1001, b"\x01" * 500])
def test_a_body_that_is_too_large_as_sent_or_as_stored_is_refused(content):
    with pytest.raises(RefusedError) as refusal:
        stored(content, None, limit=1000)
    assert refusal.value.status == 413


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("null", {"payload": None}),
        (' "a"', {"payload": "a"}),
        (f"[{10**30}]", {"payload": [10**30]}),
        (r'{"a": "\ud83d\ude00 \\ud83d \ude00"}', {"a": "😀 \\ud83d \ufffd"}),
    ],
)
def test_any_json_becomes_an_object(text, wanted):
    assert json.loads(as_object(text)) == wanted
