"""Find and record the cluster address of a node that the inventory gives by name."""

from __future__ import annotations

import json
import socket
import sys
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "scripts"))

from langflow_ha.controller.filters import addresses
from langflow_ha.controller.preflight.address import AmbiguousError, candidates, choose


def resolve(name: str) -> list[str]:
    """Return the IPv4 addresses that the controller finds for a name."""
    try:
        return socket.gethostbyname_ex(name)[2]
    except OSError:
        return []


class ActionModule(ActionBase):  # type: ignore[misc]
    """Arguments: `name`, by which the controller reaches the node; `vips`; `directory` of the record."""

    _supports_check_mode = True

    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        """Read the node's addresses, choose one and record it."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        host, given = str(task_vars["inventory_hostname"]), self._task.args
        directory = Path(given["directory"])
        seen = self._execute_module(
            module_name="ansible.legacy.command",
            module_args={"argv": ["ip", "-json", "-4", "address"]},
            task_vars=task_vars,
        )
        if seen.get("failed") or seen.get("rc"):
            return {**result, **seen, "failed": True, "changed": False}
        own = candidates(json.loads(seen["stdout"]), given["vips"])
        recorded = addresses.read(directory).get(host, "")
        try:
            address = choose(host, own, recorded, resolve(given["name"]))
            if address != recorded:
                addresses.record(directory, host, address)
        except AmbiguousError as error:
            return {**result, "failed": True, "msg": str(error)}
        except OSError as error:
            message = f"Cannot write {directory / addresses.FILE}: {error.strerror}. Set cluster_address of {host} to {address}."
            return {**result, "failed": True, "msg": message}
        Display().display(f"The cluster address of {host} is {address} ({addresses.FILE}).")
        return {**result, "changed": address != recorded}
