"""Live checks: records of suitable nodes pass, and each single deviation is reported."""

from __future__ import annotations

import copy
import hashlib
import importlib.util
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.bundle import artefacts, langflow
from langflow_ha.controller.preflight.artefacts import bundle_problems, manifest_problems
from langflow_ha.controller.preflight.model import Problem
from langflow_ha.controller.preflight.nodes import PORTS, from_result, notes, problems
from langflow_ha.controller.secrets.authority import authority_certificate, new_authority_key

DEFAULTS = yaml.safe_load((ROOT / "roles/preflight/defaults/main.yml").read_text())
OPTIONAL = {"nfs_server", "traces", "readiness", "sso", "pgbouncer", "pgbouncer_client"}
EVERYTHING = [component for component in PORTS if component not in OPTIONAL]
"""The components of a converged node with default settings. An NFS server is a separate machine."""


def record(number: int) -> dict[str, Any]:
    """Return the result of preflight_node for a suitable, freshly installed node."""
    return {
        "node": {
            **{name.removeprefix("preflight_"): value for name, value in DEFAULTS.items()},
            "components": list(EVERYTHING),
            "address": f"198.18.10.{10 + number}",
            "vips": ["198.18.10.100/24", "fd00:198:18:10::100/64"],
        },
        "observation": {
            "os": {"id": "debian", "codename": "trixie", "name": "Debian GNU/Linux 13 (trixie)"},
            "memory_mb": 7950,
            "cpus": 4,
            "missing_instructions": [],
            "disks": [disk(40000, 35000, "/var/lib", "/opt/langflow")],
            "hostname": f"n{number}",
            "hostname_resolves": True,
            "interfaces": [
                {"name": "lo", "up": True, "addresses": ["127.0.0.1/8", "::1/128"]},
                {
                    "name": "eth0",
                    "up": True,
                    "addresses": [
                        f"198.18.10.{10 + number}/24",
                        f"fd00:198:18:10::{10 + number}/64",
                        "fe80::42:acff:fe11:2/64",
                    ],
                },
            ],
            "listeners": [listener(22, "0.0.0.0", "ssh.service", "sshd")],
            "udp_listeners": [],
            "connection": {},
            "answering": {"198.18.10.100": False, "fd00:198:18:10::100": False},
            "closed_chains": [],
            "share": {"error": "", "mounted": False},
            "on_system": [],
            "langflow_releases": [],
            "distrust": "",
            "updates_itself": False,
            "no_proxy": "",
            "proxied": [],
        },
        "time": 1000.4,
        "before": 1000.0,
        "after": 1000.6,
    }


def disk(size_mb: int, free_mb: int, *places: str) -> dict[str, Any]:
    return {"places": list(places), "size_mb": size_mb, "free_mb": free_mb}


def listener(port: int, address: str, unit: str, process: str) -> dict[str, Any]:
    return {"port": port, "address": address, "unit": unit, "process": process}


Records = dict[str, dict[str, Any]]


@pytest.fixture
def records() -> Records:
    return {f"n{number}": record(number) for number in (1, 2, 3)}


def judge(records: Records, **options: Any) -> list[Problem]:
    return problems({host: from_result(result) for host, result in records.items()}, **options)


def messages(found: list[Problem]) -> list[str]:
    return [f"{p.variable}{' = ' + p.value if p.value else ''}: {p.reason}" for p in found]


def test_fresh_suitable_nodes_pass(records: Records) -> None:
    assert judge(records) == []


def test_running_cluster_passes(records: Records) -> None:
    """On a second run, the kit's units hold the ports and one node owns the VIPs."""
    for host, result in records.items():
        seen, own = result["observation"], result["node"]["address"]
        seen["listeners"] += [
            listener(443, "0.0.0.0", "haproxy.service", "haproxy"),
            listener(80, "::", "haproxy.service", "haproxy"),
            listener(5432, own, "patroni.service", "postgres"),
            listener(5432, "127.0.0.1", "backend-proxy.service", "haproxy"),
            listener(6379, own, "valkey-server.service", "valkey-server"),
            listener(2379, own, "etcd.service", "etcd"),
        ]
        seen["answering"] = dict.fromkeys(seen["answering"], host != "n1")
    holder = records["n1"]["observation"]
    holder["answering"] = {}
    holder["interfaces"][1]["addresses"] += ["198.18.10.100/24", "fd00:198:18:10::100/64"]
    assert judge(records) == []


