"""The keys of LangFlow and of a tenant can delete a file, but not its old versions."""

import json
import shlex
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[2] / "shared/lib/node_versions.py"
PYTHON = "PYTHONPATH=/usr/local/bin/langflow-ha-node python3"
CLIENT = "minio-client /etc/minio/client /etc/langflow-ha/tls/ca.crt"


@pytest.fixture
def member(site):
    return next(node.name for node in site.nodes if "minio" in node.groups)


@pytest.mark.parametrize(("alias", "bucket"), [("app", "langflow"), ("tenant-acme", "tenant-acme")])
def test_a_buckets_key_cannot_erase_old_versions(on, member, alias, bucket):
    script = shlex.quote(SCRIPT.read_text("utf-8"))
    left = json.loads(on(member, f"{PYTHON} -c {script} {CLIENT} {alias} {bucket}"))

    assert left.pop("delete the file") == ["old", ""]
    assert list(left.values()) == [["old", "new"]] * 6, left


def test_current_files_get_a_retention(on, member, code):
    """It keeps a backdated write from making them expire."""
    client = "minio-client --config-dir /etc/minio/client --json"
    paths = [f"ha/{bucket}/.langflow-ha-probe-{code}" for bucket in ("langflow", "tenant-acme")]
    try:
        for path in paths:
            on(member, f"{client} cp /etc/debian_version {path}")
        on(member, "timeout 300 systemctl start --wait langflow-ha-store-retain")
        for path in paths:
            assert "GOVERNANCE" in on(member, f"{client} retention info {path}")
    finally:
        on(member, f"{client} rm --versions --force --bypass {' '.join(paths)}")
