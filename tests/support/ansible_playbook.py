"""A fast `ansible-playbook` for tests, which starts once and forks for each playbook.

With stub roles, most of the time would go into starting Ansible and an interpreter for each module.
So local modules run inside the worker, with unchanged arguments. Other connections, and modules
that may need another interpreter, run as usual.
"""

from __future__ import annotations

import gc
import json
import os
import runpy
import sys
import tempfile
from importlib import import_module
from pathlib import Path
from typing import IO, Any

import ansible.cli.playbook
from ansible import constants
from ansible.executor.module_common import _BuiltModule
from ansible.module_utils import basic
from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import (
    become_loader,
    callback_loader,
    connection_loader,
    filter_loader,
    init_plugin_loader,
    shell_loader,
    test_loader,
)

HERE = frozenset({"command", "copy", "file", "find", "getent", "ping", "setup", "slurp", "stat", "systemd", "systemd_service"})  # fmt: skip
PROFILE = "legacy"
"""The serialisation profile for module arguments."""
_build, _execute = ActionBase._configure_module, ActionBase._low_level_execute_command


def configure_module(
    self: Any, module_name: str, module_args: dict[str, Any], task_vars: dict[str, Any]
) -> tuple[Any, str]:
    """Skip building the payload of a local module, which needs only its arguments."""
    collection, _, name = module_name.rpartition(".")
    known = collection in ("", "ansible.builtin", "ansible.legacy") and name in HERE
    if not known or self._connection.transport != "local" or self._task.async_val:
        return _build(self, module_name, module_args, task_vars)  # type: ignore[no-any-return]
    if name == "setup":
        # No role needs more facts, and Ansible copies all of them for every task.
        module_args["gather_subset"] = ["!all"]
    encoder = get_module_encoder(PROFILE, Direction.CONTROLLER_TO_MODULE)
    told = json.dumps({"ANSIBLE_MODULE_ARGS": module_args}, cls=encoder).encode()
    self.runs_here = (name, told)
    built = _BuiltModule(
        b_module_data=told,
        module_style="new",
        shebang=f"#!{sys.executable}",
        serialization_profile=PROFILE,
    )
    return built, name


def low_level_execute_command(
    self: Any, cmd: str, *further: Any, in_data: bytes | None = None, **options: Any
) -> dict[str, Any]:
    """Run the module that was not built, or else the command."""
    module: Any = getattr(self, "runs_here", None)
    if in_data is None or module is None or in_data is not module[1]:
        return _execute(self, cmd, *further, in_data=in_data, **options)  # type: ignore[no-any-return]
    environment: dict[str, str] = {}
    self._compute_environment_string(environment)
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as error:
        child = os.fork()
        if not child:
            _be_module(module[0], module[1], environment, self._loader.get_basedir(), out, error)
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        said = []
        for file in (out, error):
            file.seek(0)
            said.append(file.read().decode(errors="replace"))
    return {"rc": code, "stdout": said[0], "stderr": said[1]}


def _be_module(
    name: str,
    told: bytes,
    environment: dict[str, str],
    directory: str,
    out: IO[bytes],
    error: IO[bytes],
) -> None:
    """Run the module in this process, and exit."""
    code = 1
    try:
        _speak_to(out, error)
        # A worker has replaced the standard streams of its process.
        sys.stdin, sys.stdout, sys.stderr = os.fdopen(0), os.fdopen(1, "w"), os.fdopen(2, "w")
        os.chdir(directory)
        os.environ.update(environment)
        basic._ANSIBLE_ARGS, basic._ANSIBLE_PROFILE = told, PROFILE
        runpy.run_module(f"ansible.modules.{name}", run_name="__main__", alter_sys=True)
    except SystemExit as end:
        code = int(end.code or 0)
    except BaseException:
        sys.excepthook(*sys.exc_info())
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)


def _speak_to(out: IO[bytes], error: IO[bytes]) -> None:
    with Path(os.devnull).open("rb") as nothing:
        for number, file in enumerate([nothing, out, error]):
            os.dup2(file.fileno(), number)


def prepare() -> None:
    """Preload what every run needs."""
    init_plugin_loader()
    ansible.cli.init_plugin_loader = lambda *_: None
    for collection in ("builtin", "posix"):
        import_module(f"ansible_collections.ansible.{collection}")
    for loader in (filter_loader, test_loader):
        list(loader.all())
    # Otherwise every run parses the documentation of each of these plugins.
    for loader in (become_loader, connection_loader, shell_loader):
        list(loader.all(class_only=True))
    callback_loader.get("default", class_only=True)
    import_module("ansible.module_utils.facts.default_collectors")
    # Otherwise each run's garbage collector scans, and so copies, all of this.
    gc.freeze()


def serve() -> None:
    """Read one playbook request per line, run it, and answer with its exit code."""
    for line in sys.stdin:
        child = os.fork()
        if not child:
            run(**json.loads(line))
        print(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), flush=True)


def run(arguments: list[str], environment: dict[str, str], out: str, error: str) -> None:
    """Run `ansible-playbook` in this process, and exit with its code."""
    with Path(out).open("wb") as for_out, Path(error).open("wb") as for_error:
        _speak_to(for_out, for_error)
    os.environ.clear()
    os.environ.update(environment)
    # These settings were read from the environment when the server started.
    for name in constants.config.get_configuration_definitions():
        value = constants.config.get_config_value(name, variables=vars(constants))
        constants.set_constant(name, value)
    sys.argv = ["ansible-playbook", *arguments]
    ansible.cli.playbook.main()


ActionBase._configure_module = configure_module
ActionBase._low_level_execute_command = low_level_execute_command

if __name__ == "__main__":
    prepare()
    serve()