# (what is different on n2, the only message)
DEVIATIONS: list[tuple[dict[str, Any], str]] = [
    (
        {"os": {"id": "ubuntu", "codename": "noble", "name": "Ubuntu 24.04"}},
        "operating system of n2 = Ubuntu 24.04: the kit was never run on it, and has no LangFlow lock or package list for it",
    ),
    (
        {"memory_mb": 3900},
        "memory of n2 = 3900 MiB: cluster, balancer, langflow, etcd, postgresql, valkey, minio, "
        "monitoring together need 4992 MiB",
    ),
    (
        {"cpus": 1},
        "CPUs of n2 = 1: cluster, balancer, langflow, etcd, postgresql, valkey, minio, "
        "monitoring need 2",
    ),
    (
        {"disks": [disk(9000, 8000, "/var/lib", "/opt/langflow")]},
        "/var/lib, /opt/langflow of n2 = 9000 MiB: 38912 MiB are needed for cluster, balancer, langflow, etcd, "
        "postgresql, valkey, minio, monitoring",
    ),
    (
        {"disks": [disk(40000, 900, "/var/lib"), disk(7168, 1024, "/opt/langflow")]},
        "/var/lib of n2 = 900 MiB free: at least 1024 MiB have to be free",
    ),
    (
        {"disks": [disk(40000, 9000, "/var/lib"), disk(2000, 1900, "/opt/langflow")]},
        "/opt/langflow of n2 = 2000 MiB: 7168 MiB are needed for langflow",
    ),
    (
        {"hostname_resolves": False},
        "host name of n2 = n2: the node cannot resolve its own name, which makes sudo and services "
        "slow",
    ),
    (
        {"listeners": [listener(443, "0.0.0.0", "nginx.service", "nginx")]},
        "port 443 of n2 = nginx.service: nginx.service listens on 0.0.0.0:443, which "
        "haproxy.service needs",
    ),
    (
        {"listeners": [listener(80, "172.17.0.1", "", "docker-proxy")]},
        "port 80 of n2 = docker-proxy: docker-proxy listens on 172.17.0.1:80, which "
        "haproxy.service needs",
    ),
    (
        # Debian starts this one as soon as the server package is installed by hand.
        {"listeners": [listener(5432, "127.0.0.1", "postgresql@17-main.service", "postgres")]},
        "port 5432 of n2 = postgresql@17-main.service: postgresql@17-main.service listens on "
        "127.0.0.1:5432, which backend-proxy.service, patroni*.service needs",
    ),
]


@pytest.mark.parametrize(("seen", "message"), DEVIATIONS)
def test_each_deviation_is_named(seen: dict[str, Any], message: str, records: Records) -> None:
    records["n2"]["observation"].update(copy.deepcopy(seen))
    assert messages(judge(records)) == [message]


def test_foreign_port_on_another_address_is_no_clash(records: Records) -> None:
    records["n2"]["observation"]["listeners"].append(
        listener(2379, "172.17.0.1", "other.service", "x")
    )
    assert judge(records) == []


def chain(place: str, last: list[dict[str, Any]], **more: Any) -> list[dict[str, Any]]:
    """A base chain as `nft -j list ruleset` shows it, and its last rule."""
    family, table, name = place.split()
    first = [{"match": {"op": "==", "left": {"meta": {"key": "iifname"}}, "right": "lo"}}]
    return [
        {"chain": {"family": family, "table": table, "name": name, "hook": "input"} | more},
        *(
            {"rule": {"family": family, "table": table, "chain": name, "expr": rule}}
            for rule in ([*first, {"accept": None}], last)
        ),
    ]


