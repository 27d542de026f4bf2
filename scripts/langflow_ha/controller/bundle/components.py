"""Which Debian packages each part of a site installs: a table, and pure functions over it."""

from __future__ import annotations

from collections.abc import Iterable

from langflow_ha.controller.platforms import default_platform, platforms

CONTROLLER = "controller"
BY_CHOICE = ("logs", "traces", "dns", "sandbox", "sso", "pgbouncer", "external_database")
"""Optional components, included only on request."""

# The packages that each component's roles install. tests/controller/bundle/test_archive.py compares this with the roles.
# python3-apt is listed because Ansible's apt module would otherwise download it.
PACKAGES: dict[str, tuple[str, ...]] = {
    "cluster": (
        "ca-certificates",
        "chrony",
        "iproute2",
        "needrestart",
        "nftables",
        "openssl",
        "prometheus-node-exporter",
        "python3",
        "python3-apt",
        "python3-cryptography",
        "sudo",
    ),
    "balancer": ("haproxy", "keepalived"),
    "langflow": ("haproxy", "python3-pymssql", "python3-pymysql"),
    "sandbox": ("squid",),
    "etcd": ("etcd-client", "etcd-server"),
    "postgresql": (
        "acl",
        "patroni",
        "postgresql-{major}",
        "postgresql-{major}-pgvector",
        "prometheus-postgres-exporter",
        "python3-etcd",
        "python3-psycopg2",
        "python3-pythonjsonlogger",
    ),
    "pgbouncer": ("pgbouncer",),
    "external_database": ("postgresql-client",),
    "backup": ("pgbackrest", "rclone", "restic"),
    "valkey": ("prometheus-redis-exporter", "valkey-sentinel", "valkey-server", "valkey-tools"),
    "minio": ("minio-client",),
    "nfs": ("nfs-common",),
    "nfs_server": ("nfs-kernel-server",),
    "monitoring": ("prometheus", "prometheus-alertmanager", "prometheus-blackbox-exporter"),
    "logs": ("haproxy",),
    "traces": (),
    "sso": (),
    "dns": ("bind9-dnsutils", "pdns-backend-bind", "pdns-server"),
    CONTROLLER: ("ca-certificates", "git", "openssh-client", "python3", "python3-venv", "rsync"),
}

# Debian 12 has Redis instead of Valkey, and lacks the packages for the database, backup and MinIO components.
_OTHERS: dict[str, dict[str, tuple[str, ...]]] = {
    "debian12": {
        "valkey": ("prometheus-redis-exporter", "redis-sentinel", "redis-server", "redis-tools"),
        "postgresql": (),
        "pgbouncer": (),
        "backup": (),
        "minio": (),
    }
}


def components() -> list[str]:
    """Return the names of all site components."""
    return [name for name in PACKAGES if name != CONTROLLER]


def checked(names: Iterable[str]) -> list[str]:
    """Return the names in table order; raise ValueError for an unknown name."""
    selected = set(names)
    if unknown := sorted(selected - set(components())):
        raise ValueError(f"--component {unknown[0]!r}: use one of {', '.join(components())}")
    return [name for name in components() if name in selected]


def packages(system: str, names: Iterable[str]) -> list[str]:
    """Return the packages that the components install on an operating system."""
    other = _OTHERS.get(system, {})
    majors = {row.system: row.postgresql for row in platforms().values()}
    major = majors.get(system) or default_platform().postgresql
    found = {package for name in names for package in other.get(name, PACKAGES[name])}
    return sorted(package.format(major=major) for package in found)


def node_packages(names: Iterable[str], system: str) -> list[str]:
    """Return the packages of a node's components. Some components have none."""
    return packages(system, PACKAGES.keys() & set(names))
