"""Runs on a MinIO member: try to erase a scratch file's old version with a bucket's own key.

Arguments: the client, its directory, the CA file, the alias and the bucket. Prints the versions that each way leaves.
"""

import http.client
import json
import ssl
import subprocess
import sys
import uuid
from pathlib import Path

from langflow_ha.node.site_files.bucket import signature
from langflow_ha.node.site_files.config import Keys

program, directory, ca_file, alias, bucket = sys.argv[1:]
login = json.loads(Path(directory, "config.json").read_bytes())["aliases"][alias]
host, keys = login["url"].removeprefix("https://"), Keys("", login["accessKey"], login["secretKey"])
context = ssl.create_default_context(cafile=ca_file)
context.verify_flags &= ~ssl.VERIFY_X509_STRICT


def client(*words: str) -> str:
    command = [program, "--config-dir", directory, *words]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def send(method: str, target: str, body: str = "", **more: str) -> str:
    connection = http.client.HTTPSConnection(host, timeout=60, context=context)
    connection.request(
        method, target, body, signature(keys, "us-east-1", method, host, target) | more
    )
    return connection.getresponse().getheader("x-amz-version-id", "")


def after(way: str) -> list[str]:
    """Return the content of the old and of the current version."""
    path = f"/{bucket}/.langflow-ha-probe-{uuid.uuid4()}"
    old = send("PUT", path, "old")
    send("PUT", path, "new")
    match way:
        case "delete the file":
            send("DELETE", path)
        case "delete the version":
            send("DELETE", f"{path}?versionId={old}")
        case "delete in a batch":
            client("rm", f"--version-id={old}", alias + path)
        case "overwrite the version":
            send("PUT", f"{path}?versionId={old}", "other")
        case "purge":
            send("DELETE", path, **{"x-minio-force-delete": "true"})
    left = [client("cat", f"--version-id={old}", f"ha{path}"), client("cat", f"ha{path}")]
    client("rm", "--versions", "--force", f"ha{path}")
    return left


WAYS = (
    "delete the file",
    "delete the version",
    "delete in a batch",
    "overwrite the version",
    "purge",
)
print(json.dumps({way: after(way) for way in WAYS}))