def test_a_foreign_firewall_that_blocks_input_is_reported(
    module: ModuleType, records: Records
) -> None:
    counter = {"counter": {"packets": 0, "bytes": 0}}
    match = {"match": {"op": "in", "left": {"ct": {"key": "state"}}, "right": "invalid"}}
    recent = {"xt": {"type": "match", "name": "recent"}}
    rules = [
        {"metainfo": {"json_schema_version": 1}},
        {"table": {"family": "ip", "name": "filter"}},
        *chain(
            "ip filter INPUT", [counter, {"jump": {"target": "ufw-track-input"}}], policy="drop"
        ),
        *chain("inet firewalld filter_INPUT", [{"reject": {"type": "icmpx"}}], policy="accept"),
        *chain("ip6 filter INPUT", [counter, {"xt": {"type": "target", "name": "REJECT"}}]),
        *chain("ip filter FORWARD", [{"drop": None}], policy="drop", hook="forward"),
        *chain("inet langflow_ha input", [counter], policy="drop"),
        *chain("inet f2b-table f2b-chain", [match, {"drop": None}], policy="accept"),
        *chain("inet guard input", [recent, counter, {"drop": None}], policy="accept"),
        {"chain": {"family": "ip", "table": "filter", "name": "DOCKER-USER"}},
    ]
    records["n2"]["observation"]["closed_chains"] = module.closed_chains(rules)
    assert messages(judge(records)) == [
        "firewall of n2 = ip filter INPUT, inet firewalld filter_INPUT, ip6 filter INPUT: blocks traffic that "
        "the kit's firewall allows, so the nodes would not reach each other"
    ]


def test_bookworm_is_rejected_only_for_postgresql_and_minio(records: Records) -> None:
    records["n2"]["observation"]["os"] = {
        "id": "debian",
        "codename": "bookworm",
        "name": "Debian GNU/Linux 12 (bookworm)",
    }
    assert messages(judge(records, skip=["valkey_release"])) == [
        "operating system of n2 = Debian GNU/Linux 12 (bookworm): postgresql needs Debian trixie",
        "operating system of n2 = Debian GNU/Linux 12 (bookworm): minio needs Debian trixie",
    ]
    records["n2"]["node"]["components"] = ["cluster", "balancer", "langflow", "etcd"]
    assert judge(records) == []


def test_an_unknown_debian_release_is_refused_once_unless_the_site_accepts_it(
    records: Records,
) -> None:
    node = records["n2"]
    node["observation"]["os"] = {"id": "debian", "codename": "duke", "name": "Debian duke/sid"}
    node["node"]["components"] = ["cluster", "etcd"]
    (refused,) = judge(records)
    assert "never run on it" in refused.reason and refused.fix == "use Debian 13"
    node["node"]["os_releases"] = {"default": ["duke"], "etcd": ["trixie"]}
    assert [problem.reason for problem in judge(records)] == ["etcd needs Debian trixie"]


@pytest.mark.parametrize(
    "setting", [{"allow_preview_platform": True}, {"os_releases": {"default": ["forky"]}}]
)
def test_a_preview_is_refused_with_its_reason_unless_the_site_accepts_it(
    records: Records, setting: dict
) -> None:
    node = records["n2"]
    node["observation"]["os"] = {"id": "debian", "codename": "forky", "name": "Debian forky/sid"}
    node["node"]["components"] = ["cluster", "etcd"]
    (refused,) = judge(records)
    assert refused.reason.startswith("Debian testing is a preview: it is not released")
    assert refused.fix.endswith("preflight_allow_preview_platform: true")
    node["node"] |= setting
    assert judge(records) == []


def test_an_ansible_that_misses_the_prompt_of_sudo_rs_gets_the_fix(records: Records) -> None:
    said = "Task failed: Timeout (22s) waiting for privilege escalation prompt:"
    records["n2"] = {"unreachable": True, "msg": said}
    (refused,) = judge(records)
    assert refused.check == "sudo" and "ansible_become_exe" in refused.fix


def test_ubuntu_26_04_needs_the_setting(records: Records) -> None:
    node = records["n2"]
    node["observation"]["os"] = {"id": "ubuntu", "codename": "resolute", "name": "Ubuntu"}
    node["node"]["components"] = ["cluster", "etcd", "postgresql"]
    (refused,) = judge(records)
    assert "never run on Ubuntu" in refused.reason
    assert refused.fix.endswith("preflight_allow_preview_platform: true")
    node["node"]["allow_preview_platform"] = True
    assert judge(records) == []


@pytest.mark.parametrize(
    ("distribution", "codename"), [("ubuntu", "noble"), ("pop", "resolute"), ("rhel", "")]
)
def test_allowing_previews_accepts_no_other_system(
    records: Records, distribution: str, codename: str
) -> None:
    records["n2"]["observation"]["os"] = {"id": distribution, "codename": codename, "name": "OS"}
    records["n2"]["node"] |= {"allow_preview_platform": True, "components": ["cluster"]}
    (refused,) = judge(records)
    assert "never run on it" in refused.reason


