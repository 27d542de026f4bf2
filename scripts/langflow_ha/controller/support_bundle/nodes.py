"""Collect text from the nodes. The scripts only read, and work even if the kit's own programs are broken."""

from __future__ import annotations

from dataclasses import dataclass, field

from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.remote import Remote, RemoteError

TIMEOUT_S = 90.0
_SSH_FAILED = 255

# An allowlist, so that a new file with secrets is left out by default.
_CONFIGURATION = (
    "etc/{hosts,os-release}",
    "etc/{haproxy,backend-proxy}/haproxy.cfg",
    "etc/keepalived/keepalived.conf",
    "etc/patroni/config.yml",
    "etc/pgbackrest/pgbackrest.conf",
    "etc/{etcd/etcd,minio/minio,langflow/langflow,langflow/tenants/*}.env",
    "etc/{valkey,redis}/langflow-ha-{start,live}.conf",
    "etc/langflow-ha/{agent,backup,exporter,failover,runs*,ship,site,site-files,status-page}.json",
    "etc/langflow-ha/{firewall.nft,pgbouncer.ini,sso.toml}",
    "etc/prometheus/prometheus.yml",
    "etc/systemd/system/{langflow*.service,*.service.d/*langflow-ha*.conf}",
)
# NUL separates the files. A log can contain it after a power loss.
_PRELUDE = r"""cd /
save() {
    printf '\0%s\0' "$1"
    shift
    { timeout -k 1 15 "$@" 2>&1 </dev/null || echo "[$1: exit code $?]"; } | tr -d '\0'
}
"""
_STATE = """
save packages.txt dpkg-query --show
save releases.txt ls -l opt/langflow opt/langflow/releases
save host.txt sh -c 'date -u; uname -a; uptime; cat proc/meminfo; ip -brief address; ip route; df -hl'
save units.txt systemctl list-units --all --type=service,timer,socket,mount --plain --no-pager
save report.json langflow-ha report --json
"""
_FILES = f"""
for file in {" ".join(_CONFIGURATION)}; do
    if [ -f "$file" ]; then save "$file" cat "$file"; fi
done
for file in var/lib/langflow-ha*/events.jsonl; do
    if [ -f "$file" ]; then save "$file" tail -n "$lines" "$file"; fi
done
"""
# By unit, or the access log would push out everything else.
_LOGS = """
journal="journalctl --quiet --no-pager --utc --output=short-iso-precise --lines=$lines"
save logs/kernel.log $journal _TRANSPORT=kernel
save logs/systemd.log $journal _PID=1
for unit in $(journalctl --field=_SYSTEMD_UNIT </dev/null); do
    case $unit in
        langflow* | patroni* | etcd* | haproxy* | backend-proxy* | keepalived* | valkey* | redis* | minio* | \
        pgbouncer* | prometheus* | grafana* | nfs* | pdns* | chrony*)
            save "logs/$unit.log" $journal --unit="$unit" ;;
    esac
done
"""


@dataclass(slots=True)
class Collected:
    """One node's unmasked text by file name, and why parts are missing."""

    files: dict[str, str] = field(default_factory=dict, repr=False)
    errors: list[str] = field(default_factory=list)


async def collect(remote: Remote, node: Node, lines: int) -> Collected:
    """Return as much as the node delivers."""
    result = Collected()
    for part, script in {"configuration": _FILES, "state": _STATE, "logs": _LOGS}.items():
        try:
            done = await remote.run(node, f"{_PRELUDE}lines={lines}{script}", timeout=TIMEOUT_S)
        except (RemoteError, OSError) as error:
            result.errors.append(f"{part}: {error}")
            continue
        fields = done.stdout.split("\0")
        files = list(zip(fields[1::2], fields[2::2], strict=False))
        # A broken transfer may end within a secret, which the mask would then miss.
        result.files.update(files[:-1] if done.code else files)
        if done.code:
            reason = done.stderr.strip() or f"exit code {done.code}"
            result.errors.append(f"{'unreachable' if done.code == _SSH_FAILED else part}: {reason}")
            break
    return result
