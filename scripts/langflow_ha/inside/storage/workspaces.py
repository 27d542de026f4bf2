"""The File System tool's workspaces.

On a share, LANGFLOW_FS_TOOL_BASE_DIR names their directory. With object storage, each call runs LangFlow's own code,
with its path checks, on a temporary copy.
"""

import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, nullcontext
from contextvars import ContextVar
from hashlib import sha256
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from langflow_ha.inside.config.site_secrets import environment
from langflow_ha.inside.core.hook import report
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services
from langflow_ha.inside.storage.bucket import Bucket

BASE = "LANGFLOW_FS_TOOL_BASE_DIR"
PACKAGE = "lfx.components.files_and_knowledge"
WRITERS = ("_write_file", "_edit_file")
READERS = ("_read_file", "_edit_file", "_grep_search")
OPERATIONS = (*WRITERS, *READERS, "_glob_search")
_base: ContextVar[Path | None] = ContextVar("workspace_base", default=None)
_one_connection = threading.Lock()


def layout(base: Path) -> Any:
    """Return the tool's configuration for a base directory."""
    module = import_module(f"{PACKAGE}._filesystem_isolation")
    return module.load_isolation_config(env={BASE: str(base)}, default_config_dir=base)


def root_of(base: Path, user: str) -> Path:
    """Return a user's workspace below a base directory."""
    module, config = import_module(f"{PACKAGE}._filesystem_namespace"), layout(base)
    pepper = module.load_or_create_pepper(config.pepper_path)
    return Path(config.base_dir, module.compute_user_namespace(user, pepper=pepper))


def node_base() -> Path:
    """Return LangFlow's default, in which earlier kits left workspaces."""
    return Path.home() / ".langflow/fs_tool/fs_sandbox"


def in_bucket() -> bool:
    """Tell whether workspaces are in the bucket. A site's own directory takes precedence."""
    return services.uses_bucket() and not os.environ.get(BASE)


def is_shared() -> bool:
    """Tell whether workspaces have a place other than this node's default."""
    return in_bucket() or Path(os.environ.get(BASE) or node_base()) != node_base()


@contextmanager
def database() -> Iterator[Any]:
    """Yield a cursor. Tools run in threads, where LangFlow's asynchronous pool cannot be used."""
    url = environment["LANGFLOW_DATABASE_URL"]
    with _one_connection, closing(import_module("psycopg2").connect(url)) as link, link:
        yield link.cursor()


@contextmanager
def locked(user: str) -> Iterator[None]:
    """Exclude the workspace's other writers on all nodes."""
    with database() as cursor:
        cursor.execute(
            "SET LOCAL lock_timeout = %s; SELECT pg_advisory_xact_lock(%s)",
            (f"{services.LOCK_SECONDS}s", services.lock_key(f"workspace/{user}")),
        )
        yield


@contextmanager
def opened(user: str) -> Iterator[tuple[Path, Bucket | None]]:
    """Yield the workspace's root, and its bucket if the root is a temporary copy."""
    if not in_bucket():
        yield root_of(Path(os.environ[BASE]), user), None
        return
    with TemporaryDirectory() as directory:
        token = _base.set(Path(directory))
        try:
            yield root_of(Path(directory), user), Bucket(user)
        finally:
            _base.reset(token)


def configuration(call: Call) -> Any:
    """Point the tool at the temporary copy, if there is one."""
    return layout(base) if (base := _base.get()) else call()


def operation(name: str) -> Callable[..., Any]:
    """Return the wrapper that runs the tool's method `name` on the shared workspace."""
    reads, writes = name in READERS, name in WRITERS

    def operate(call: Call, self: Any, path: str | None) -> Any:
        user = self._resolve_user_id()
        if not user or self._resolve_auto_login() or not is_shared():
            return call()
        migrate(user)
        with locked(user) if writes else nullcontext(), opened(user) as (root, bucket):
            if bucket:
                try:
                    target = self._validate_path(path or ".")
                except PermissionError as error:
                    return {"error": str(error), "path": path}
                services.wait(bucket.download(root, target if reads else None))
            result = call()
            if bucket and writes and "error" not in result:
                services.wait(bucket.upload(root, [target]))
            return result

    return operate


def merge(source: Path, root: Path) -> Iterator[Path]:
    """Copy a node's workspace into the shared one, and yield the new files. Nothing is replaced."""
    for file in sorted(source.rglob("*")):
        if file.is_symlink() or not file.is_file():
            continue
        name, content = file.relative_to(source), file.read_bytes()
        target = root / name
        if target.is_file() and target.read_bytes() == content:
            continue
        if target.exists() or any((root / parent).is_file() for parent in name.parents):
            target = root / f"conflict-{source.name[:8]}-{sha256(content).hexdigest()[:8]}" / name
        target.parent.mkdir(parents=True, exist_ok=True)
        partial = root / ".migrating"
        partial.write_bytes(content)
        yield partial.replace(target)


def migrate(user: str) -> None:
    """Share the workspace that a user has on this node, and set the original aside."""
    if not node_base().exists():
        return
    source = root_of(node_base(), user)
    if not any(path.is_file() for path in source.rglob("*")):
        return
    with locked(user), opened(user) as (root, bucket):
        # Another worker may have been first.
        if source.exists():
            if bucket:
                services.wait(bucket.download(root, root))
            added = list(merge(source, root))
            if bucket:
                services.wait(bucket.upload(root, added))
            source.rename(source.with_suffix(f".migrated-{time.time_ns()}"))


def migrate_all() -> None:
    """Migrate every account's workspace. The directories' names are hashes, so the accounts come from the database."""
    if all(path.suffix for path in node_base().glob("users/*")) or not is_shared():
        return
    with database() as cursor:
        cursor.execute('SELECT id::text FROM "user"')
        users = cursor.fetchall()
    for (user,) in users:
        try:
            migrate(user)
        except Exception as error:
            report(f"the workspace of user {user} stays on this node until its next use: {error!r}")


def erase(call: Call, identity: str) -> None:
    """Delete a person's workspace, also from the bucket."""
    call()
    if in_bucket():
        services.wait(Bucket(identity).delete())