def test_sources_of_a_newer_release_are_refused_on_database_nodes(records: Records) -> None:
    records["n2"]["observation"]["newer_release"] = "14.2"
    (refused,) = judge(records)
    assert (refused.check, refused.variable) == ("release_upgrade", "apt sources of n2")
    assert "name the release trixie" in refused.fix
    records["n2"]["node"]["components"].remove("postgresql")
    assert judge(records) == []


def test_valkey_on_mixed_debian_releases_is_rejected(records: Records) -> None:
    for result in records.values():
        result["node"]["components"] = ["cluster", "valkey"]
    records["n2"]["observation"]["os"] |= {"codename": "bookworm"}
    assert messages(judge(records)) == [
        "group valkey = n1 trixie, n2 bookworm, n3 trixie: these releases ship different server versions, and the "
        "older cannot replicate from the newer: after a failover it would have no data"
    ]


def test_a_cluster_address_on_no_interface_is_rejected(records: Records) -> None:
    records["n2"]["node"]["address"] = "198.18.10.99"
    assert messages(judge(records)) == [
        "cluster_address of n2 = 198.18.10.99: no interface of n2 has this address "
        "(it has 127.0.0.1, ::1, 198.18.10.12, fd00:198:18:10::12, fe80::42:acff:fe11:2)"
    ]


def test_a_missing_or_down_vip_interface_is_rejected(records: Records) -> None:
    records["n1"]["node"]["vip_interface"] = "bond0"
    records["n2"]["observation"]["interfaces"][1]["up"] = False
    assert messages(judge(records)) == [
        "vip_interface of n1 = bond0: n1 has no such interface",
        "vip_interface of n2 = eth0: is down",
    ]


def test_a_vip_outside_the_interfaces_subnets_is_rejected(records: Records) -> None:
    records["n2"]["observation"]["interfaces"][1]["addresses"] = ["198.18.10.12/28"]
    assert messages(judge(records)) == [
        "vip_ipv4 = 198.18.10.100/24: n2 has no IPv4 subnet on eth0 that contains this address "
        "(found: 198.18.10.0/28)",
        "vip_ipv6 = fd00:198:18:10::100/64: n2 has no IPv6 subnet on eth0 that contains this address "
        "(found: none)",
    ]


def test_an_ipv4_vip_prefix_that_differs_from_its_subnet_is_rejected(records: Records) -> None:
    for result in records.values():
        result["node"]["vips"] = ["198.18.10.100/25", "fd00:198:18:10::100/96"]
    assert messages(judge(records)) == [
        "vip_ipv4 = 198.18.10.100/25: its subnet on eth0 is 198.18.10.0/24; with another prefix the VIP owner would "
        "send from the virtual address, which the other nodes' firewalls reject"
    ]


def test_a_vip_with_a_32_bit_prefix_passes(records: Records) -> None:
    for result in records.values():
        result["node"]["vips"] = ["198.18.10.100/32"]
    assert messages(judge(records)) == []


def test_a_vip_in_use_by_another_machine_is_rejected(records: Records) -> None:
    records["n1"]["observation"]["answering"]["198.18.10.100"] = True
    records["n3"]["observation"]["answering"]["198.18.10.100"] = True
    assert messages(judge(records)) == [
        "vip_ipv4 = 198.18.10.100/24: another machine already answers at it (seen from n1, n3)"
    ]
    # With --limit, the VIP owner may be a balancer that was not checked.
    assert judge(records, complete=False) == []


def test_the_vip_owner_must_stay_a_balancer_until_another_one_serves(records: Records) -> None:
    records["n1"]["node"] |= {"components": ["cluster"], "vips": []}
    records["n1"]["observation"]["interfaces"][1]["addresses"].append("198.18.10.100/24")
    (found,) = judge(records)
    assert (found.check, found.value) == ("successors", "n2, n3")
    assert found.fix.startswith("keep n1 in the group balancer for one run")
    records["n3"]["observation"]["listeners"].append(
        listener(443, "0.0.0.0", "haproxy.service", "haproxy")
    )
    assert judge(records) == []


