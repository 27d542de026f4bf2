"""Run LangFlow's `relocate-files` with a shared directory instead of a bucket.

    langflow-ha-node adopt-relocate relocate-files --bucket DIRECTORY [OPTION …]

LangFlow copies only to object storage, and its directory backend cannot write a stream. This script adds
that. LangFlow still does the rest: it copies, compares and rejects files, fixes the paths in the chat
history, and produces the report and the exit code.
Runs in LangFlow's virtual environment with the service's settings (langflow-admin).
Source: langflow/api/utils/file_relocation.py, ``_target_storage``.
"""

from collections.abc import AsyncIterator
from uuid import UUID, uuid5

from langflow.api.utils import file_relocation  # type: ignore[import-not-found]
from langflow.services.deps import (  # type: ignore[import-not-found]
    get_session_service,
    get_settings_service,
)
from langflow.services.settings.service import (  # type: ignore[import-not-found]
    SettingsService,
)
from langflow.services.storage.local import (  # type: ignore[import-not-found]
    LocalStorageService,
)


class SharedDirectory(LocalStorageService):  # type: ignore[misc]
    """LangFlow's local storage, plus the object storage methods that the copy needs."""

    async def save_file_stream(
        self, flow_id: str, file_name: str, chunks: AsyncIterator[bytes]
    ) -> int:
        """Write a file and return its size."""
        path = await self._validated_path(flow_id, file_name)
        await path.parent.mkdir(exist_ok=True)
        # Rename only when complete: a partial file from an interrupted copy would be rejected as a conflict.
        # The next attempt overwrites the temporary file.
        partial = self.data_dir / f".adopting-{uuid5(UUID(flow_id[-36:]), file_name)}"
        size = 0
        async with await partial.open("wb") as stream:
            async for chunk in chunks:
                size += await stream.write(chunk)
        await partial.rename(path)
        return size

    async def get_file_md5(self, flow_id: str, file_name: str) -> str:
        """Hash the content, because files of equal size can differ."""
        return str(await file_relocation._streamed_md5(self, flow_id, file_name))


def shared_directory(directory: str, *_: object) -> SharedDirectory:
    """Return the cluster's storage. The current settings describe the source instead."""
    current = get_settings_service()
    settings = current.settings.model_copy(update={"config_dir": directory})
    return SharedDirectory(get_session_service(), SettingsService(settings, current.auth_settings))


def main() -> None:
    """Run LangFlow's command line."""
    from langflow.langflow_launcher import main as langflow  # type: ignore[import-not-found]

    file_relocation._target_storage = shared_directory
    langflow()


if __name__ == "__main__":
    main()
