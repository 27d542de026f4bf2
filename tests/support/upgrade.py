"""Real playbooks and roles on two nodes in a directory, with stubs for the roles that do the work."""

from __future__ import annotations

import json
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

NODES = ("n1", "n2")
"""The first node owns the VIP."""
OLD, NEW = "1.12.8", "1.13.0"
ENTRIES = {
    "langflow": (
        "retire",
        "check",
        "install",
        "stop",
        "configure",
        "migrate",
        "rollback",
        "start",
        "restart",
        "turn",
    ),
    "drain": ("mark", "wait", "unmark"),
    "haproxy": ("drain", "undrain", "restart"),
    "health_agent": ("await_others", "restart", "await"),
    "verify": ("main", "flow", "providers"),
    "postgresql": ("databases", "hand_over", "restart", "await", "wait"),
    "valkey": ("hand_over", "restart", "wait"),
    "keepalived": ("locate", "restart", "drain", "await"),
    "etcd": ("restart", "await"),
    "minio": ("restart", "wait", "fill", "await_heal"),
    "backend_proxy": ("restart", "wait"),
    "alertmanager": ("silence", "lift"),
    "flows": ("main",),
    "flow_report": ("main",),
    "restore": tuple(p.stem for p in (ROOT / "roles/restore/tasks").glob("*.yml")),
}
REAL = ("upgrade", "maintenance", "switchover", "canary", "confirm")
"""The roles under test."""
DOES = {
    "langflow configure": "ln -sfn {{ upgrade_directory }}/releases/{{ upgrade_version }}-abc {{ upgrade_directory }}/current",
    "langflow rollback": "ln -sfn {{ langflow_former_release }} {{ upgrade_directory }}/current",
    "langflow migrate": "echo new > {{ world }}/schema",
    "restore bootstrap": "echo old > {{ world }}/schema",
}
"""What a stub does besides logging its call."""
THROUGH = [
    "haproxy drain n1",
    "haproxy drain n2",
    "langflow stop",
    "langflow configure",
    "langflow start",
    "verify flow",
    "haproxy undrain n1",
    "haproxy undrain n2",
]
"""The calls for one node in a rolling upgrade."""
RETURNED = ["langflow stop", "langflow rollback", "langflow start", "haproxy undrain n1", "haproxy undrain n2"]  # fmt: skip
"""The calls for a drained node that is rolled back."""
DETAIL = {
    "postgresql hand_over": " {{ postgresql_successor | default('') }}",
    "langflow migrate": "{{ ' ' ~ langflow_instance if langflow_instance is defined else '' }}",
    "haproxy": " {{ balancer | default('') }}",
    "flows": " {{ flows_verb }} {{ flows_lfx }}",
    "alertmanager silence": " {{ alertmanager_address }} {{ alertmanager_silence_name }} {{ alertmanager_silence_duration }} {{ alertmanager_silence_matchers | flatten | join('; ') }}",
    "alertmanager lift": " {{ alertmanager_address }} {{ alertmanager_silence_name }}",
    "restore main": " {{ restore_what }} {{ restore_type }} {{ restore_target }} {{ restore_backup }} {{ restore_confirm }}",
}


