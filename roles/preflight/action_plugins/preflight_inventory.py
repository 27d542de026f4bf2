"""Run the checks of langflow_ha.controller.preflight.inventory without connecting to a node."""

from __future__ import annotations

import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "scripts"))

from langflow_ha.controller.preflight import ansible_version
from langflow_ha.controller.preflight.checks import internals
from langflow_ha.controller.preflight.gather import (
    file_reader,
    host_variables,
    places,
    read_pair,
    site_hosts,
)
from langflow_ha.controller.preflight.inventory import notes, problems
from langflow_ha.controller.preflight.model import Problem, World
from langflow_ha.controller.preflight.report import count, lines, note_lines
from langflow_ha.controller.preflight.specs import load_specs, wiring
from langflow_ha.controller.preflight.variables import Variables


class ActionModule(ActionBase):  # type: ignore[misc]
    """Fails with every problem of the inventory; argument `skip` names checks to leave out."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        """Check the inventory that the play runs with."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        foreign, skip = (self._task.args.get(name) or [] for name in ("foreign", "skip"))
        # First, because the other checks use Ansible's API.
        running = task_vars["ansible_version"]["full"]
        unsupported = ansible_version.problems(running, ansible_version.supported())
        if unsupported and ansible_version.CHECK not in skip:
            return {**result, **_refuse(unsupported, "the controller")}
        hostvars, groups = task_vars["hostvars"], task_vars["groups"]
        specs, wired = load_specs(), wiring()
        ignored = {*wired, *foreign}
        hosts = {
            host: host_variables(hostvars.raw_get(host), hostvars[host].__getitem__, specs, ignored)
            for host in site_hosts(groups)
        }
        site = (
            hosts,
            {group: list(members) for group, members in groups.items()},
            specs,
            specs.names() | set(wired),
            World(
                datetime.now(UTC),
                file_reader(Path(task_vars.get("playbook_dir", ".")), self._loader),
                read_pair(hosts, groups, hostvars, self._loader, specs, ignored),
            ),
        )
        found = problems(*site, skip)
        if not found:
            inventory = self._task.get_variable_manager()._inventory
            nodes = [inventory.get_host(host) for host in hosts]
            given = places(nodes, self._loader, task_vars["ansible_inventory_sources"])
            given = {name: where for name, where in given.items() if name not in foreign}
            warnings = internals.notes(Variables(specs, wired), given, hosts, groups)
            for text, colour in note_lines([*notes(*site), *warnings]):
                Display().display(text, color=colour)
            return {
                **result,
                "changed": False,
                "msg": f"The inventory of {len(hosts)} hosts is valid.",
            }
        return {**result, **_refuse(found, "the inventory")}


def _refuse(found: list[Problem], subject: str) -> dict[str, Any]:
    for text, colour in lines(found, subject):
        Display().display(text, color=colour)
    return {"failed": True, "msg": f"{count(found)}, listed above"}
