"""One node's report for the controller's `status` command. Read-only; runs as root.

Each section is a value or `{"error": …}`. A component that is not on this node has no section.
"""

from __future__ import annotations

import json
import os
import re
import socket
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

from langflow_ha.node.health_agent import gather, site
from langflow_ha.node.health_agent.config import Config, Report
from langflow_ha.node.lib import drills, lost_runs
from langflow_ha.node.lib.files import read_state
from langflow_ha.node.lib.http_client import mutual_tls, request
from langflow_ha.node.lib.members import url_host
from langflow_ha.node.lib.probing import probes

_TIMEOUT = 3.0
_SPARE_TIMEOUT = 2.0
"""MinIO queries its other servers first, which takes 10 s while one of them is powered off."""
_MOST_EVENTS = 25
_JOURNAL_TAIL = 16384
"""Bytes read from the end of each journal, about a hundred events."""
_RELEASE = Path("/opt/langflow/current")
"""A link to the active release, VERSION-HASH (role langflow)."""
_TENANT_HOSTS = Path("/etc/langflow-ha/tenant-hosts.json")
"""Each tenant's host name (role status_page). It is not in the agent's configuration, where a new tenant would restart the agent."""
_PATRONI_CORRECTIONS = Path("/run/patroni/corrections.json")
"""Written by Patroni's start script (role postgresql). Missing while Patroni is stopped, or was started by an older kit."""
_RUN = Path("/run")
_VALKEY_UNITS = ("valkey-server.service", "redis-server.service")
_REJECTED = re.compile("password authentication failed|WRONGPASS|invalid username-password pair")
"""How PostgreSQL, Valkey and Valkey's Python client report a wrong password."""
Section = Callable[[], Any]


def collect(config: Config) -> dict[str, Any]:
    """Collect all sections in parallel, so that the report takes only as long as the slowest one."""
    sections = dict(_sections(config))
    with ThreadPoolExecutor(max_workers=len(sections)) as pool:
        running = {name: pool.submit(_guarded, ask) for name, ask in sections.items()}
        return {"node": config.node, **{name: job.result() for name, job in running.items()}}


def with_rejected_logins(config: Config, report: dict[str, Any]) -> dict[str, Any]:
    """Add the failing components that have logged a rejected password.

    This is separate from `collect`, because the sandbox of the status page's reporter is not made for journalctl.
    """
    failing: dict[str, tuple[str, ...]] = {}
    if config.langflow and not report["langflow"].get("ready"):
        failing["langflow"] = (config.langflow.unit,)
    if report.get("valkey", {}).get("master_link_status") == "down":
        failing["valkey"] = _VALKEY_UNITS
    found = _guarded(lambda: {"of": [name for name, units in failing.items() if _rejected(units)]})
    return {**report, "rejected_logins": found}


def _rejected(units: tuple[str, ...]) -> bool:
    recent = ("--quiet", "--output=cat", "--since=-15min", "--lines=100")
    return bool(_REJECTED.search(_run("journalctl", *recent, *(f"--unit={u}" for u in units))))


def _guarded(ask: Section) -> Any:
    try:
        return ask()
    except (OSError, ValueError, KeyError) as error:
        return {"error": str(error) or type(error).__name__}
    except subprocess.SubprocessError as error:
        return {"error": f"{type(error).__name__}: {error}"}


