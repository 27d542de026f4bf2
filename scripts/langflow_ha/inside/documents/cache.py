"""Keep the parser's answers in the database, for all nodes. Each is encrypted with a key that only the file gives."""

import hashlib
import os
import zlib
from collections.abc import Callable, Mapping
from concurrent.futures import Future
from contextlib import suppress
from functools import cache
from importlib import metadata, resources
from typing import Any, NamedTuple

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from langflow_ha.inside.documents.model import MIB, Owner, Request
from langflow_ha.inside.state import documents as sql

MAX_BYTES = 32 * MIB
"""Of one compressed answer."""
WAIT_SECONDS = 2
"""For the database. Without it, the document is parsed again."""
LIBRARIES = "chardet clevercsv firecrawl-anydoc pypdfium2 python-calamine xlrd"
_NONCE = 12
Execute = Callable[[str, Mapping[str, object]], Future[list[tuple[Any, ...]]]]


@cache
def _parser() -> bytes:
    """Identify the code and the libraries, so that no answer outlasts a correction."""
    files = sorted(resources.files(__package__).iterdir(), key=lambda file: file.name)
    sources = b"".join(file.read_bytes() for file in files if file.name.endswith(".py"))
    versions = " ".join(map(metadata.version, LIBRARIES.split()))
    return hashlib.sha256(sources + versions.encode()).digest()


class Entry(NamedTuple):
    """The place and the key of one answer."""

    owner: Owner
    id: bytes
    key: bytes

    @classmethod
    def of(cls, owner: Owner, content: bytes, request: Request) -> "Entry":
        """Owners share nothing, because a quick answer would reveal that somebody else has the file."""
        context = repr((owner.id, request)).encode()
        digest = hashlib.sha512(hashlib.sha256(content).digest() + _parser() + context).digest()
        return cls(owner, digest[:32], digest[32:])


class Cache:
    """No method fails because of the database."""

    def __init__(self, execute: Execute) -> None:
        self._execute = execute

    def find(self, entry: Entry) -> bytes | None:
        for (value,) in self._run(sql.READ, entry.owner, id=entry.id):
            with suppress(InvalidTag):
                sealed = bytes(value)
                return zlib.decompress(
                    AESGCM(entry.key).decrypt(sealed[:_NONCE], sealed[_NONCE:], None)
                )
        return None

    def keep(self, entry: Entry, answer: bytes) -> None:
        if len(packed := zlib.compress(answer, 1)) <= MAX_BYTES:
            nonce = os.urandom(_NONCE)
            value = nonce + AESGCM(entry.key).encrypt(nonce, packed, None)
            self._run(sql.WRITE, entry.owner, id=entry.id, value=value)

    def forget(self, owner: Owner) -> None:
        """Without a file, this forgets all that the owner has."""
        self._run(sql.DELETE, owner)

    def _run(self, statement: str, owner: Owner, **values: bytes) -> list[tuple[Any, ...]]:
        if not owner.id:
            return []
        work = self._execute(statement, {"owner": owner.id, "file": owner.file, **values})
        try:
            return work.result(WAIT_SECONDS)
        except OSError:
            work.cancel()
            return []
