"""Exchange LangFlow's encrypted values in a stream, so that production's key never reaches a staging site. Pure."""

from __future__ import annotations

import re
from base64 import urlsafe_b64encode
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from hashlib import sha256

from cryptography.fernet import Fernet, InvalidToken

_START = b"gAAAAA"
"""The version and the high bytes of a Fernet token's time."""
_TOKEN = re.compile(_START + rb"[A-Za-z0-9_-]*={0,2}")
_LONGEST = 2**22
_SHORTEST_KEY = 32


def cipher(secret_key: str) -> Fernet:
    """Return the cipher that LangFlow makes of its secret key."""
    if len(secret_key) < _SHORTEST_KEY:
        return Fernet(urlsafe_b64encode(sha256(secret_key.encode()).digest()))
    return Fernet(secret_key + "=" * (-len(secret_key) % 4))


def rekeyed(chunks: Iterable[bytes], pairs: Sequence[tuple[Fernet, Fernet]]) -> Iterator[bytes]:
    """Encrypt what a pair's first cipher opens with its second. A token keeps its length, so an archive stays valid."""

    def exchanged(token: re.Match[bytes]) -> bytes:
        for old, new in pairs:
            with suppress(InvalidToken):
                return new.encrypt(old.decrypt(token[0])).ljust(len(token[0]), b"=")
        return token[0]

    waiting = b""
    for chunk in chunks:
        waiting += chunk
        # The end may be the beginning of a token.
        cut = max(len(waiting) - len(_START), 0)
        for token in _TOKEN.finditer(waiting):
            if token.end() > cut and len(token[0]) < _LONGEST:
                cut = min(cut, token.start())
        yield _TOKEN.sub(exchanged, waiting[:cut])
        waiting = waiting[cut:]
    yield _TOKEN.sub(exchanged, waiting)