def _sections(config: Config) -> Iterator[tuple[str, Section]]:
    report = config.report
    yield "units", lambda: _units(report.units)
    yield "versions", lambda: _versions(report.packages)
    yield "certificates", lambda: {path: _not_after(path) for path in report.certificates}
    yield "agent", lambda: _agent(config)
    if config.active_file:
        yield "vip", lambda: {"held": Path(config.active_file).exists(), "external": True}
    elif config.vip_addresses:
        yield "vip", lambda: {"held": probes.address_present(config.vip_addresses)}
    if config.langflow:
        ready_url = config.langflow.ready_url
        yield "langflow", lambda: _langflow(ready_url, report.langflow_version_url)
        yield "lost_runs", lost_runs.gather
        yield "contained_flows", lambda: lost_runs.published("contained_flows")
        yield "skipped_patches", _skipped_patches
        yield "langflow_release", lambda: {"version": _RELEASE.readlink().name.rpartition("-")[0]}
    if report.patroni_url:
        yield "patroni", lambda: _https_json(report, f"{report.patroni_url}/cluster")
        # Without etcd, Patroni cannot report the cluster. It still reports its own member, which may be the serving primary.
        yield "patroni_member", lambda: _https_json(report, f"{report.patroni_url}/patroni")
        yield "patroni_mode", lambda: _patroni_mode(report)
        yield "patroni_corrections", _patroni_corrections
    if report.etcd_url:
        yield "etcd", lambda: _https_json(report, report.etcd_url)
    if report.minio_url:
        minio = report.minio_url.rstrip("/") + "/minio/health"
        yield "minio", lambda: {"live": _https(report, f"{minio}/live")[0] == 200}
        yield "minio_spare", lambda: _minio_spare(report, minio)
        yield "minio_healing", lambda: {"pending": gather.store_healing()}
    if report.valkey_address:
        yield "valkey", lambda: _valkey(report)
    if report.haproxy_socket:
        yield "haproxy", lambda: _haproxy_servers(report.haproxy_socket)
        yield "admission", lambda: admission(_haproxy_stat(report.haproxy_socket))
        yield "tenants", lambda: tenants(_haproxy_stat(report.haproxy_socket), _tenant_hosts())
    if report.backup_file:
        yield "backup", lambda: _backup(Path(report.backup_file))
    if report.data_directories:
        yield "disks", lambda: _disks(report.data_directories)
    if site.paired():
        yield "site", lambda: site.status(time.time())
        yield "site_standby", site.standby
    yield "drills", lambda: drills.last_runs(Path(drills.COLLECTED))
    yield "events", lambda: _events([Path(path) for path in report.journals])


def _run(*command: str) -> str:
    # OpenSSL would first load all system CA certificates, which is three quarters of its run time here.
    environment = {**os.environ, "SSL_CERT_FILE": os.devnull}
    done = subprocess.run(
        command, capture_output=True, timeout=_TIMEOUT, check=False, env=environment
    )
    return done.stdout.decode("utf-8", "replace")


def _units(units: tuple[str, ...]) -> dict[str, dict[str, str]]:
    """State of each unit that systemd knows."""
    wanted = "--property=Id,LoadState,ActiveState,SubState,NRestarts"
    found: dict[str, dict[str, str]] = {}
    shown = _run("systemctl", "show", wanted, *units).strip()
    if units and not shown:
        raise OSError("systemctl show printed nothing")
    for block in shown.split("\n\n"):
        facts = dict(line.split("=", 1) for line in block.splitlines() if "=" in line)
        if facts.get("LoadState") not in (None, "not-found"):
            found[facts["Id"]] = {
                "active": facts["ActiveState"],
                "sub": facts["SubState"],
                "restarts": facts.get("NRestarts", "0"),
            }
    return found


def _versions(packages: tuple[str, ...]) -> dict[str, str]:
    """Versions of the packages that are installed."""
    lines = _run("dpkg-query", "-W", "-f", "${Package} ${db:Status-Status} ${Version}\n", *packages)
    rows = (line.split(" ") for line in lines.splitlines())
    return {row[0]: row[2] for row in rows if len(row) == 3 and row[1] == "installed"}


def _not_after(path: str) -> str:
    """Return the expiry date of the first certificate in a PEM file, in OpenSSL's format."""
    if not Path(path).exists():
        raise FileNotFoundError(f"{path} is missing")
    text = _run("openssl", "x509", "-noout", "-enddate", "-in", path)
    return text.strip().removeprefix("notAfter=")


def _agent(config: Config) -> Any:
    return _local_json(config, config.http_port, "/status")


def _local_json(config: Config, port: int, path: str) -> Any:
    host = url_host(config.listen_address)
    reply = probes.http_get(f"http://{host}:{port}{path}", _TIMEOUT, want_body=True)
    return json.loads(reply.body)


