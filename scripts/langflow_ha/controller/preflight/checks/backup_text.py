"""Check that the backup settings stay plain text in the configuration of the backup tools."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.backup.settings import advice
from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Problem, Site

KEYS = {"secret_backup_access_key": "line", "secret_backup_secret_key": "line"}
FORMS = {
    "directory": {"backup_directory": "directory"},
    "minio": KEYS,
    "s3": KEYS | {"backup_s3_region": "name"},
}
"""Target → variable → form. Other checks cover the endpoint and the bucket."""


def plain_text(site: Site) -> Iterator[Problem]:
    """Reject a value that pgBackRest or systemd would read as something else."""
    target = site.value("backup_target")
    if target not in FORMS:
        return
    for name, form in ({"secret_backup_passphrase": "passphrase"} | FORMS[target]).items():
        value = site.value(name)
        # `backups.directory` reports the root and a relative path.
        if form == "directory" and not (str(value).startswith("/") and value != "/"):
            continue
        if fix := advice(form, value):
            reason = "cannot be passed to the backup tools"
            yield Problem("backup", name, shown(name, value), reason, fix)


CHECKS = (plain_text,)
