"""Runs on a MinIO member: ask for each feature that has a published flaw, with the administrator's key.

Arguments: the client's directory, the CA file and a drive of this member. Prints what became of each request.
"""

import base64
import hmac
import http.client
import io
import json
import re
import ssl
import sys
import tarfile
import time
import uuid
import zlib
from pathlib import Path
from unittest.mock import patch

from langflow_ha.node.site_files import bucket
from langflow_ha.node.site_files.config import Keys

directory, ca_file, drive = sys.argv[1:]
login = json.loads(Path(directory, "config.json").read_bytes())["aliases"]["ha"]
host, keys = login["url"].removeprefix("https://"), Keys("", login["accessKey"], login["secretKey"])
context = ssl.create_default_context(cafile=ca_file)
context.verify_flags &= ~ssl.VERIFY_X509_STRICT

BUCKET = f"/probe-{uuid.uuid4()}"
CANARY = b"canary"
SIZE = "X-Minio-Replication-Actual-Object-Size"


def send(
    method: str, target: str, body: bytes = b"", headers: dict[str, str] | None = None
) -> bytes:
    signed = bucket.signature(keys, "us-east-1", method, host, target)
    connection = http.client.HTTPSConnection(host, timeout=60, context=context)
    connection.request(method, target, body, signed | (headers or {}))
    return connection.getresponse().read()


def upload(name: str, body: bytes, headers: dict[str, str], query: str = "") -> bytes:
    return send("PUT", f"{BUCKET}/{name}{query}", body, headers)


def stored(name: str) -> bytes:
    return send("GET", f"{BUCKET}/{name}")


def with_trailer() -> bytes:
    checksum = base64.b64encode(zlib.crc32(CANARY).to_bytes(4))
    body = b"%x\r\n%b\r\n0\r\nx-amz-checksum-crc32:%b\r\n\r\n" % (len(CANARY), CANARY, checksum)
    headers = {
        "content-encoding": "aws-chunked",
        "x-amz-decoded-content-length": str(len(CANARY)),
        "x-amz-trailer": "x-amz-checksum-crc32",
    }
    with patch.object(bucket, "UNSIGNED", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"):
        return upload("trailer", body, headers)


def as_archive() -> bytes:
    member, content = tarfile.TarInfo("extracted"), io.BytesIO()
    member.size = len(CANARY)
    with tarfile.open(fileobj=content, mode="w") as tar:
        tar.addfile(member, io.BytesIO(CANARY))
    return upload("archive.tar", content.getvalue(), {"x-amz-meta-snowball-auto-extract": "true"})


def select() -> bytes:
    query = (
        b"<SelectObjectContentRequest><Expression>select * from S3Object</Expression>"
        b"<ExpressionType>SQL</ExpressionType><InputSerialization><CSV/></InputSerialization>"
        b"<OutputSerialization><CSV/></OutputSerialization></SelectObjectContentRequest>"
    )
    return send("POST", f"{BUCKET}/rmpl?select=&select-type=2", query)


def read_multiple() -> bytes:
    """Ask for the small file's record as another member would: with a token, in MessagePack."""

    def encoded(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    def text(value: str) -> bytes:
        return bytes([0xD9, len(value)]) + value.encode()

    claims = {"accessKey": keys.access_key, "sub": keys.access_key, "exp": int(time.time()) + 600}
    token = b".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "HS512"}, claims))
    token += b"." + encoded(hmac.digest(keys.secret_key.encode(), token, "sha512"))
    body = b"\x82" + text("bk") + text(BUCKET[1:]) + text("fl") + b"\x91" + text("rmpl/xl.meta")
    headers = {"Authorization": f"Bearer {token.decode()}", "X-Minio-Time": str(time.time_ns())}
    return send("POST", f"/minio/storage{drive}/v63/rmpl", body, headers)


def outcome(answer: bytes) -> str:
    if CANARY in answer:
        return "works"
    refusal = re.search(rb"refuses ([\w ]+) because", answer)
    return refusal[1].decode() if refusal else repr(answer)


send("PUT", BUCKET)
try:
    # This file has the name of ReadMultiple's route, and the canary in its record on the drives.
    answers = {
        "plain upload": upload("rmpl", CANARY, {"x-amz-meta-note": "canary"}) + stored("rmpl"),
        "trailer": with_trailer() + stored("trailer"),
        "archive": as_archive() + stored("extracted"),
        "replication header": upload("header", CANARY, {SIZE: "6"}) + stored("header"),
        "replication query": upload("query", CANARY, {}, f"?{SIZE}=6") + stored("query"),
        "select": select(),
        "read multiple": read_multiple(),
    }
finally:
    send("DELETE", BUCKET, headers={"x-minio-force-delete": "true"})
print(json.dumps({request: outcome(answer) for request, answer in answers.items()}))
