"""The stored form of a component's output: pickled, and then encrypted and signed for its one place."""

import base64
import hmac
import inspect
import io
import pickle
from typing import Any

from cryptography.fernet import Fernet, InvalidToken

_DATA = (
    "builtins.",
    "collections.",
    "datetime.",
    "decimal.",
    "pathlib.",
    "uuid.",
    "zoneinfo.",
    "numpy.",
    "pandas.",
    "pyarrow.",
    "pydantic_core.",
    "langchain_core.documents.",
    "langchain_core.messages.",
    "langflow.schema.",
    "lfx.schema.",
    "lfx.graph.utils.",
)
"""The modules whose objects are plain data. A model's client, a tool or a connection belongs to its process."""


class _Bounded(io.BytesIO):
    def __init__(self, limit: int) -> None:
        super().__init__()
        self._limit = limit

    def write(self, data: Any) -> int:
        if self.tell() + memoryview(data).nbytes > self._limit:
            raise pickle.PicklingError(f"it is larger than {self._limit // 2**20} MiB")
        return super().write(data)


class _DataPickler(pickle.Pickler):
    def reducer_override(self, value: object) -> Any:
        kind = type(value)
        # Classes and functions are stored by their names.
        named = isinstance(value, type) or inspect.isroutine(value)
        if not named and not f"{kind.__module__}.".startswith(_DATA):
            raise pickle.PicklingError(f"it contains a {kind.__name__}, which is no data")
        return NotImplemented


def pack(output: object, limit: int) -> bytes:
    """Raises an error of any kind if the output is no plain data, or has more than `limit` bytes."""
    _DataPickler(file := _Bounded(limit), protocol=4).dump(output)
    return file.getvalue()


class Seal:
    """Outputs can contain secrets, and whoever can plant a pickle can run code."""

    def __init__(self, secret: str, place: bytes) -> None:
        key = hmac.digest(secret.encode(), place, "sha256")
        self._cipher = Fernet(base64.urlsafe_b64encode(key))

    def close(self, packed: bytes) -> bytes:
        return base64.urlsafe_b64decode(self._cipher.encrypt(packed))

    def open(self, sealed: bytes) -> Any:
        """Return the output, or None if it was sealed with another secret or for another place."""
        try:
            packed = self._cipher.decrypt(base64.urlsafe_b64encode(sealed))
        except InvalidToken:
            return None
        return pickle.loads(packed)  # noqa: S301 - its signature is valid
