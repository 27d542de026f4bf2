"""Check the storage of LangFlow's files: object storage or a shared directory."""

from __future__ import annotations

import re
from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Note, Problem, Site, listing

NFS_HOST = re.compile(r"[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[0-9A-Fa-f:]+")
DIRECTORY = re.compile(r"(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+")
NOBODY = 65534
BUCKET = re.compile(r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")


def storage(site: Site) -> Iterator[Problem]:
    """Reject incomplete object storage settings, and hosts for an unused storage backend."""
    backend = site.value("storage_backend")
    for group, used_by in (("minio", "minio"), ("nfs_server", "nfs")):
        if backend not in (used_by, None) and site.members(group):
            yield Problem(
                "storage",
                f"group {group}",
                listing(site.members(group)),
                f"storage_backend is {backend}, so nothing would use it",
                f"leave the group {group} empty, or set storage_backend to {used_by}",
            )
    if backend != "s3":
        return
    for name in ("external_s3_endpoint", "external_s3_bucket"):
        if site.value(name) == "":
            yield Problem(
                "storage",
                name,
                "",
                "storage_backend s3 needs it",
                site.specs.site[name].description,
            )
    bucket = site.value("external_s3_bucket")
    if bucket and not BUCKET.fullmatch(bucket):
        yield Problem(
            "storage",
            "external_s3_bucket",
            shown("external_s3_bucket", bucket),
            "is not a bucket name: 3 to 63 of a-z, 0-9, dot and hyphen",
            "use the bucket's bare name, without s3:// and path",
        )


def share(site: Site) -> Iterator[Problem]:
    """Require exactly one valid location for the files when the backend is NFS."""
    if site.value("storage_backend") != "nfs":
        return
    servers = site.members("nfs_server")
    nfs_host, directory = site.value("external_nfs_server"), site.value("external_shared_directory")
    places = {
        f"group nfs_server ({listing(servers)})": servers,
        f"external_nfs_server ({nfs_host})": nfs_host,
        f"external_shared_directory ({directory})": directory,
    }
    named = [place for place, configured in places.items() if configured]
    if len(named) != 1:
        yield Problem(
            "storage",
            "storage_backend",
            "nfs",
            f"more than one share is configured: {' and '.join(named)}"
            if named
            else "no share is configured",
            "either put one host into the group nfs_server, or name your filer (external_nfs_server and "
            "external_nfs_export), or a directory that you mount (external_shared_directory)",
        )
    if len(servers) > 1:
        yield Problem(
            "storage",
            "group nfs_server",
            listing(servers),
            "NFS servers do not replicate, so each would have different files",
            "keep one; to avoid a single point of failure, use minio or an NFS appliance (docs/storage.md)",
        )
    for host in sorted({*servers} & {*site.members("langflow"), *site.members("postgresql")}):
        yield Problem(
            "storage",
            "group nfs_server",
            host,
            "a machine that mounts its own export can lock up when memory runs short, and its loss would "
            "also take down a LangFlow or a database node",
            "use a machine that runs neither LangFlow nor PostgreSQL, such as the witness",
        )
    yield from _share_settings(site)


def _share_settings(site: Site) -> Iterator[Problem]:
    nfs_host, export = site.value("external_nfs_server"), site.value("external_nfs_export")
    if nfs_host and not NFS_HOST.fullmatch(nfs_host):
        yield Problem(
            "storage",
            "external_nfs_server",
            shown("external_nfs_server", nfs_host),
            "is neither an address nor a name",
            "write the path into external_nfs_export, and IPv6 addresses without brackets",
        )
    if nfs_host and not export:
        yield Problem(
            "storage",
            "external_nfs_export",
            "",
            "external_nfs_server needs it",
            site.specs.site["external_nfs_export"].description,
        )
    for name in ("external_nfs_export", "external_shared_directory", "nfs_exported_directory"):
        path = site.value(name)
        if path and not DIRECTORY.fullmatch(path):
            yield Problem(
                "storage",
                name,
                shown(name, path),
                "must be an absolute path other than /, with only letters, digits and ._-",
                "write it like /srv/langflow",
            )
    owner = site.value("shared_files_owner_id")
    if owner is not None and not 0 < owner < NOBODY:
        yield Problem(
            "storage",
            "shared_files_owner_id",
            str(owner),
            "NFS servers map root to nobody" if owner == 0 else "is not a valid user ID",
            f"use one between 1 and {NOBODY - 1} that no other user has on the nodes, such as 860",
        )


def notes(site: Site) -> Iterator[Note]:
    """Warn about the consequences of storing files on NFS."""
    if site.value("storage_backend") != "nfs":
        return
    yield Note(
        "storage_backend",
        "nfs",
        "LangFlow's production profile refuses every local directory, because it cannot know that all nodes see "
        "the same one. So LangFlow runs in its profile dev, and the kit checks the share: in every playbook run, "
        "before every start and once a second. `langflow-admin preflight` on a node runs all other checks of "
        "the production profile. The profile dev also allows node-local knowledge bases, which the kit turns "
        "off. See docs/storage.md.",
    )
    if servers := site.members("nfs_server"):
        yield Note(
            "group nfs_server",
            listing(servers),
            "one server is a single point of failure: while it is down, uploads and downloads block, and its disk "
            "is the only copy of the files. If that is not acceptable, use minio or an NFS appliance.",
        )


CHECKS = (storage, share)
