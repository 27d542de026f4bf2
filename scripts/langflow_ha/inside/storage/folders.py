"""With object storage, a user's folder on disk exists on one node only. List the bucket instead, or refuse the path."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from importlib import import_module
from pathlib import Path
from typing import Any

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services

NEEDS_NFS = (
    "would use the disk of one node, which the other nodes do not see. This site keeps files in object storage;"
    " only storage_backend: nfs shares files on disk."
)
_allowed: ContextVar[Any] = ContextVar("component_with_shared_files", default=None)


def folders_of(scopes: Iterable[object]) -> set[str]:
    """Since LangFlow 1.13.1, the scope `user-ID` also permits the earlier folder `ID`."""
    return {name for scope in map(str, scopes) for name in (scope, scope.removeprefix("user-"))}


@contextmanager
def allowed(component: object) -> Iterator[None]:
    """Lift the refusal for a component whose files are shared. LangFlow's own check still applies."""
    token = _allowed.set(component)
    try:
        yield
    finally:
        _allowed.reset(token)


def check_path(call: Call, resolved_path: str | Path, scope_ids: Any) -> Any:
    """Refuse paths in the caller's own folders. LangFlow refuses all others."""
    path = Path(resolved_path)
    own = folders_of(scope_ids or ()).intersection(path.parts)
    if own and not _allowed.get() and services.uses_bucket():
        error = import_module("lfx.utils.file_path_security").LocalFileAccessError
        raise error(f"The path to {path.name!r} {NEEDS_NFS}")
    return call()


def require_on_disk(call: Call, self: Any, *, file_list: Iterable[Any] = ()) -> Any:
    """Name the cause where a component would not find an upload, or would skip it."""
    if services.uses_bucket():
        paths = [file.path for file in file_list]
        paths.append(getattr(self, "service_account_json_file", None))
        if any(path and not Path(path).exists() for path in paths):
            raise ValueError(f"{self.display_name} {NEEDS_NFS}")
    return call()


def load_directory(call: Call, self: Any) -> Any:
    """Let Directory pass the path check; `list_files` supplies its files."""
    with allowed(self):
        return call()


def list_files(call: Call, path: str, load_hidden: bool, types: list[str]) -> list[str]:
    """List a folder that Directory has authorized. LangFlow's parsers accept storage keys in place of paths."""
    folder, base = Path(path), Path(services.settings().config_dir).resolve()
    if not (_allowed.get() and services.uses_bucket() and folder.is_relative_to(base)):
        return sorted(call())
    security = import_module("lfx.utils.file_path_security")
    own = folders_of(security.component_file_access_scopes(_allowed.get()))
    if folder.parent != base or folder.name not in own:
        raise ValueError(f"The folder {folder.name!r} {NEEDS_NFS}")
    owner = folder.name.removeprefix("user-").removeprefix("flow-")
    return [
        f"{scope}/{name}"
        for scope in sorted(own & {owner, f"user-{owner}", f"flow-{owner}"})
        for name in sorted(services.wait(services.storage().list_files(scope)))
        if Path(name).suffix[1:] in types and (load_hidden or not name.startswith("."))
    ]
