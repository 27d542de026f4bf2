"""Write a file whose change restarts a service, unless the node's file differs only in comments.

It takes the arguments of `ansible.builtin.copy`, and renders a `src` that ends in .j2. The node's file keeps its
previous comments until the next real change, so its checksum and modification time cause no restart either.
"""

from __future__ import annotations

import base64
import sys
from pathlib import Path
from typing import Any

from ansible.plugins.action.copy import ActionModule as Copy
from ansible.template import trust_as_template
from ansible.utils.hashing import checksum_s

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.controller.site.comments import equivalent


class ActionModule(Copy):  # type: ignore[misc]
    """Provide the action under the class name that Ansible requires."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:
        """Copy the source or what it renders to."""
        arguments = self._task.args
        if arguments.get("src", "").endswith(".j2"):
            source = self._find_needle("templates", arguments.pop("src"))
            arguments["content"] = self._render(source, task_vars or {})
        return super().run(tmp, task_vars)

    def _render(self, source: str, variables: dict[str, Any]) -> str:
        # The template lookup would make a deep copy of all variables for each file.
        templar = self._templar.copy_with_new_env(
            searchpath=[str(Path(source).parent)],
            available_variables={"ansible_managed": "Ansible managed", **variables},
        )
        text = trust_as_template(self._loader.get_text_file_contents(source))
        return str(templar.template(text, escape_backslashes=False) or "")

    def _wanted(self) -> bytes:
        if "content" in self._task.args:
            return str(self._task.args["content"]).encode()
        return Path(self._find_needle("files", self._task.args["src"])).read_bytes()

    def _execute_remote_stat(self, path: str, all_vars: Any, *more: Any, **options: Any) -> Any:
        """Report the wanted checksum for an equivalent file, so that `copy` sets only its owner and mode."""
        status = super()._execute_remote_stat(path, all_vars, *more, **options)
        wanted = self._wanted()
        if status.get("isreg") and status["checksum"] != checksum_s(wanted):
            read = self._execute_module("ansible.legacy.slurp", {"src": path}, task_vars=all_vars)
            if "content" in read and equivalent(path, base64.b64decode(read["content"]), wanted):
                status["checksum"] = checksum_s(wanted)
        return status
