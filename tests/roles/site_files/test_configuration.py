"""The wiring and the template give the node a configuration that it accepts."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig
from langflow_ha import ROOT
from langflow_ha.controller.filters.tenants import resolve
from langflow_ha.node.site_files.config import Config, Database, Store, Tenant, keys, load

ROLE = ROOT / "roles/site_files"
WIRING = ROOT / "playbooks/group_vars/all"
SITE: dict[str, Any] = {
    "__paired": True,
    "__tenants": [],
    "__database_login": "langflow_b",
    "__address": "192.0.2.1",
    "__members": {"minio": [{"address": "192.0.2.1"}]},
    "__peer": {
        "members": {
            "minio": [{"address": "2001:db8::2"}],
            "postgresql": [{"address": "192.0.2.3"}],
        },
        "s3": {"endpoint": "https://far", "bucket": "theirs", "region": "r"},
    },
    "external_s3_endpoint": "https://near",
    "external_s3_bucket": "ours",
}


@pytest.mark.parametrize(
    ("storage", "own", "peer"),
    [
        (
            "minio",
            "https://192.0.2.1:9000",
            Store(("https://[2001:db8::2]:9000",), "langflow", "us-east-1"),
        ),
        ("s3", "https://near", Store(("https://far",), "theirs", "r")),
        ("nfs", "/srv/langflow/files", Store(("https://192.0.2.3:7958",), "", "us-east-1")),
    ],
)
def test_each_storage_is_wired(tmp_path: Path, storage: str, own: str, peer: Store) -> None:
    config = configuration(tmp_path, wired(storage_backend=storage))
    assert (config.directory or config.own.endpoints[0], config.peer) == (own, peer)
    assert config.private_ca == (storage != "s3")


def test_a_tenant_has_its_own_keys_and_a_bucket_at_each_site(tmp_path: Path) -> None:
    templar = wired(
        storage_backend="s3",
        __tenants=[resolve({"name": "acme", "number": 1, "host": "a.test"}, ["n1"])],
        __peer=SITE["__peer"] | {"tenant_buckets": {"acme": "far"}},
        secret_tenant_acme_access_key="acme-id",
        secret_tenant_acme_secret_key="acme-secret",
        site_files_access_key="id",
        site_files_secret_key="secret",
    )
    config = replace(configuration(tmp_path, templar), keys_file=str(tmp_path / "keys"))
    assert config.tenants == (Tenant("acme", "tenant-acme", "far"),)
    assert config.databases == (
        Database("", "langflow", "langflow_b"),
        Database("acme", "tenant_acme", "tenant_acme"),
    )
    assert "acme-secret" not in (tmp_path / "config").read_text(), (
        "a world-readable file must hold no secret"
    )
    content = templar.template(trust_as_template("{{ __site_files_keys_content }}"))
    (tmp_path / "keys").write_text(json.dumps(content))
    assert [keys(config, name).secret_key for name in ("", "acme")] == ["secret", "acme-secret"]


def wired(**changes: Any) -> Templar:
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    loader = DataLoader()
    variables: dict[str, Any] = {}
    wiring = [WIRING / f"{name}.yml" for name in ("topology", "langflow", "storage", "site_files")]
    for file in (
        ROLE / "defaults/main.yml",
        ROLE / "vars/main.yml",
        *wiring,
        WIRING / "site_files_sources.yml",
    ):
        variables |= loader.load_from_file(str(file), trusted_as_template=True)
    return Templar(loader, variables | SITE | changes)


def configuration(tmp_path: Path, templar: Templar) -> Config:
    text = trust_as_template((ROLE / "templates/site-files.json.j2").read_text("utf-8"))
    (tmp_path / "config").write_text(templar.template(text, escape_backslashes=False))
    return load(tmp_path / "config")
