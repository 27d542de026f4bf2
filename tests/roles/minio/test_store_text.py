"""An operator's strings reach MinIO and its client unchanged, or the role refuses them by name."""

from __future__ import annotations

import json
import random
import shlex
import string
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig
from langflow_ha import ROOT

ROLE = ROOT / "roles" / "minio"
SETTINGS = {
    "ansible_managed": "managed",
    "ansible_search_path": [str(ROLE)],
    "minio_members": [{"name": "n1", "address": "192.0.2.1"}],
    "minio_root_password": "r" * 16,
    "minio_access_key": "KEY",
    "minio_secret_key": "s" * 16,
}


def evaluate(expression: str, **given: Any) -> Any:
    if not AnsibleCollectionConfig.collection_finder:
        init_plugin_loader()
    loader = DataLoader()
    variables = {}
    for part in ("defaults", "vars"):
        variables |= loader.load_from_file(str(ROLE / part / "main.yml"), trusted_as_template=True)
    templar = Templar(loader, variables | SETTINGS | given)
    return templar.template(trust_as_template("{{ " + expression + " }}"))


@pytest.mark.parametrize("seed", range(8))
def test_special_characters_in_credentials_are_preserved(seed: int) -> None:
    characters = list(string.punctuation + ' \\\\"é😀n')
    random.Random(seed).shuffle(characters)
    text = "a" + "".join(characters) + "\\\"'$"[seed % 4]
    file, client, compared, malformed = evaluate(
        "[lookup('template', 'minio.env.j2'), lookup('template', 'client.json.j2'),"
        " __minio_environment, __minio_malformed]",
        minio_root_access_key=text,
        minio_root_password=text,
        minio_secret_key=text,
    )
    # Between double quotes, systemd and shlex undo the same two escapes.
    environment = shlex.split(file, comments=True)
    assert {f"MINIO_ROOT_USER={text}", f"MINIO_ROOT_PASSWORD={text}"} <= set(environment)
    assert (compared, malformed) == (environment, [])
    aliases = json.loads(client)["aliases"]
    assert {aliases["ha"]["accessKey"], *(a["secretKey"] for a in aliases.values())} == {text}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("minio_drives", ["/mnt/my disk"]),
        ("minio_drives", ["/mnt/%i"]),
        ("minio_tls_dir", "/etc/$HOME"),
        ("minio_bucket", "a;b"),
        ("minio_access_key", "--help"),
        ("minio_root_password", "first line\nsecond line"),
        ("minio_secret_key", "ends with a newline\n"),
        ("minio_region", 'a"b'),
    ],
)
def test_value_that_cannot_be_quoted_is_rejected_with_its_variable_name(
    name: str, value: Any
) -> None:
    (message,) = evaluate("__minio_malformed", **{name: value})
    assert name in message


def test_watched_members_start_with_the_local_one() -> None:
    members = [{"name": f"n{n}", "address": f"192.0.2.{n}"} for n in (1, 2, 3)]
    watched = evaluate("__minio_watched", minio_members=members, minio_address="192.0.2.2")
    assert watched[1:] == ["192.0.2.2:9000", "192.0.2.1:9000", "192.0.2.3:9000"]