@dataclass
class World:
    """Two nodes in a directory: releases, a link to the current one, and a schema that they share."""

    path: Path
    facts: Path
    """Ansible's fact cache. All worlds share it, because all their nodes are this machine."""
    pending: list[str] = field(default_factory=list)
    harms: dict[str, list[str]] = field(default_factory=dict)
    healthy: bool = True
    primary: str = "n1"
    backups: str = '{"refusals": []}'
    traffic: dict[str, str] = field(default_factory=dict)
    """The state of each node's LangFlow on the balancers."""
    monitoring: tuple[str, ...] = NODES
    further: tuple[str, ...] = ()
    """More groups, each with every node."""
    unasked: tuple[str, ...] = ()
    """Nodes that `langflow-ha status` could not query."""
    point: str = '{"point": "\'"$2"\'", "backup": "B1"}'
    verdict: tuple[int, str] = (3, "undecided: not enough requests")
    """Exit code and output of `langflow-ha canary`."""
    fails: str = ""
    """`node role entry` of the call that fails; `any` is any node."""
    entries: dict[str, tuple[str, ...]] = field(default_factory=ENTRIES.copy)
    """The stubbed entry points, by role."""

    loses: str = ""
    """`node role entry` of the call during which the node is lost; `first` is the first node that migrates."""
    gives_up: str = ""
    """The node whose LangFlow fails its first start."""

    def make(self) -> None:
        for node in NODES:
            releases = self.path / "nodes" / node / "releases"
            for version, known in ((OLD, "old"), (NEW, "old new")):
                (releases / f"{version}-abc").mkdir(parents=True)
                (releases / f"{version}-abc" / "known").write_text(known)
            (releases.parent / "current").symlink_to(releases / f"{OLD}-abc")
        (self.path / "schema").write_text("old")
        (self.path / "roles").mkdir()
        for role in REAL:
            (self.path / "roles" / role).symlink_to(ROOT / "roles" / role)
        hosts = {
            "n1": {"upgrade_vip": "127.0.0.1", "cluster_address": "192.0.2.11"},
            "n2": {"upgrade_vip": "192.0.2.1", "cluster_address": "192.0.2.12"},
        }
        groups = (
            "cluster",
            "langflow",
            "balancer",
            "postgresql",
            "valkey",
            "monitoring",
            *self.further,
        )
        members = {"cluster": hosts, "monitoring": {name: {} for name in self.monitoring}}
        inventory = {
            "all": {
                "vars": {
                    "ansible_connection": "local",
                    "ansible_python_interpreter": sys.executable,
                    "site_name": "blue",
                    "vip_ipv4": "192.0.2.100/24",
                    "backup_target": "directory",
                },
                "children": {
                    g: {"hosts": members.get(g, {name: {} for name in hosts})} for g in groups},
            }
        }  # fmt: skip
        (self.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
        (self.path / "log").write_text("")
        self.tools()

    def upgraded(self, **noted: Any) -> None:
        """Put both nodes in the state after an upgrade with a migration. `noted` is added to the upgrade record."""
        (self.path / "schema").write_text("new")
        for node in NODES:
            directory = self.path / "nodes" / node
            record = {
                "version": OLD,
                "release": f"{directory}/releases/{OLD}-abc",
                "to": NEW,
                "schema": ["old"],
                "at": "2026-11-24T22:10:00+00:00",
                "point": "then",
                "backup": "B1",
            }
            (directory / "upgrade.json").write_text(json.dumps(record | noted))
            (directory / "current").unlink()
            (directory / "current").symlink_to(directory / f"releases/{NEW}-abc")

    def tools(self) -> None:
        """Write the commands that the role calls."""
        judged = json.dumps({"pending": self.pending, "harms": self.harms, "heads": ["new"]})
        compared = json.dumps({"lines": [f"verdict: {self.verdict[1]}"]})
        because = [] if self.healthy else ["no LangFlow that is ready"]
        status = json.dumps(
            {
                "verdict": {
                    "can_fail_over": self.healthy,
                    "because": because,
                    "warnings": ["n2: x"],
                },
                "summary": {
                    "vip_owners": ["n1"],
                    "postgresql_primaries": [self.primary],
                    "valkey_masters": ["n2"],
                    "synchronous_standbys": ["n2"],
                },
                "nodes": [
                    {
                        "name": n,
                        "groups": ["cluster", *self.further],
                        "traffic": self.traffic.get(n, "UP"),
                        "error": "no answer" if n in self.unasked else "",
                    }
                    for n in NODES
                ],
            }
        )
        self._tool(
            "langflow-ha",
            f"case $1 in bundle) echo '{judged}'; exit {3 if self.harms else 0} ;;"
            f" status) echo '{status}'; exit {int(not self.healthy)} ;;"
            f""" canary) echo "$*" > {self.path}/compared; echo '{compared}'; exit {self.verdict[0]} ;; esac""",
        )
        for node in NODES:
            # The traffic share is stored in a file, as on a real node.
            share = f"{self.path}/nodes/{node}/share"
            self._tool(
                f"nodes/{node}/agent",
                f"case $2 in on) echo $4 > {share} || exit 1 ;; off) rm -f {share} ;; esac\n"
                f'test -e {share} && echo "canary is on, with $(cat {share}) % of it" || echo canary is off',
            )
        self._tool("systemctl", f"test ! -e {self.path}/stopped")
        self._tool("keeper", f"case $1 in point) echo '{self.point}' ;; plan) echo '{self.backups}' ;; esac")  # fmt: skip
        self._tool(
            "agent",
            f"case $2 in show) test -e {self.path}/out && echo maintenance is on || echo maintenance is off ;;"
            f" on) touch {self.path}/out ;; off) rm {self.path}/out ;; esac",
        )
        self._tool(
            "admin",
            f'case "$1" in schema) cat {self.path}/schema ;; migration-preflight) exit 2 ;;\n'
            f'--release) grep -qw "$(cat {self.path}/schema)" "$2/known" ;; esac',
        )

    def _tool(self, name: str, script: str) -> None:
        (self.path / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.path / name).chmod(0o755)

    def stand_ins(self) -> None:
        """Write the stub roles, which only log their calls and fail where the test asks."""
        for role, entries in self.entries.items():
            for entry in entries:
                self.stand_in(role, entry)

    def stand_in(self, role: str, entry: str) -> None:
        name = f"{role} {entry}"
        detail = DETAIL.get(name, DETAIL.get(role, ""))
        # A lookup runs on the controller. A module for each call would add a minute to the test.
        does = f"{DOES[name]}; " if name in DOES else ""
        line = f"{{{{ inventory_hostname }}}} {name}{detail}"
        command = f"{{% set command %}}{does}echo '{line}' >> {{{{ world }}}}/log{{% endset %}}"
        note = {
            "name": f"Note {name}",
            "ansible.builtin.debug": {"msg": f"{command}{{{{ lookup('pipe', command) }}}}"},
            "when": "not ansible_check_mode",
        }
        # Added only where a failure is wanted, because a skipped task is as slow as one that runs.
        fail = {
            "name": f"Fail {name}",
            "ansible.builtin.fail": {"msg": "as wanted.\n"},
            "when": f"fails in [inventory_hostname ~ ' {name}', 'any {name}']",
        }
        first = "groups['upgrade_migrating'] | default(['']) | first"
        lost = f"loses in [inventory_hostname ~ ' {name}', ('first' if inventory_hostname == {first} else '-') ~ ' {name}']"
        lose = [
            {
                "name": f"Lose the node in {name}",
                "ansible.builtin.set_fact": {
                    "ansible_connection": "ssh",
                    "ansible_host": "127.0.0.1",
                    "ansible_port": 1,
                },
                "when": lost,
            },
            {"name": f"Reach the node in {name}", "ansible.builtin.ping": None, "when": lost},
        ]
        tried = self.path / "tried"
        again = {
            "name": "Give up the first try",
            "ansible.builtin.command": {
                "argv": ["sh", "-c", f"rmdir {tried} || {{ mkdir {tried}; exit 1; }}"]
            },
            "register": "__tried",
            "until": "__tried is success",
            "retries": "{{ langflow_start_tries | int - 1 }}",
            "delay": 0,
            "when": f"inventory_hostname == '{self.gives_up}'",
        }
        harm = [
            *([again] if self.gives_up and name == "langflow start" else []),
            *([fail] if self.fails.endswith(f" {name}") else []),
            *(lose if self.loses.endswith(f" {name}") else []),
        ]
        key = {"restore main": "restorer", "keepalived locate": "vip_owner"}.get(name, "")
        group = {
            "name": "Group the nodes",
            "ansible.builtin.group_by": {
                "key": f"{key}_{{{{ (inventory_hostname == 'n1') | lower }}}}"
            },
        }
        directory = self.path / "roles" / role
        # The stub would be written into the project's own role.
        assert not directory.is_symlink(), (
            f"{role} links to the project's own role and cannot be stubbed"
        )
        tasks = directory / "tasks"
        tasks.mkdir(parents=True, exist_ok=True)
        (tasks / f"{entry}.yml").write_text(
            yaml.safe_dump([note, *harm, *([group] if key else [])])
        )

    def run(self, playbook: str, *options: str, version: str = NEW) -> str:
        """Run a playbook, set `code` and return the output."""
        self.tools()
        self.stand_ins()
        extra = {
            "world": str(self.path),
            "fails": self.fails,
            "loses": self.loses,
            "langflow_version": version,
            "upgrade_yes": "blue",
            "__patience": 1,
            "upgrade_directory": f"{self.path}/nodes/{{{{ inventory_hostname }}}}",
            "upgrade_admin": f"{self.path}/admin",
            "__controller_command": f"{self.path}/langflow-ha",
            "upgrade_backup_command": f"{self.path}/keeper",
            "maintenance_command": f"{self.path}/agent",
            "maintenance_note": f"{self.path}/nodes/{{{{ inventory_hostname }}}}/noted",
            "update_packages_note": f"{self.path}/nodes/{{{{ inventory_hostname }}}}/noted",
            "canary_agent": f"{self.path}/nodes/{{{{ inventory_hostname }}}}/agent",
            "upgrade_dependent_units": [],
            "upgrade_databases": ["n1"],
        }
        done = run_playbook(
            f"--inventory={self.path}/hosts.yml",
            f"--extra-vars={json.dumps(extra)}",
            *options,
            ROOT / "playbooks" / playbook,
            timeout=1800,  # it runs beside other work, at a low priority
            path=self.path,
            ANSIBLE_ROLES_PATH=str(self.path / "roles"),
            ANSIBLE_CACHE_PLUGIN="jsonfile",
            ANSIBLE_CACHE_PLUGIN_CONNECTION=str(self.facts),
            ANSIBLE_PIPELINING="1",
        )
        self.code = done.returncode
        return said(done)

    @property
    def log(self) -> list[str]:
        """The calls in order, except silences, the flow report and the drain of runs."""
        return [
            line
            for line in self._lines
            if line.split()[1:2] not in (["alertmanager"], ["drain"], ["flow_report"])
        ]

    def calls_with_drain(self, node: str) -> list[str]:
        """Return a node's calls to the roles drain, haproxy, langflow and tenant."""
        roles = tuple(f"{node} {role} " for role in ("drain", "haproxy", "langflow", "tenant"))
        return [line.removeprefix(f"{node} ") for line in self._lines if line.startswith(roles)]

    @property
    def silences(self) -> list[str]:
        """The Alertmanager calls: entry point, address, name of the work, and for a silence its duration and alerts."""
        return [line.split(" alertmanager ")[1] for line in self._lines if " alertmanager " in line]

    @property
    def _lines(self) -> list[str]:
        return (self.path / "log").read_text().splitlines()

    def calls(self, node: str, *roles: str) -> list[str]:
        """Return the calls for a node, without the node's name."""
        mine = [line.removeprefix(f"{node} ") for line in self.log if line.startswith(f"{node} ")]
        return [line for line in mine if not roles or line.split()[0] in roles]

    def shares(self) -> dict[str, str]:
        """Return the nodes with a reduced traffic share, and that share as a percentage of a full one."""
        files = {node: self.path / "nodes" / node / "share" for node in NODES}
        return {node: file.read_text().strip() for node, file in files.items() if file.exists()}

    def versions(self) -> list[str]:
        links = [(self.path / "nodes" / node / "current").readlink() for node in NODES]
        return [link.name.removesuffix("-abc") for link in links]
