"""Pass the observations of all nodes to the checks of langflow_ha.controller.preflight.nodes."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "scripts"))

from langflow_ha.controller.filters.values import plain
from langflow_ha.controller.preflight import daemons, external_database, members
from langflow_ha.controller.preflight.artefacts import bundle_problems, manifest_problems
from langflow_ha.controller.preflight.model import Problem
from langflow_ha.controller.preflight.nodes import from_result, notes, problems
from langflow_ha.controller.preflight.report import count, lines, note_lines
from langflow_ha.controller.preflight.specs import load_specs


class ActionModule(ActionBase):  # type: ignore[misc]
    """Fails with all problems of the play's nodes, from the registered results `observed` and `reported`."""

    _supports_check_mode = True
    _requires_connection = False

    def _probed(self, task_vars: Any) -> dict[str, Any]:
        return {
            str(host): plain(task_vars["hostvars"][host].get(self._task.args["probed"], {}))
            for host in task_vars["ansible_play_hosts"]
        }

    def _database_problems(self, database: dict[str, Any], task_vars: Any) -> list[Problem]:
        if not database:
            return []
        hostvars, given = task_vars["hostvars"], self._task.args
        clients = (hostvars[host] for host in task_vars["groups"]["langflow"])
        needed = external_database.needed_connections(clients, load_specs())
        probed = self._probed(task_vars)
        return list(external_database.problems(database, probed, needed, dumps=given["dumps"]))

    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        """Validate all nodes of the play together."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        hosts = [str(host) for host in task_vars["ansible_play_hosts_all"]]
        registered = self._task.args["observed"]
        hostvars = task_vars["hostvars"]
        nodes = {host: from_result(plain(hostvars[host].get(registered, {}))) for host in hosts}
        # A balancer that --limit excludes, or one that is being removed, may legitimately own the VIP.
        balancers = set(task_vars["groups"].get("balancer", []))
        complete = balancers <= set(hosts) and not self._task.args["leaving"]
        skip = self._task.args.get("skip") or []
        take_over = plain(self._task.args["take_over"])
        installed = {
            host: plain(hostvars[host].get(self._task.args["daemons"], {})) for host in hosts
        }
        foreign = {host: seen.get("foreign", []) for host, seen in installed.items()}
        releases = {host: seen.get("old_release", "") for host, seen in installed.items()}
        leaving = {
            host: [unit for d in found if d["name"] in take_over for unit in d["units"]]
            for host, found in foreign.items()
        }
        nodes = {host: node.without(leaving[host]) for host, node in nodes.items()}
        found = problems(nodes, complete=complete, skip=skip)
        reported = {
            host: plain(hostvars[host].get(self._task.args["reported"], {})) for host in hosts
        }
        known = (
            plain(self._task.args[name]) for name in ("members", "removed", "leaving", "site_name")
        )
        found += members.problems(members.from_results(reported, *known), skip)
        refused = [*daemons.problems(foreign, take_over), *daemons.too_old(releases)]
        found += [p for p in refused if p.check not in skip]
        database = plain(self._task.args.get("database", {}))
        faults = list(external_database.switched(database, reported.values()))
        faults += self._database_problems(database, task_vars)
        found += [p for p in faults if p.check not in skip]
        found += bundle_problems(nodes.values())
        for manifest in self._task.args.get("manifests") or []:
            found += manifest_problems(Path(str(manifest)))
        if not found:
            risks = external_database.notes(database, self._probed(task_vars)) if database else ()
            for text, colour in note_lines([*notes(nodes, skip), *risks]):
                Display().display(text, color=colour)
            return {**result, "changed": False, "msg": f"All {len(nodes)} nodes passed the checks."}
        for text, colour in lines(found, "the nodes"):
            Display().display(text, color=colour)
        if any(problem.check == external_database.SETUP for problem in found):
            Display().display(external_database.setup_sql(database))
        return {**result, "failed": True, "msg": f"{count(found)}, listed above"}
