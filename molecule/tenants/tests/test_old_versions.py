"""The keys of LangFlow and of a tenant can delete a file, but not its old versions."""

import json
import shlex
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[2] / "shared/lib/node_versions.py"
PYTHON = "PYTHONPATH=/opt/langflow-ha/lib/langflow-ha.pyz python3"
CLIENT = "minio-client /etc/minio/client /etc/langflow-ha/tls/ca.crt"


@pytest.mark.parametrize(("alias", "bucket"), [("app", "langflow"), ("tenant-acme", "tenant-acme")])
def test_a_buckets_key_cannot_erase_old_versions(on, alias, bucket):
    script = shlex.quote(SCRIPT.read_text("utf-8"))
    left = json.loads(on("n1", f"{PYTHON} -c {script} {CLIENT} {alias} {bucket}"))

    assert left.pop("delete the file") == ["old", ""]
    assert list(left.values()) == [["old", "new"]] * 4, left
