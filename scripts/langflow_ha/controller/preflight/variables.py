"""Tell settings from internal variables, by how the playbooks and roles use each."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import Any

from langflow_ha import ROOT
from langflow_ha.controller.kit_files import read_yaml
from langflow_ha.controller.preflight.specs import Option, Specs

FREE_PORTS = {
    "dns_failover_rfc2136_port",
    "backup_scratch_port",
    "log_store_inner_port",
    "minio_console_port",
    "prometheus_long_port",
}
"""Ports that only their own role uses."""
SHARED_NAME = re.compile(
    r"(^|_)(port|unit|bucket|instance|run_as|tls_group|node_header|(database|valkey)_host"
    r"|minio_region|spool_directory"
    r"|(database|master|node|superuser)_name|(prometheus|alertmanager|log_store)_user)$"
)
"""Endings of the variables by which components find each other."""
ONE_VALUE = re.compile(
    r"postgresql_(version|patroni_\w+|max\w+|synchronous_node_count|shared_buffers|effective_cache_size"
    r"|two_copies"
    r"|member_slots_ttl|archive_timeout|(extra_)?parameters|dynamic_config|application_configuration"
    r"|replication_name|rewind_name|rest_user)"
    r"|etcd_(heartbeat_interval|election_timeout)_ms|minio_drives|backup_retention_\w+"
    r"|langflow_(s3_prefix|background_lease_ttl|background_retention_days|max_flow_versions)"
    r"|retention_\w+_days"
)
"""Settings of something that a role's hosts share: Patroni's configuration in etcd, a protocol, or stored data."""
CONTROLLER_ROLES = {
    *("bundle", "drill", "overload"),
    *("certificate_schedule", "drill_schedule", "flows_schedule"),
}
"""These run on localhost, which is in no group."""
GROUP = re.compile(r"__(?:members|is)\.(\w+)|groups\['(\w+)'\]|'(\w+)' in group_names")
EXPRESSION = re.compile(r"{{.*?}}|{%.*?%}", re.S)


class Kind(Enum):
    """Who decides the value of a variable. All but SETTING are internal."""

    SETTING = auto()
    DERIVED = auto()
    """The wiring in playbooks/group_vars computes it."""
    ARGUMENT = auto()
    """A playbook or role passes it to the role that it calls."""
    FIXED = auto()
    """Other components rely on its default."""


def _passes(node: Any, name: str) -> bool:
    """Tell whether a play or task has `name` in its `vars`, or among a role's parameters."""
    if isinstance(node, dict):
        passed = {*(node.get("vars") or ()), *(node if "role" in node else ())}
        return name in passed or _passes(list(node.values()), name)
    return isinstance(node, list) and any(_passes(item, name) for item in node)


@dataclass(frozen=True)
class Variables:
    """The kit's variables. Files are parsed on demand, because preflight asks about only a few names."""

    specs: Specs
    wiring: Mapping[str, Any]
    root: Path = ROOT

    @cached_property
    def options(self) -> dict[str, tuple[str, Option]]:
        """The role and the spec of each variable."""
        found: dict[str, tuple[str, Option]] = {}
        for role, entries in self.specs.roles.items():
            for entry in entries.values():
                for name, option in entry.items():
                    found.setdefault(name, (role, option))
        return found

    @cached_property
    def role_groups(self) -> dict[str, list[str]]:
        """The groups to which site.yml deploys each role."""
        return {
            entry["role"] if isinstance(entry, dict) else entry: [
                # No inventory has this group: the playbooks form it for an external database.
                group
                for group in play["hosts"].split(":")
                if group != "database_clients"
            ]
            for play in read_yaml(self.root / "playbooks/site.yml")
            for entry in play.get("roles", ())
        }

    @cached_property
    def _code(self) -> list[tuple[str, Path, str]]:
        """The role (empty for a playbook), path and text of each file of tasks or role variables."""
        files = [
            ("", path) for p in ("", "tasks/") for path in self.root.glob(f"playbooks/{p}*.yml")
        ]
        for part in ("tasks", "vars", "defaults"):
            files += [(path.parts[-3], path) for path in self.root.glob(f"roles/*/{part}/*.yml")]
        return [(role, path, path.read_text("utf-8")) for role, path in files]

    @cached_property
    def _reads(self) -> dict[str, list[str]]:
        """The words in each variable of the wiring; "group NAME" for an inventory group."""
        found = {}
        for name, value in self.wiring.items():
            text = " ".join(EXPRESSION.findall(str(value)))
            text = GROUP.sub(lambda match: f"group {''.join(match.groups(''))}", text)
            found[name] = re.findall(r"(?:group )?\w+", text)
        return found

    def readers(self, name: str) -> list[str]:
        """Return the variables of the wiring that read `name` directly."""
        return [reader for reader, words in self._reads.items() if name in words]

    def _is_argument(self, role: str, name: str) -> bool:
        callers = {
            path: caller
            for caller, path, text in self._code
            if caller != role and f"{name}:" in text and _passes(read_yaml(path), name)
        }
        # An operation keeps its settings although another one also runs it, as a rollback runs a restore.
        playbook = self.root / f"playbooks/{role}.yml"
        if playbook.exists():
            return playbook in callers
        # Likewise a component of which another role deploys a second instance, as for a tenant.
        return any(not caller or role not in self.role_groups for caller in callers.values())

    def _is_fixed(self, role: str, option: Option) -> bool:
        if SHARED_NAME.search(option.name):
            return option.name not in FREE_PORTS
        path = str(option.default)
        # Roles use the system's trust store independently of each other.
        if not re.match(r"/(?!etc/ssl/|var/tmp$)\w", path):
            return False
        if not self.readers(option.name):
            others = [text for other, _, text in self._code if other != role]
            return any(path in text for text in (*others, str(self.wiring)))
        return any(
            other != role and copy.default == path and name not in self.wiring
            for name, (other, copy) in self.options.items()
        )

    def kind(self, name: str) -> Kind:
        """Return the class of a variable of `options`."""
        if name in self.wiring:
            return Kind.DERIVED
        if name in self.specs.site or name in self.specs.host or name in self.specs.secrets:
            return Kind.SETTING
        role, option = self.options[name]
        if option.required or self._is_argument(role, name):
            return Kind.ARGUMENT
        return Kind.FIXED if self._is_fixed(role, option) else Kind.SETTING

    def sources(self, name: str) -> Iterator[str]:
        """Yield the settings and groups from which a variable is derived, the most direct first."""
        queue = [name]
        for word in queue:
            if word in self.wiring:
                queue += [each for each in dict.fromkeys(self._reads[word]) if each not in queue]
            elif word.startswith("group ") or (
                word in self.options and self.kind(word) is Kind.SETTING
            ):
                yield word