@pytest.mark.parametrize(
    ("leaving", "release", "failed"), [([], "", True), (["n4"], "", False), (["n4"], "0.3.0", True)]
)
def test_a_vip_in_use_is_accepted_while_a_node_is_being_removed_unless_the_kit_is_too_old(
    leaving: list[str],
    release: str,
    failed: bool,
    records: Records,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for result in records.values():
        result["observation"]["answering"]["198.18.10.100"] = True
        result["node"]["components"] = ["cluster", "balancer"]
    groups = ("cluster", "etcd", "postgresql", "valkey", "minio")
    given = {
        "members": dict.fromkeys(groups, ()),
        "removed": [],
        "leaving": leaving,
        "site_name": "",
        "daemons": "daemons",
        "take_over": [],
    }
    plugin = load("action_plugins/preflight_judge.py")
    monkeypatch.setattr(plugin.ActionBase, "run", lambda *_: {})
    action = object.__new__(plugin.ActionModule)
    action._task = SimpleNamespace(args={"observed": "observed", "reported": "reported", **given})
    result = action.run(
        task_vars={
            "ansible_play_hosts_all": list(records),
            "groups": {"balancer": list(records)},
            "hostvars": {
                host: {"observed": result, "daemons": {"old_release": release}}
                for host, result in records.items()
            },
        }
    )
    assert result.get("failed", False) is failed


def test_unreachable_and_broken_nodes_are_named_beside_the_rest(records: Records) -> None:
    records["n1"] = {"unreachable": True, "msg": "Connection timed out"}
    records["n2"] = {"failed": True, "module_stderr": "python3: not found", "node": {}}
    records["n3"]["observation"]["cpus"] = 1
    assert [problem.check for problem in judge(records)] == ["reachable", "reachable", "cpus"]
    assert "n1 cannot be reached: Connection timed out" in messages(judge(records))[0]
    assert "n2 could not be examined: python3: not found" in messages(judge(records))[1]


def test_minio_drives_on_the_system_disk_are_rejected(records: Records) -> None:
    records["n2"]["observation"]["on_system"] = ["/var/lib/minio/drive1", "/var/lib/minio/drive2"]
    assert messages(judge(records)) == [
        "minio_drives of n2 = /var/lib/minio/drive1, /var/lib/minio/drive2: would be on the file system of / or "
        "/var/lib, so MinIO could fill it and stop the node"
    ]


def test_dedicated_minio_disks_reduce_the_required_system_disk_size(records: Records) -> None:
    seen = records["n2"]["observation"]
    seen["disks"] = [disk(31000, 9000, "/var/lib", "/opt/langflow")]
    assert [problem.check for problem in judge(records)] == ["disk"]
    records["n2"]["node"]["own_disks"] = ["/srv/minio"]
    assert judge(records) == []


def load(plugin: str) -> ModuleType:
    """Import a plugin of the role by its path."""
    path = ROOT / "roles/preflight" / plugin
    spec = importlib.util.spec_from_file_location(path.stem, path)
    assert spec is not None and spec.loader is not None
    loaded = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(loaded)
    return loaded


@pytest.fixture
def module() -> ModuleType:
    """The module that runs on the nodes."""
    return load("library/preflight_node.py")


def test_paths_on_one_file_system_are_grouped_as_one_disk(
    module: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "ROOM", (str(tmp_path), "/proc/self/new", str(tmp_path / "new/b")))
    assert [found["places"] for found in module.disks()] == [
        [str(tmp_path), str(tmp_path / "new/b")],
        ["/proc/self/new"],
    ]


def test_paths_on_a_system_file_system_are_detected(
    module: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert module.SYSTEM == ("/", "/var/lib")
    # Simulate a separate partition for /var.
    monkeypatch.setattr(module, "SYSTEM", ("/proc", str(tmp_path)))
    drive = str(tmp_path / "minio/drive1")
    assert module.on_system([drive, "/proc/self", "/sys/drive1"]) == [drive, "/proc/self"]


def test_an_edge_certificate_from_an_untrusted_ca_is_rejected(
    module: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, records: Records
) -> None:
    certificate, debians = (authority_certificate(new_authority_key(), name) for name in "ab")
    monkeypatch.setattr(module, "AUTHORITIES", tmp_path / "authorities")
    assert module.distrust([certificate], []) == ""
    (tmp_path / "authorities").write_text(debians)
    assert module.distrust([debians], []) == module.distrust([certificate], [certificate]) == ""
    reason = module.distrust([certificate], [])
    for result in records.values():
        result["observation"]["distrust"] = reason
    (message,) = messages(judge(records))
    assert "edge_certificate_file: the nodes would not trust it: self" in message


def test_a_backup_directory_on_the_system_disk_is_rejected(records: Records) -> None:
    records["n2"]["node"]["backup_directory"] = "/srv/langflow-backup"
    records["n2"]["observation"]["on_system"] = ["/srv/langflow-backup"]
    assert [(problem.check, problem.value) for problem in judge(records)] == [
        ("backup_directory", "/srv/langflow-backup")
    ]


def test_a_missing_sudo_password_suggests_ask_become_pass(records: Records) -> None:
    records["n2"] = {"failed": True, "msg": "Missing sudo password", "node": {}}
    (problem,) = judge(records)
    assert problem.check == "sudo" and "--ask-become-pass" in problem.fix


def test_a_vip_without_prefix_length_needs_one_only_on_another_interface(records: Records) -> None:
    for result in records.values():
        result["node"]["vips"] = ["198.18.10.100"]
    assert judge(records) == []
    records["n2"]["node"]["vip_interface"] = "eth0"
    assert [problem.fix for problem in judge(records)] == ["write 198.18.10.100/24"]


def test_a_cpu_without_x86_64_v2_is_rejected_on_langflow_nodes(
    module: ModuleType, records: Records
) -> None:
    qemu64 = "processor\t: 0\nflags\t\t: fpu sse sse2 pni cx16 hypervisor lahf_lm svm\n"
    missing = module.missing_instructions(qemu64)
    records["n2"]["observation"]["missing_instructions"] = missing
    assert messages(judge(records)) == [
        "CPU of n2 = without ssse3, sse4_1, sse4_2, popcnt: LangFlow's libraries (numpy) need x86-64-v2, so it "
        "would never start"
    ]
    records["n2"]["node"]["components"] = ["cluster", "etcd"]
    assert judge(records) == []


def test_a_proxy_that_would_carry_traffic_between_nodes_is_rejected(
    module: ModuleType, records: Records, monkeypatch: pytest.MonkeyPatch
) -> None:
    destinations = ["127.0.0.1", "flows.example.org", "198.18.10.11", "198.18.10.12"]
    for name in ("http_proxy", "https_proxy", "no_proxy", "all_proxy"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.upper(), raising=False)
    assert module.proxied(destinations) == []
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy.example.org:3128")
    monkeypatch.setenv("no_proxy", "198.18.0.0/16,.example.org,127.0.0.1")
    seen = {"no_proxy": "198.18.0.0/16", "proxied": module.proxied(destinations)}
    records["n2"]["observation"].update(seen)
    (problem,) = judge(records)
    assert messages([problem]) == [
        "no_proxy of n2 = 198.18.0.0/16: its login environment sets a proxy, which would be used for "
        "198.18.10.11, 198.18.10.12"
    ]
    assert " no_proxy=198.18.0.0/16,198.18.10.11,198.18.10.12 " in problem.fix


def test_unattended_upgrades_give_a_note_and_no_problem(records: Records) -> None:
    def noted() -> list[str]:
        found = notes({host: from_result(result) for host, result in records.items()})
        return [f"{note.variable} = {note.value}" for note in found]

    assert noted() == []
    records["n1"] = {"unreachable": True}
    for host in ("n2", "n3"):
        records[host]["observation"]["updates_itself"] = True
    assert noted() == ["unattended-upgrades = on (n2, n3)"]
    del records["n1"]
    assert judge(records) == []


def test_an_unverified_host_key_suggests_logging_in_with_ssh(records: Records) -> None:
    records["n1"] = {"unreachable": True, "msg": "ssh: Host key verification failed."}
    assert "log in to it once with ssh" in judge(records)[0].fix


def test_an_unreachable_nfs_server_and_an_unmounted_share_are_reported(records: Records) -> None:
    for result in records.values():
        result["node"].update(share_server="198.18.10.40", share_directory="/mnt/filer/langflow")
        result["observation"]["share"] = {"error": "", "mounted": True}
    assert judge(records) == []
    records["n2"]["observation"]["share"] = {"error": "Connection refused", "mounted": False}
    assert messages(judge(records)) == [
        "external_nfs_server = 198.18.10.40: n2 cannot connect to TCP 2049 there: Connection refused",
        "external_shared_directory = /mnt/filer/langflow: nothing is mounted there on n2: its files "
        "would stay on that node",
    ]


def test_only_the_kernel_nfs_server_may_listen_on_port_2049(records: Records) -> None:
    seen = records["n2"]["observation"]["listeners"]
    records["n2"]["node"]["components"] = ["cluster", "nfs_server"]
    seen.append(listener(2049, "198.18.10.12", "", ""))
    assert judge(records) == []
    seen.append(listener(2049, "0.0.0.0", "nfs-ganesha.service", "ganesha.nfsd"))
    assert messages(judge(records)) == [
        "port 2049 of n2 = nfs-ganesha.service: nfs-ganesha.service listens on 0.0.0.0:2049, which "
        "nfs-server.service needs"
    ]


def test_clock_skew_on_one_node_is_reported(records: Records) -> None:
    records["n2"]["time"] += 60
    assert messages(judge(records)) == [
        "clock of n2 = +60.1 s: is more than 2 s away from the controller's; leases and "
        "certificates depend on the time"
    ]


def test_the_controllers_clock_is_reported_when_all_nodes_agree(records: Records) -> None:
    for result in records.values():
        result["time"] -= 30
    (message,) = messages(judge(records))
    assert message.startswith("clock of the controller = +29.9 s: all 3 nodes agree")


def test_skew_between_nodes_is_reported_even_if_each_is_near_the_controller(
    records: Records,
) -> None:
    records["n1"]["time"] += 1.5
    records["n2"]["time"] -= 1.5
    assert messages(judge(records)) == [
        "clocks of n1 and n2 = 3.0 s: differ by more than 2 s; leases depend on the time"
    ]


def test_a_slow_connection_is_not_mistaken_for_clock_skew(records: Records) -> None:
    records["n2"].update(time=1000.1, before=1000.0, after=1009.0)
    assert judge(records) == []


def test_a_check_can_be_skipped(records: Records) -> None:
    records["n2"]["observation"]["cpus"] = 1
    assert judge(records, skip=["cpus"]) == []


def test_a_missing_or_corrupt_bundle_is_reported_unless_installed(
    records: Records, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path)
    for result in records.values():
        result["node"]["langflow_version"] = "1.13.0"
    records["n3"]["observation"]["os"] = {"id": "debian", "codename": "bookworm", "name": "12"}

    def fixes() -> list[str]:
        found = bundle_problems([from_result(result) for result in records.values()])
        return [problem.fix.partition(")")[0] for problem in found]

    assert fixes() == [
        f"build it (langflow-ha bundle build --version 1.13.0 --os {system}"
        for system in ("debian13", "debian12")
    ]
    bundle = langflow.bundle_file("debian13", "1.13.0")
    bundle.write_bytes(b"bundle")
    artefacts.seal(bundle)
    records["n3"]["observation"]["langflow_releases"] = [langflow.release("debian12", "1.13.0")]
    assert fixes() == []
    bundle.write_bytes(b"bundlf")
    assert fixes() == ["build it (langflow-ha bundle build --version 1.13.0 --os debian13"]
    artefacts.seal(bundle)
    records["n1"]["node"]["langflow_version"] = "9.9.9"
    assert "bundle lock --version 9.9.9" in fixes()[0]
    records["n1"] = {"unreachable": True}
    assert fixes() == []


def test_a_changed_missing_or_malformed_manifest_entry_is_reported(tmp_path: Path) -> None:
    (tmp_path / "whole").write_bytes(b"content")
    (tmp_path / "changed").write_bytes(b"other")
    digest = hashlib.sha256(b"content").hexdigest()
    manifest = tmp_path / "all.sha256"
    manifest.write_text(f"{digest}  whole\n")
    assert manifest_problems(manifest) == []
    manifest.write_text(f"{digest}  whole\n{digest} *changed\n{digest}  gone\nnonsense\n")
    assert [problem.reason.partition(",")[0] for problem in manifest_problems(manifest)] == [
        f"has the checksum {hashlib.sha256(b'other').hexdigest()[:12]}…",
        "is named in all.sha256 but missing",
        "is not in sha256sum format: nonsense",
    ]
    manifest.write_text("")
    assert manifest_problems(manifest)[0].reason == "names no file"
    assert "no such file" in manifest_problems(tmp_path / "none")[0].reason
