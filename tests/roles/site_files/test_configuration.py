"""The wiring and the template give the node a configuration that it accepts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT
from langflow_ha.node.site_files.config import Store, load

ROLE = ROOT / "roles/site_files"
WIRING = ROOT / "playbooks/group_vars/all"
SITE: dict[str, Any] = {
    "__paired": True,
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
    loader = DataLoader()
    variables: dict[str, Any] = {}
    wiring = [WIRING / f"{name}.yml" for name in ("topology", "langflow", "storage", "site_files")]
    for file in (ROLE / "defaults/main.yml", ROLE / "vars/main.yml", *wiring):
        variables |= loader.load_from_file(str(file), trusted_as_template=True)
    templar = Templar(loader, variables | SITE | {"storage_backend": storage})
    text = trust_as_template((ROLE / "templates/site-files.json.j2").read_text("utf-8"))
    (tmp_path / "config").write_text(templar.template(text, escape_backslashes=False))
    config = load(tmp_path / "config")
    assert (config.directory or config.own.endpoints[0], config.peer) == (own, peer)
    assert config.private_ca == (storage != "s3")
