"""Give components that use the local disk the same files on every node."""

from collections.abc import Callable
from threading import Thread
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call, parameters, wrap
from langflow_ha.inside.storage import folders, workspaces, write_file

# LangFlow builds a new class from each flow's source text, so a component is recognized by its methods.
COMPONENTS: dict[str, dict[str, Callable[..., Any]]] = {
    "save_file:SaveToFileComponent": {
        "_save_to_local": write_file.save,
        "_adjust_file_path_with_format": write_file.staged_path,
        "_upload_file": write_file.upload,
    },
    "filesystem:FileSystemToolComponent": {
        "_isolation_config": workspaces.configuration,
        **{name: workspaces.operation(name) for name in workspaces.OPERATIONS},
    },
}
# These open an upload's storage key as a path, without LangFlow's path check.
OPENS_UPLOADS = {
    "DoclingInlineComponent": "process_files",
    "DoclingRemoteComponent": "process_files",
    "BigQueryExecutorComponent": "execute_sql",
}
CALLED = (
    "directory:DirectoryComponent.load_directory",
    "directory:DirectoryComponent._resolve_directory_path",
    "directory:retrieve_file_paths",
    "save_file:SaveToFileComponent._get_file_format_for_location",
    "save_file:SaveToFileComponent._save_message",
    "filesystem:FileSystemToolComponent._resolve_user_id",
    "filesystem:FileSystemToolComponent._resolve_auto_login",
    "filesystem:FileSystemToolComponent._validate_path",
    "_filesystem_isolation:load_isolation_config(env, default_config_dir)",
    "_filesystem_namespace:load_or_create_pepper",
    "_filesystem_namespace:compute_user_namespace(pepper)",
)


def wrap_component(call: Call, cls: type) -> None:
    """Wrap the methods of each new component class."""
    call()
    for methods in COMPONENTS.values():
        if methods.keys() <= vars(cls).keys():
            for name, wrapper in methods.items():
                wrap(cls, name, wrapper)
    if {"load_directory", "_resolve_directory_path"} <= vars(cls).keys():
        wrap(cls, "load_directory", folders.load_directory)
    if (method := OPENS_UPLOADS.get(cls.__name__, "")) in vars(cls):
        wrap(cls, method, folders.require_on_disk)


async def serve(call: Call) -> None:
    """Start the migration beside the server."""
    Thread(target=workspaces.migrate_all, name="migrate-workspaces", daemon=True).start()
    await call()


PATCHES = [
    Patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.__init_subclass__": wrap_component},
        needs=(
            *(
                f"{workspaces.PACKAGE}.{component}.{name}({', '.join(p.name for p in parameters(wrapper))})"
                for component, methods in COMPONENTS.items()
                for name, wrapper in methods.items()
            ),
            *(f"{workspaces.PACKAGE}.{name}" for name in CALLED),
            "langflow.api.v2.files:upload_user_file(file, session, current_user, storage_service, settings_service)",
            "langflow.services.database.models.user.crud:get_user_by_id",
            "langflow.services.storage.s3:S3StorageService.bucket_name",
            "langflow.services.storage.s3:S3StorageService.prefix",
            "lfx.services.deps:get_storage_service",
            "lfx.utils.async_helpers:run_until_complete",
        ),
        kind="correctness",
        reason="Write File would lose appended lines, and the File System tool would have other files on each node.",
    ),
    Patch(
        target="lfx.base.data.utils",
        wraps={"retrieve_file_paths": folders.list_files},
        kind="correctness",
        reason="Directory would list one node's disk instead of the uploads.",
    ),
    Patch(
        target="lfx.utils.file_path_security",
        wraps={"enforce_local_file_access": folders.check_path},
        needs=(
            "LocalFileAccessError",
            "component_file_access_scopes",
        ),
        kind="correctness",
        reason="Components with a path on disk would answer differently on each node.",
    ),
    Patch(
        target="uvicorn.server",
        wraps={"Server.main_loop": serve},
        kind="correctness",
        reason="Workspaces that are on one node would stay there until their users reach it.",
    ),
    Patch(
        target="langflow.services.data_subjects.storage_steps",
        wraps={"_remove_fs_sandbox": workspaces.erase},
        kind="correctness",
        reason="Erasing a person's data would leave their workspace in the bucket.",
        since="1.13",
    ),
]
