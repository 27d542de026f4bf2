"""Delete the flow and the file that store_data.py stored, so that only a restore can bring them back.

The file's name keeps pytest from collecting it with the tests of this directory.
"""

from __future__ import annotations

import json
from pathlib import Path

import httpx


def test_data_is_deleted(admin: httpx.Client, lab: Path) -> None:
    stored = json.loads((lab / "stored-data.json").read_text("utf-8"))
    for path in (f"/api/v1/flows/{stored['flow']['id']}", f"/api/v2/files/{stored['file']}"):
        admin.delete(path).raise_for_status()
        assert admin.get(path).status_code == 404
