"""Runs on a MinIO member: try to erase a scratch file's old version with a bucket's own key.

Arguments: the client, its directory, the CA file, the alias and the bucket. Prints the versions that each way leaves.
"""

import http.client
import io
import json
import ssl
import subprocess
import sys
import tarfile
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


def send(method: str, target: str, body: str | bytes = "", **more: str) -> str:
    connection = http.client.HTTPSConnection(host, timeout=60, context=context)
    connection.request(
        method, target, body, signature(keys, "us-east-1", method, host, target) | more
    )
    return connection.getresponse().getheader("x-amz-version-id", "")


def archive(name: str, version: str) -> bytes:
    """Return an archive whose empty file replaces a version."""
    member, content = tarfile.TarInfo(name), io.BytesIO()
    member.pax_headers = {"minio.versionId": version}
    with tarfile.open(fileobj=content, mode="w") as tar:
        tar.addfile(member)
    return content.getvalue()


def after(way: str) -> list[str]:
    """Return the content of the old and of the current version."""
    folder = f".langflow-ha-probe-{uuid.uuid4()}"
    path, unpack = f"/{bucket}/{folder}/file", {"x-amz-meta-snowball-auto-extract": "true"}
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
        case "unpack an archive":
            send("PUT", f"{path}.tar", archive(f"{folder}/file", old), **unpack)
        case "unpack an archive into a directory":
            unpack["x-amz-meta-minio-snowball-prefix"] = folder
            send("PUT", f"{path}.tar", archive("file", old), **unpack)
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
    "unpack an archive",
    "unpack an archive into a directory",
    "purge",
)
print(json.dumps({way: after(way) for way in WAYS}))
