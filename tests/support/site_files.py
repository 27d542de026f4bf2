"""Configurations of the file replication for its tests."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

from langflow_ha.node.site_files.config import Config, Store


def configured(directory: Path, /, **changes: Any) -> Config:
    """Return a configuration with buckets that keeps its state in the directory."""
    tenants = [
        {"name": tenant.name, "access_key": f"{tenant.name}-id", "secret_key": "s3cret"}
        for tenant in changes.get("tenants", ())
    ]
    keys = {"access_key": "id", "secret_key": "s3cret"} | ({"tenants": tenants} if tenants else {})
    (directory / "keys").write_text(json.dumps(keys))
    config = Config(
        own=Store(("http://own1",), "files", "r"),
        peer=Store(("http://peer1", "http://peer2"), "files", "r"),
        keys_file=str(directory / "keys"),
        private_ca=False,
        tls_directory=str(directory),
        directory="",
        owner_id=directory.stat().st_uid,
        address="127.0.0.1",
        port=0,
        deleted_days=7,
        status_file=str(directory / "status.json"),
        state_directory=str(directory),
    )
    return replace(config, **changes)
