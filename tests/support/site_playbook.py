"""The real site.yml, and the playbooks that import it, with stubs for the roles."""

from __future__ import annotations

import json
from dataclasses import dataclass, field

import yaml
from langflow_ha import ROOT

from tests.support.upgrade import REAL, World

FURTHER_REAL = ("removal", "replacement", "shared_settings")
FURTHER = {
    "backup": ("first",),
    "background_runs": ("await",),
    "etcd": ("forget", "leave"),
    "haproxy": ("leave", "reload"),
    "keepalived": ("leave", "prove"),
    "langflow": ("superuser", "version"),
    "postgresql": ("retire",),
    "rotate_secrets": ("forget",),
    "valkey": ("forget", "remove_client", "retire"),
    "minio": ("healed", "retire", "running"),
    "node_code": ("retire",),
    "node_exporter": ("duration",),
    "pgbouncer": ("reload", "retire"),
    "preflight": ("address", "inventory"),
    "status_page": ("summary",),
    "tenant": ("check", "retire"),
    "tls": ("exclusive",),
}
STOPS = {
    "keepalived.service": "keepalived.service",
    "langflow.service": "langflow.service",
    "langflow-ha-*.service": "langflow-ha-runs.service",
}
"""Unit pattern → the matching unit on the departing node."""


@dataclass
class Leaving(World):
    """The two nodes of a `World` with stubs for every role of site.yml, and n3, which is to leave."""

    because: tuple[str, ...] = ()
    alive: bool = True
    units: tuple[str, ...] = ("langflow.service", "patroni.service", "valkey-server.service")
    """The units that run on the departing nodes."""
    leaving: tuple[str, ...] = ("n3",)
    balancers: tuple[str, ...] = ("n1", "n2")
    settings: dict[str, str] = field(default_factory=dict)

    def make(self) -> None:
        super().make()
        for role in FURTHER_REAL:
            (self.path / "roles" / role).symlink_to(ROOT / "roles" / role)

    def stand_ins(self) -> None:
        super().stand_ins()
        for role in (ROOT / "roles").iterdir():
            if role.name not in (*REAL, *FURTHER_REAL):
                for entry in ("main", *FURTHER.get(role.name, ())):
                    self.stand_in(role.name, entry)

    def tools(self) -> None:
        super().tools()
        status = {"verdict": {"can_fail_over": not self.because, "because": self.because}}
        self._tool("langflow-ha", f"echo '{json.dumps(status)}'; exit {int(bool(self.because))}")
        units = "; ".join(f"echo {unit} loaded active running" for unit in self.units)
        stops = "".join(
            f"list-unit-files*' {pattern}') echo {unit} enabled ;;\n"
            f"show*{unit}*) echo LoadState=loaded; echo ActiveState=active ;;\n"
            f"stop*{unit}*) echo {unit.removesuffix('.service')} stops >> {self.path}/log ;;\n"
            for pattern, unit in STOPS.items()
        )
        self._tool(
            "systemctl",
            f'case "$*" in list-units*) {units} ;;\n{stops}is-enabled*|disable*) ;; *) exit 1 ;; esac',
        )
        inventory = yaml.safe_load((self.path / "hosts.yml").read_text())
        inventory["all"]["vars"] |= {
            "shared_settings_file": f"{self.path}/nodes/{{{{ inventory_hostname }}}}/shared.json",
            **self.settings,
        }
        groups = inventory["all"]["children"]
        groups["etcd"] = groups["minio"] = {"hosts": {"n1": {}, "n2": {}}}
        groups["balancer"] = {"hosts": {name: {} for name in self.balancers}}
        away = {} if self.alive else {"ansible_connection": "ssh", "ansible_port": 1}
        groups["removed"] = {
            "hosts": {
                name: {
                    "ansible_host": "127.0.0.1",
                    "cluster_address": f"192.0.2.1{name[1]}",
                    **away,
                }
                for name in self.leaving
            }
        }
        (self.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
