"""LangFlow's data outside its database: the files, and the tables of knowledge bases. It needs LangFlow's settings."""

from __future__ import annotations

import os
import shutil
from collections.abc import Mapping
from contextlib import suppress
from functools import cached_property
from importlib import import_module
from pathlib import Path
from typing import Any

from langflow_ha.node.lib.database import Connection

_LOCK_S = 60.0


class _Share:
    def __init__(self) -> None:
        self._root = Path(os.environ["LANGFLOW_CONFIG_DIR"])

    def names(self, folder: str) -> set[str]:
        """A flow may have put a link to another user's file there."""
        return {
            f.name for f in (self._root / folder).glob("*") if f.is_file() and not f.is_symlink()
        }

    def copy(self, source: str, target: str) -> None:
        (self._root / target).parent.mkdir(exist_ok=True)
        shutil.copy(self._root / source, self._root / target)

    def delete(self, key: str) -> None:
        (self._root / key).unlink(missing_ok=True)


class _Bucket:
    def __init__(self) -> None:
        self._name = os.environ["LANGFLOW_OBJECT_STORAGE_BUCKET_NAME"]
        prefix = os.environ["LANGFLOW_OBJECT_STORAGE_PREFIX"]
        self._prefix = prefix and f"{prefix.removesuffix('/')}/"
        self._client: Any = import_module("botocore.session").get_session().create_client("s3")

    def names(self, folder: str) -> set[str]:
        start = f"{self._prefix}{folder}/"
        pages = self._client.get_paginator("list_objects_v2").paginate(
            Bucket=self._name, Prefix=start
        )
        return {
            each["Key"].removeprefix(start) for page in pages for each in page.get("Contents", ())
        }

    def copy(self, source: str, target: str) -> None:
        origin = {"Bucket": self._name, "Key": self._prefix + source}
        self._client.copy_object(Bucket=self._name, Key=self._prefix + target, CopySource=origin)

    def delete(self, key: str) -> None:
        self._client.delete_object(Bucket=self._name, Key=self._prefix + key)


class Storage:
    """A key is `folder/name`. A preview changes nothing, and a file is deleted only after the transaction."""

    def __init__(self, *, preview: bool) -> None:
        self._preview = preview
        self._unused: list[str] = []

    @cached_property
    def _files(self) -> _Share | _Bucket:
        return _Bucket() if os.environ["LANGFLOW_STORAGE_TYPE"] == "s3" else _Share()

    def names(self, folder: str) -> set[str]:
        return self._files.names(folder)

    def copy(self, source: str, target: str) -> None:
        if not self._preview:
            self._files.copy(source, target)

    def discard(self, key: str) -> None:
        self._unused.append(key)

    def committed(self) -> None:
        """A file that cannot be deleted only takes space, until its owner's account is removed."""
        for key in self._unused:
            with suppress(Exception):
                self._files.delete(key)

    def move_bases(self, giver: str, taker: str, names: Mapping[str, str]) -> None:
        """Rename the tables, whose names are hashes of the owner's ID and the base's name. This can be repeated."""
        if self._preview or not names:
            return
        naming = import_module("lfx.base.knowledge_bases.backends.naming")
        statements = []
        for name, new_name in names.items():
            old = naming.owner_scoped_collection_name(giver, name)
            new = naming.owner_scoped_collection_name(taker, new_name)
            # PostgreSQL renames an index with this statement too.
            statements += [
                f'ALTER TABLE IF EXISTS "{old}{suffix}" RENAME TO "{new}{suffix}";'
                for suffix in ("", "_pkey", "_cmeta_gin", "_hnsw")
            ]
        with Connection(os.environ["PGVECTOR_CONNECTION_STRING"], _LOCK_S).cursor() as cursor:
            cursor.execute("".join(statements))
