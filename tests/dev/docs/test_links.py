"""Links that work in the repository also work on the documentation site."""

from __future__ import annotations

import pytest
from langflow_ha.dev.docs.links import beyond, for_site


@pytest.mark.parametrize(
    ("source", "link", "made"),
    [
        ("docs/storage.md", "[a](../roles/etcd/README.md)", "[a](roles/etcd.md)"),
        ("docs/playbooks/site.md", "[a](../backup.md#restore)", "[a](../backup.md#restore)"),
        ("docs/adopt.md", "[a](../README.md#deploy-a-site)", "[a](index.md#deploy-a-site)"),
        ("roles/upgrade/README.md", "[a](../../docs/upgrade.md)", "[a](../upgrade.md)"),
        ("roles/upgrade/README.md", "[a](../../playbooks/upgrade.yml)", "a"),
        ("docs/upgrade-notes.md", "[a](../CHANGELOG.md)", "[a](changelog.md)"),
        ("CHANGELOG.md", "[a](docs/packages.md)", "[a](packages.md)"),
        ("README.md", "![a](docs/images/x.png)", "![a](images/x.png)"),
        ("README.md", "[a](https://x.example/docs/y.md)", "[a](https://x.example/docs/y.md)"),
        ("docs/drills.md", "[a](#the-catalogue)", "[a](#the-catalogue)"),
    ],
)
def test_repository_links_are_rewritten_for_the_documentation_site(
    source: str, link: str, made: str
) -> None:
    assert for_site(link, source) == made


def test_link_targets_outside_the_documentation_site_are_listed() -> None:
    text = "[a](../../docs/upgrade.md) [b](../../playbooks/gone.yml) [c](https://x.example/)"
    assert beyond(text, "roles/upgrade/README.md") == ["playbooks/gone.yml"]