def _langflow(ready_url: str, version_url: str) -> dict[str, Any]:
    ready = probes.http_get(ready_url, _TIMEOUT).status == 200
    facts: dict[str, Any] = {"ready": ready}
    if version_url:
        facts["version"] = json.loads(request("GET", version_url, _TIMEOUT)[1]).get("version")
    return facts


def _https(report: Report, url: str, timeout: float = _TIMEOUT) -> tuple[int, bytes]:
    """GET over TLS, trusting the site's CA and presenting this node's certificate."""
    tls = mutual_tls(report.ca_file, report.client_certificate, report.client_key)
    return request("GET", url, timeout, tls=tls)


def _https_json(report: Report, url: str) -> Any:
    return json.loads(_https(report, url)[1])


def _skipped_patches() -> dict[str, list[str]]:
    """Each LangFlow, also a tenant's, leaves a file for a patch that it runs without."""
    files = _RUN.glob("langflow*/skipped-*")
    return {"names": sorted({file.name.removeprefix("skipped-") for file in files})}


def _patroni_mode(report: Report) -> dict[str, Any]:
    settings = _https_json(report, f"{report.patroni_url}/config")
    return {"strict": settings.get("synchronous_mode_strict")}


def _patroni_corrections() -> dict[str, Any]:
    return {"off": json.loads(read_state(_PATRONI_CORRECTIONS))["off"]}


def _minio_spare(report: Report, base: str) -> dict[str, bool]:
    """Report in `possible` whether the other servers have enough healthy drives for reads and writes without this one."""
    status, _ = _https(report, f"{base}/cluster?maintenance=true", _SPARE_TIMEOUT)
    if status not in (200, 412):
        raise ValueError(f"HTTP {status}")
    return {"possible": status == 200}


def _valkey(report: Report) -> dict[str, str]:
    """Return the replication and memory state from `INFO`, with the password from a file that only root can read."""
    password = Path(report.valkey_password_file).read_text(encoding="utf-8").rstrip("\0\n")
    with socket.create_connection((report.valkey_address, report.valkey_port), _TIMEOUT) as link:
        link.sendall(
            _resp("AUTH", password) + _resp("INFO", "replication", "memory") + _resp("QUIT")
        )
        answer = b""
        while piece := link.recv(65536):
            answer += piece
    text = answer.decode("utf-8", "replace")
    if "role:" not in text:
        raise ConnectionError(text.splitlines()[0] if text else "no answer")
    lines = (line.split(":", 1) for line in text.splitlines() if ":" in line)
    replication = ("role", "master_host", "master_link_status", "connected_slaves")
    memory = ("used_memory", "mem_not_counted_for_evict", "maxmemory", "maxmemory_policy")
    return {key: value for key, value in lines if key in replication + memory}


def _backup(file: Path) -> dict[str, Any]:
    """Return the result of the last check by `langflow-ha-backup`, without the list of all backups."""
    status = json.loads(read_state(file))
    return {key: status[key] for key in ("at", "states", "problems")}


def _disks(directories: tuple[str, ...]) -> dict[str, dict[str, int]]:
    """Return the used and available bytes of each file system, keyed by the first of its directories.

    `available_bytes` excludes the space reserved for root, which services cannot use.
    """
    first = {Path(path).stat().st_dev: path for path in reversed(directories)}
    seen = {path: os.statvfs(path) for path in directories if path in first.values()}
    return {
        path: {
            "used_bytes": (space.f_blocks - space.f_bfree) * space.f_frsize,
            "available_bytes": space.f_bavail * space.f_frsize,
        }
        for path, space in seen.items()
    }


def _events(journals: list[Path]) -> list[dict[str, str]]:
    """Return the latest events of all the kit's daemons, newest first. Missing journals are skipped."""
    found: list[dict[str, str]] = []
    for file in journals:
        if not file.exists():
            continue
        with file.open("rb") as stream:
            stream.seek(max(0, file.stat().st_size - _JOURNAL_TAIL))
            lines = stream.read().decode("utf-8", "replace").splitlines()
        for line in lines:
            with suppress(ValueError, KeyError, TypeError):  # the first or last line may be partial
                entry = json.loads(line)
                found.append({key: str(entry[key]) for key in ("time", "level", "event", "detail")})
    return sorted(found, key=lambda event: event["time"], reverse=True)[:_MOST_EVENTS]


