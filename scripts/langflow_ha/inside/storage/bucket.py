"""One user's workspace in LangFlow's bucket. The storage service's own methods allow no subdirectories."""

from collections.abc import AsyncIterator, Iterable
from hashlib import sha256
from pathlib import Path
from typing import Any

from langflow_ha.inside.storage import services


class Bucket:
    """Copies files between the bucket and a temporary directory."""

    def __init__(self, user: str) -> None:
        storage = services.storage()
        self._session, self._name = storage.session, storage.bucket_name
        self._prefix = f"{storage.prefix}fs_sandbox/{sha256(user.encode()).hexdigest()}/"

    async def download(self, root: Path, wanted: Path | None) -> None:
        """Create all files below `root`. Only those at or below `wanted` get their content."""
        async with self._session.create_client("s3") as client:
            async for key in self._keys(client):
                file, content = root / key.removeprefix(self._prefix), b""
                if key.endswith("/") or not file.resolve().is_relative_to(root):
                    continue
                if wanted and file.is_relative_to(wanted):
                    response = await client.get_object(Bucket=self._name, Key=key)
                    content = await response["Body"].read()
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(content)

    async def upload(self, root: Path, files: Iterable[Path]) -> None:
        async with self._session.create_client("s3") as client:
            for file in files:
                key = f"{self._prefix}{file.relative_to(root)}"
                await client.put_object(Bucket=self._name, Key=key, Body=file.read_bytes())

    async def delete(self) -> None:
        async with self._session.create_client("s3") as client:
            async for key in self._keys(client):
                await client.delete_object(Bucket=self._name, Key=key)

    async def _keys(self, client: Any) -> AsyncIterator[str]:
        pages = client.get_paginator("list_objects_v2")
        async for page in pages.paginate(Bucket=self._name, Prefix=self._prefix):
            for entry in page.get("Contents", ()):
                yield entry["Key"]
