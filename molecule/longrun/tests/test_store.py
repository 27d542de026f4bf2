"""Files that were uploaded while a MinIO member was away survive the loss of the next one."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import Any

import pytest
from lab_fixtures import until
from langflow_ha.controller.models.client import Client

pytestmark = pytest.mark.anyio

# The heal waits for this lock, which lets the test see the verdict of a heal that would take only seconds.
HOLD = (
    "systemd-run --collect --unit test-hold-heal flock /etc/minio/client sleep 300; "
    "while flock --nonblock /etc/minio/client true; do sleep 0.2; done"
)
RELEASE = "systemctl stop test-hold-heal"


async def test_a_returning_member_is_healed_before_status_says_yes(
    user: Client, on: Callable[..., str], status: Callable[[], dict[str, Any]], code: str
) -> None:
    def can_fail_over() -> bool:
        return bool(status()["verdict"]["can_fail_over"])

    until(can_fail_over, "a healthy cluster")
    files: dict[str, bytes] = {}
    try:
        on("n3", HOLD)
        on("n3", "systemctl stop minio")
        for number in range(5):
            content = os.urandom(3_000_000)
            upload = {"file": (f"{code}-{number}.bin", content)}
            files[(await user.call("POST", "/api/v2/files", files=upload))["id"]] = content
        on("n3", "systemctl start minio")
        verdict = status()["verdict"]
        assert not verdict["can_fail_over"]
        until(lambda: "healing" in str(status()["verdict"]["because"]), "status to name the heal")
        on("n3", RELEASE)
        until(can_fail_over, "the end of the heal")

        on("n2", "systemctl stop minio")
        for file, content in files.items():
            response = await user.http.get(
                f"/api/v2/files/{file}",
                headers={"Authorization": f"Bearer {user.token}"},
                timeout=60,
            )
            assert (response.status_code, response.content == content) == (200, True)
    finally:
        on("n3", RELEASE, check=False)
        for node in ("n2", "n3"):
            on(node, "systemctl start --no-block minio")
        until(can_fail_over, "a healthy cluster")
        for file in files:
            await user.call("DELETE", f"/api/v2/files/{file}")
