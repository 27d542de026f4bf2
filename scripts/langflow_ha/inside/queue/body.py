"""A webhook's request in its stored form, which never has to fit into memory."""

import asyncio
import codecs
import json
import re
import struct
import time
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import suppress
from tempfile import SpooledTemporaryFile
from types import SimpleNamespace
from uuid import UUID

from langflow_ha.inside.state import WEBHOOK_REQUEST
from langflow_ha.inside.state.schema import LARGE_BYTES
from langflow_ha.inside.web import nesting

_YEAR_2000 = 946_684_800
_NO_CHARSETS = ("idna", "punycode", "raw-unicode-escape", "unicode-escape")
_OBJECT = re.compile(r"\s*\{")
_ESCAPED_SURROGATE = re.compile(r"\\u[dD][89a-fA-F]")
_SURROGATE = re.compile(r"[\ud800-\udfff]")


class RefusedError(ValueError):
    """The flow cannot get this body. The text is for its sender."""

    def __init__(self, status: int, detail: str) -> None:
        super().__init__(detail)
        self.status = status


class Body:
    """A JSON object with the key `body`. JSON, because PostgreSQL's text cannot hold NUL."""

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._sent = SpooledTemporaryFile(LARGE_BYTES)  # noqa: SIM115 - see close
        self._file = SpooledTemporaryFile(LARGE_BYTES)  # noqa: SIM115 - see close
        self._ascii = True
        self.size = self.received = 0

    async def read(self, chunks: AsyncIterator[bytes]) -> None:
        """Read to the end even past the limit: closing the connection early could cost the sender its answer."""
        async for chunk in chunks:
            self.received += len(chunk)
            if self.received <= self._limit:
                self._sent.write(chunk)
                self._ascii &= chunk.isascii()

    async def decode(self, charset: str | None) -> None:
        """Turn what was read into text. `charset` is the one that the sender declares. Raises RefusedError."""
        self._check_size()
        declared = _encoding(charset)
        # Some clients label UTF-8 as Latin-1. Other text is hardly ever valid UTF-8, unless its bytes are all ASCII.
        encodings = [declared, "utf-8"] if self._ascii else ["utf-8", declared]
        for encoding in filter(None, encodings):
            with suppress(UnicodeError):
                await self._convert(encoding)
                self._sent.close()
                return
        if not charset:
            cause = "its Content-Type names no charset"
        elif declared:
            cause = f"it is not valid in its declared charset, {charset}"
        else:
            cause = f"its declared charset, {charset}, is unknown"
        advice = (
            "Send UTF-8, or name the true charset, as in `application/json; charset=iso-8859-1`."
        )
        raise RefusedError(400, f"The body is not UTF-8, and {cause}. {advice}")

    async def _convert(self, encoding: str) -> None:
        self._sent.seek(0)
        self._file.seek(0)
        self._file.truncate()
        self.size, depth = self._file.write(b'{"body": "'), nesting.Nesting()
        for text in codecs.iterdecode(iter(lambda: self._sent.read(LARGE_BYTES), b""), encoding):
            self.size += self._file.write(json.dumps(text, ensure_ascii=False)[1:-1].encode())
            self._check_size()
            depth.feed(text)
            if depth.too_deep:
                raise RefusedError(400, nesting.REFUSAL)
            await asyncio.sleep(0)

    def _check_size(self) -> None:
        """Text at most doubles as JSON. Control characters grow sixfold."""
        if self.received > self._limit or self.size > 2 * self._limit + 100:
            detail = (
                f"The body has {self.received} bytes, but a webhook may have {self._limit} bytes of text"
                " (langflow_webhook_max_megabytes). Upload the data as a file."
            )
            raise RefusedError(413, detail)

    def finish(self, fields: Mapping[str, object]) -> None:
        """Add the object's other keys."""
        self.size += self._file.write(f'", {json.dumps(fields, default=str)[1:]}'.encode())

    def as_copy(self, job: str) -> SimpleNamespace:
        """Return a reader of the checkpoint's row, in the format of PostgreSQL's binary COPY."""
        now = struct.pack("!q", int((time.time() - _YEAR_2000) * 1e6))
        fields = (UUID(job).bytes, UUID(job).bytes, WEBHOOK_REQUEST.encode(), now, now)

        def parts() -> Iterator[bytes]:
            head = b"PGCOPY\n\xff\r\n\0" + struct.pack("!iih", 0, 0, len(fields) + 1)
            values = b"".join(struct.pack("!i", len(value)) + value for value in fields)
            yield head + values + struct.pack("!i", self.size)
            self._file.seek(0)
            yield from iter(lambda: self._file.read(LARGE_BYTES), b"")
            yield struct.pack("!h", -1)

        remaining = parts()
        return SimpleNamespace(read=lambda _size: next(remaining, b""))

    def close(self) -> None:
        self._sent.close()
        self._file.close()


def _encoding(charset: str | None) -> str | None:
    """Return Python's name for a charset, if it has one."""
    try:
        # Unlike `lookup`, this refuses codecs such as zlib.
        "".encode(charset or "")
    except (LookupError, ValueError):
        return None
    name = codecs.lookup(charset or "").name
    return None if name in _NO_CHARSETS else name


def as_object(text: str) -> str:
    """Return a body as the Webhook component needs it, which fails on JSON that is no object.

    It puts other text under the key `payload` by itself.
    """
    if _OBJECT.match(text) and not _ESCAPED_SURROGATE.search(text):
        return text
    try:
        value = json.loads(text)
    except (ValueError, RecursionError):
        return text
    value = value if isinstance(value, dict) else {"payload": value}
    # Half a character, as from a string that was cut in an emoji, cannot be stored or sent on.
    return _SURROGATE.sub("\ufffd", json.dumps(value, ensure_ascii=False))
