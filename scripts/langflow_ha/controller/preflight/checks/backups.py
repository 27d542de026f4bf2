"""Check that the backup target is fully configured and separate from the data it protects."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import PurePosixPath
from urllib.parse import urlsplit

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.storage import BUCKET
from langflow_ha.controller.preflight.model import Problem, Site

NODES_OWN = ("/", "/etc", "/opt", "/root", "/run", "/tmp", "/usr", "/var/lib/postgresql")  # noqa: S108 - refused


def directory(site: Site) -> Iterator[Problem]:
    """Reject a backup directory that is empty, not absolute, or clearly on the node's own disk."""
    if site.value("backup_target") != "directory":
        return
    value = site.value("backup_directory")
    if value is None:
        return
    path = PurePosixPath(value)
    if not value or not path.is_absolute() or ".." in path.parts:
        reason = "backup_target directory needs an absolute path"
    elif any(str(path) == own or str(path).startswith(f"{own}/") for own in NODES_OWN[1:]) or (
        str(path) == "/"
    ):
        reason = "is on the node's own disk, which is lost with the node"
    else:
        return
    yield Problem(
        "backup",
        "backup_directory",
        value,
        reason,
        "name the mount point of storage that every database node has, such as /srv/langflow-backup",
    )


def bucket(site: Site) -> Iterator[Problem]:
    """Reject bucket settings that are incomplete or that pgBackRest cannot use."""
    if site.value("backup_target") != "s3":
        return
    for name in ("backup_s3_endpoint", "backup_s3_bucket"):
        if site.value(name) == "":
            yield Problem(
                "backup", name, "", "backup_target s3 needs it", site.specs.site[name].description
            )
    endpoint, name = site.value("backup_s3_endpoint") or "", site.value("backup_s3_bucket") or ""
    if endpoint.startswith("http://"):
        yield Problem(
            "backup",
            "backup_s3_endpoint",
            endpoint,
            "pgBackRest connects to object storage only over TLS",
            "use https://; if a private CA signed its certificate, add that CA to extra_ca_certificates",
        )
    if name and not BUCKET.fullmatch(name):
        yield Problem(
            "backup",
            "backup_s3_bucket",
            shown("backup_s3_bucket", name),
            "is not a bucket name: 3 to 63 of a-z, 0-9, dot and hyphen",
            "use the bucket's bare name, without s3:// and path",
        )


def own_store(site: Site) -> Iterator[Problem]:
    """Reject MinIO as the backup target when the cluster does not run MinIO."""
    if site.value("backup_target") == "minio" and site.value("storage_backend") != "minio":
        yield Problem(
            "backup",
            "backup_target",
            "minio",
            f"storage_backend is {site.value('storage_backend')}: the cluster runs no MinIO",
            "use directory or s3",
        )


def live_store(site: Site) -> Iterator[Problem]:
    """Reject production backups in the object storage that holds LangFlow's files: one failure would lose both."""
    if site.value("site_environment") != "production" or site.value("backup_live_store_accepted"):
        return
    fix = (
        "use a directory or another object store; or set backup_live_store_accepted to true if that store "
        "is replicated elsewhere"
    )
    reason = (
        "also stores LangFlow's files, so its loss would destroy both the files and their backup"
    )
    if site.value("backup_target") == "minio" and site.value("storage_backend") == "minio":
        yield Problem("backup", "backup_target", "minio", reason, fix)
    if site.value("backup_target") != "s3" or site.value("storage_backend") != "s3":
        return
    ours = urlsplit(site.value("backup_s3_endpoint") or "").netloc
    if ours and ours == urlsplit(site.value("external_s3_endpoint") or "").netloc:
        yield Problem(
            "backup", "backup_s3_endpoint", str(site.value("backup_s3_endpoint")), reason, fix
        )


CHECKS = (directory, bucket, own_store, live_store)