def _resp(*words: str) -> bytes:
    """A command in Valkey's wire protocol."""
    body = b"".join(b"$%d\r\n%s\r\n" % (len(w.encode()), w.encode()) for w in words)
    return b"*%d\r\n" % len(words) + body


def _haproxy_servers(path: str) -> list[dict[str, str]]:
    """State of each server as HAProxy sees it."""
    wanted = ("pxname", "svname", "status", "weight", "check_status", "agent_status", "scur")
    servers = (row for row in _haproxy_stat(path) if row["svname"] != "BACKEND")
    return [{key: row.get(key, "") for key in wanted} for row in servers]


def admission(rows: list[dict[str, str]]) -> dict[str, Any] | None:
    """Return the admission control state from the rows of `show stat`, or None if it is not configured."""
    rows = _backends_of("", rows)
    runs = [row for row in rows if row["pxname"].startswith("langflow_runs")]
    if not runs:
        return None
    # A pool's backend is listed after the common one, and has the limit.
    ready = {row["svname"]: row for row in runs if "_alive" not in row["pxname"]}
    nodes = [
        {
            "name": server["svname"],
            "in_flight": _total("scur", (row for row in runs if row["svname"] == server["svname"])),
            "limit": int(server["slim"]) if server["slim"] else None,
        }
        for server in ready.values()
        if server["svname"] != "BACKEND"
    ]
    # A backend's queue does not include those of its servers.
    return {"nodes": nodes, "queued": _total("qcur", runs), "shed": _shed(rows)}


def tenants(rows: list[dict[str, str]], hosts: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return each tenant's state from the rows of `show stat`, with its nodes in HAProxy's order of preference."""
    servers: dict[str, list[dict[str, str]]] = {}
    for row in rows:
        backend, _, name = row["pxname"].partition(".")
        if backend == "langflow" and name and row["svname"] != "BACKEND":
            servers.setdefault(name, []).append(row)
    return [
        {
            "name": name,
            "host": hosts.get(name, ""),
            "nodes": [row["svname"] for row in own],
            # "UP 1/3" is a server whose checks are failing: it still gets traffic.
            "ready": [row["svname"] for row in own if row["status"].startswith("UP")],
            "shed": _shed(_backends_of(name, rows)),
        }
        for name, own in servers.items()
    ]


def _tenant_hosts() -> dict[str, str]:
    try:
        return dict(json.loads(_TENANT_HOSTS.read_bytes()))
    except (OSError, ValueError):
        return {}


def _backends_of(tenant: str, rows: list[dict[str, str]]) -> list[dict[str, str]]:
    """Return the rows of one tenant's backends, which end in `.NAME`, or for "" those of the first LangFlow."""
    ours = (row for row in rows if row["pxname"].startswith("langflow"))
    return [row for row in ours if row["pxname"].partition(".")[2] == tenant]


def _shed(rows: list[dict[str, str]]) -> int:
    # A backend's error counter includes those of its servers.
    return _total("econ", (row for row in rows if row["svname"] == "BACKEND"))


def _total(column: str, rows: Iterable[dict[str, str]]) -> int:
    return sum(int(row[column] or 0) for row in rows)


def _haproxy_stat(path: str) -> list[dict[str, str]]:
    """The rows of backends and servers, from HAProxy's admin socket."""
    with socket.socket(socket.AF_UNIX) as link:
        link.settimeout(_TIMEOUT)
        link.connect(path)
        link.sendall(b"show stat -1 6 -1\n")
        answer = b""
        while piece := link.recv(65536):
            answer += piece
    header, *rows = answer.decode("utf-8", "replace").strip().splitlines()
    names = header.lstrip("# ").split(",")
    return [dict(zip(names, row.split(","), strict=False)) for row in rows if row]
