#!/usr/bin/python
"""Report which cluster data this node stores and which members it knows (read-only Ansible module).

Standard library only. langflow_ha.controller.preflight.members validates the result on the controller.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import ssl
import subprocess
import urllib.request
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

TIMEOUT_S = 5
PATRONI = Path("/etc/patroni/config.yml")
EXTERNAL_DATABASE = Path("/etc/backend-proxy/database.address")
LANGFLOW = Path("/etc/langflow/langflow.env")


def assignments(file: Path) -> dict[str, str]:
    """Return the NAME=value pairs of an environment file, or none if the file is missing."""
    try:
        lines = file.read_text("utf-8").splitlines()
    except OSError:
        return {}
    pairs = (line.split("=", 1) for line in lines if "=" in line and not line.startswith("#"))
    return {name: " ".join(shlex.split(value)) for name, value in pairs}


def cluster(agent: Path) -> dict[str, Any]:
    """Return the node names that the health agent knows, including nodes that belong to no quorum."""
    members = None
    with contextlib.suppress(OSError, ValueError, KeyError):
        members = [member["name"] for member in json.loads(agent.read_text("utf-8"))["members"]]
    return {"members": members}


def etcd(environment: Path, data: Path) -> dict[str, Any]:
    """Return the etcd member names, if there is a quorum; a member that never started has no name."""
    members = None
    settings = assignments(environment)
    if settings:
        with contextlib.suppress(OSError, ValueError, subprocess.SubprocessError):
            response = subprocess.run(
                ["etcdctl", "member", "list", "--write-out=json"],
                env={**os.environ, **settings},
                check=True,
                capture_output=True,
                text=True,
                timeout=TIMEOUT_S,
            ).stdout
            members = [member.get("name", "") for member in json.loads(response)["members"]]
    return {"data": (data / "member" / "wal").is_dir(), "members": members}


def postgresql(url: str, authority: str, data: Path) -> dict[str, Any]:
    """Return Patroni's member names and scope; Patroni drops a dead member within its ttl."""
    members, scope = None, ""
    if url:
        with contextlib.suppress(OSError, ValueError, KeyError):
            context = ssl.create_default_context(cafile=authority)
            with urllib.request.urlopen(url, timeout=TIMEOUT_S, context=context) as answer:  # noqa: S310
                response = json.load(answer)
                members, scope = (
                    [member["name"] for member in response["members"]],
                    response["scope"],
                )
    return {"data": (data / "PG_VERSION").is_file(), "members": members, "scope": scope}


def database_version(data: Path, patroni: Path) -> str:
    """Return the major version of the node's database, or "" if it has none."""
    directories = [data]
    # The default path contains the version, so after a change only Patroni knows where the data is.
    with contextlib.suppress(OSError):
        directories += map(Path, re.findall(r"^ +data_dir: (.+)", patroni.read_text("utf-8"), re.M))
    for directory in directories:
        with contextlib.suppress(OSError):
            return (directory / "PG_VERSION").read_text("utf-8").strip()
    return ""


def deployed_database() -> str:
    """Return the address of the node's external database, "own" for the kit's, or "" on a new node."""
    with contextlib.suppress(OSError):
        return EXTERNAL_DATABASE.read_text("utf-8").strip()
    return "own" if any(map(os.path.exists, (PATRONI, LANGFLOW))) else ""


def valkey(files: list[Path]) -> dict[str, Any]:
    """Return the member addresses from Sentinel's file, which needs no password and no running daemon."""
    words = []
    for file in files:
        with contextlib.suppress(OSError):
            words += [line.split() for line in file.read_text("utf-8").splitlines()]
    found = {
        word[3]
        for word in words
        if len(word) > 3 and word[:2] in (["sentinel", "known-replica"], ["sentinel", "monitor"])
    }
    return {"data": bool(words), "members": sorted(found) if words else None}


def minio(environment: Path, wanted: list[str]) -> dict[str, Any]:
    """Return the member addresses in drive layout order; a single-node MinIO lists no address."""
    volumes = assignments(environment).get("MINIO_VOLUMES", "").split()
    drives = list(dict.fromkeys(urlsplit(volume).path for volume in volumes))
    formatted = any(Path(drive, ".minio.sys/format.json").is_file() for drive in drives)
    hosts = dict.fromkeys(host for volume in volumes if (host := urlsplit(volume).hostname))
    return {
        "data": formatted,
        "members": list(hosts) if formatted else None,
        "drives": drives if formatted else wanted,
        "drives_wanted": wanted,
    }


def main() -> None:
    """Report the node's membership data without changing anything."""
    module = AnsibleModule(
        argument_spec={
            "authority": {"type": "path", "required": True},
            "agent": {"type": "path", "required": True},
            "etcd_environment": {"type": "path", "required": True},
            "etcd_data": {"type": "path", "required": True},
            "patroni_url": {"type": "str", "default": ""},
            "database_data": {"type": "path", "required": True},
            "database_version": {"type": "str", "default": ""},
            "sentinel_files": {"type": "list", "elements": "path", "required": True},
            "minio_environment": {"type": "path", "required": True},
            "minio_drives": {"type": "list", "elements": "path", "required": True},
        },
        supports_check_mode=True,
    )
    given = module.params
    # A node that is not deployed yet has no CA certificate and no Patroni to query.
    installed = Path(given["authority"]).is_file()
    url = given["patroni_url"] if installed else ""
    module.exit_json(
        changed=False,
        members={
            "installed": installed,
            "database": deployed_database(),
            "cluster": cluster(Path(given["agent"])),
            "etcd": etcd(Path(given["etcd_environment"]), Path(given["etcd_data"])),
            "postgresql": {
                **postgresql(url, given["authority"], Path(given["database_data"])),
                "version": database_version(Path(given["database_data"]), PATRONI),
                "version_wanted": given["database_version"],
            },
            "valkey": valkey([Path(file) for file in given["sentinel_files"]]),
            "minio": minio(Path(given["minio_environment"]), given["minio_drives"]),
        },
    )


if __name__ == "__main__":
    main()
