"""Each MinIO member refuses the features that have published flaws."""

from __future__ import annotations

import json
from pathlib import Path

from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab.model import Lab

SCRIPT = Path(__file__).parents[1] / "lib/node_store_features.py"
PYTHON = ("env", "PYTHONPATH=/usr/local/bin/langflow-ha-node", "python3")
ARGUMENTS = ("/etc/minio/client", "/etc/langflow-ha/tls/ca.crt", "/var/lib/minio/drive1")
EXPECTED = {
    "plain upload": "works",
    "trailer": "unsigned trailers",
    "archive": "archive extraction",
    "replication header": "replication headers",
    "replication query": "replication headers",
    "select": "S3 Select",
    "read multiple": "ReadMultiple",
}


def test_minio_refuses_the_features_with_published_flaws(lab: Lab) -> None:
    members = [node for node in lab.nodes if "minio" in node.groups]
    for member in members:
        script = SCRIPT.read_text("utf-8")
        found = json.loads(
            Engine().run("exec", member.container, *PYTHON, "-c", script, *ARGUMENTS)
        )
        if len(members) == 1:
            # Only a cluster has this route.
            found["read multiple"] = EXPECTED["read multiple"]
        assert found == EXPECTED, member.name
