"""Faults used only by the alert drill. All can be active at once, so each has its own files, units and tables.

As in `drill/faults/`, each is a shell script with an idempotent undo that is armed on the node.
"""

from __future__ import annotations

from langflow_ha.drills import faults
from langflow_ha.drills.faults.common import OWN_DISK
from langflow_ha.drills.faults.script import (
    DATABASE_DISK,
    DIRECTORY,
    FILLER,
    TABLE,
    Fault,
)
from langflow_ha.node import archive
from langflow_ha.node.lib.drills import COLLECTED

REJECT_FLAG = f"{DIRECTORY}/deaf"
"""While this file exists, the second receiver rejects notifications (`drill-receiver`)."""

_PSQL = "runuser -u postgres -- psql -XAtq"
_PRIMARY = f"""test "$({_PSQL} -c 'select not pg_is_in_recovery()' </dev/null)" = t"""
_LOOKS = "langflow-ha-drill-looks"
_REPLAY = "pkill -u postgres -f '^postgres: .*startup '"


def _synthetic(id_: str, *samples: str) -> Fault:
    """Give the node exporter synthetic samples; the shell expands `$(…)` in them."""
    names = dict.fromkeys(sample.partition("{")[0].split()[0] for sample in samples)
    # Reuse the existing HELP line, because the exporter drops a metric whose help text differs between files.
    heads = [
        f"$(grep -hm1 '^# HELP {name} ' {COLLECTED}/*.prom || true)\n# TYPE {name} gauge"
        for name in names
    ]
    text = "\n".join((*heads, *samples))
    file = f"{COLLECTED}/langflow_ha_made_up_{id_}.prom"
    return Fault(
        id_,
        f"cat > {file}.new <<METRICS\n{text}\nMETRICS\nchmod 644 {file}.new\nmv -f {file}.new {file}",
        f"rm -f {file}",
    )


def _backdated(id_: str, file: str, stamp: str, needed: str = "true") -> Fault:
    """Set the metric `stamp` in `file` to 17 days ago; `needed` is a precondition that can abort the fault."""
    before = f"$DIRECTORY/{id_}.before"
    return Fault(
        id_,
        f"""\
{needed}
cp -p {file} {before} 2>/dev/null || : > {before}
{{ grep -v '^{stamp}' {before} || true; echo "{stamp} $(($(date +%s) - 17 * 86400))"; }} > {file}.new
chmod 644 {file}.new
mv -f {file}.new {file}""",
        f"""\
if test -s {before}; then mv -f {before} {file}; elif test -e {before}; then rm -f {before} {file}; fi""",
    )


def _in_own_unit(
    id_: str,
    program: str,
    interpreter: str = "/bin/bash",
    undo: str = "true",
    *,
    low_priority: bool = True,
) -> Fault:
    """Run a program in its own unit until the undo; `low_priority` gives it the lowest CPU priority."""
    share = " --nice=19 --property=CPUWeight=1" if low_priority else ""
    unit, file = f"langflow-ha-drill-{id_.replace('_', '-')}", f"$DIRECTORY/{id_}.program"
    return Fault(
        id_,
        f"cat > {file} <<'PROGRAM'\n{program}\nPROGRAM\n"
        f"systemd-run --quiet --collect --unit={unit}{share}"
        f" --property=OOMScoreAdjust=1000 {interpreter} {file}",
        f"systemctl stop {unit}.service 2>/dev/null || true\nrm -f {file}\n{undo}",
    )


def _pressure(id_: str, what: str, *, low_priority: bool) -> Fault:
    program = archive.as_source("drill-pressure", what)
    return _in_own_unit(id_, program, "python3", low_priority=low_priority)


def _stopped(id_: str, *units: str) -> Fault:
    names = " ".join(f"{unit}.service" for unit in units)
    return Fault(id_, f"systemctl stop {names}", f"systemctl start --no-block {names}")


def _filtered(id_: str, *rules: str) -> Fault:
    """Drop or reject outgoing packets that match `rules`."""
    table, lines = f"{TABLE}_{id_}", "\n    ".join(rules)
    return Fault(
        id_,
        f"""\
nft -f - <<RULES
table inet {table} {{
  chain output {{
    type filter hook output priority -200;
    {lines}
  }}
}}
RULES""",
        f"nft delete table inet {table} 2>/dev/null || true",
    )


def _more_wal(segments: int) -> str:
    """Switch WAL segments, each of which counts in full. One psql call does all, because many calls are slow on busy CPUs."""
    switch = "select pg_logical_emit_message(false, 'drill', ''); select pg_switch_wal();"
    return f'for _ in $(seq {segments}); do echo "{switch}"; done | {_PSQL} -v ON_ERROR_STOP=1 >/dev/null'


def _poll_backups(*pauses: int) -> str:
    """Check the backups after each of `pauses`, because the kit's timer does so only every ten minutes."""
    times = " ".join(map(str, pauses))
    poll_script = (
        f"for pause in {times}; do sleep $pause; langflow-ha-backup list >/dev/null 2>&1; done"
    )
    return (
        f"systemctl stop {_LOOKS}.service 2>/dev/null || true\n"
        f"systemd-run --quiet --collect --unit={_LOOKS} /bin/bash -c '{poll_script}' || true"
    )


def _backup_setting(key: str) -> str:
    """Return a shell expression for a text value of the node's backup configuration."""
    program = f'import json, sys; print(json.load(sys.stdin.buffer).get("{key}") or "")'
    return f"$(python3 -X utf8 -c '{program}' < {_BACKUPS})"


_BACKUP_METRICS = f"{COLLECTED}/langflow_ha_backup.prom"
_BACKUPS = "/etc/langflow-ha/backup.json"
_MAKES_BACKUPS = f"""test -e {_BACKUPS} || {{ echo "this site makes no backups" >&2; exit 1; }}"""
# Simulates an unmounted directory: present, empty and read-only. PostgreSQL archives from its own mount namespace, which needs the mount
# too unless it propagates from the host.
_PLACES = """\
inside() { nsenter --target "$1" --mount bash -c "$2"; }
views="1 $(systemctl show --property=MainPID --value patroni.service | grep -vx 0 || true)\""""
_BACKUPS_GONE = f"""\
{_MAKES_BACKUPS}
place={_backup_setting("target_directory")}
export place
test -n "$place" || {{ echo "the backups are in a bucket, which this drill cannot make unavailable" >&2; exit 1; }}
{_PLACES}
for view in $views; do
  inside $view 'findmnt --source langflow-ha-drill || mount -t tmpfs -o ro,size=4k langflow-ha-drill "$place"' >/dev/null
done
if {_PRIMARY}; then {_more_wal(40)}; fi
{_poll_backups(1, 20, 45, 45)}"""
_BACKUPS_BACK = f"""\
{_PLACES}
for view in $views; do
  inside $view 'findmnt --noheadings --output TARGET --source langflow-ha-drill | xargs --no-run-if-empty umount --lazy'
done
{_poll_backups(5, 40, 45, 60)}"""

_DAMAGED = f"""\
{_MAKES_BACKUPS}
work={_backup_setting("work_directory")}
test -n "$work" || {{ echo "{_BACKUPS} has no work_directory: run site.yml" >&2; exit 1; }}
printf %s "$work/damage.json" > $DIRECTORY/damage.path
cp -p "$work/damage.json" $DIRECTORY/damage.json 2>/dev/null || echo '[]' > $DIRECTORY/damage.json
echo '["a drill: nothing is damaged"]' > "$work/damage.json"
{_poll_backups(1)}"""
_UNDAMAGED = f"""\
test ! -e $DIRECTORY/damage.json || mv -f $DIRECTORY/damage.json "$(cat $DIRECTORY/damage.path)"
rm -f $DIRECTORY/damage.path
{_poll_backups(1)}"""

_TIMERS = "$DIRECTORY/backups_unknown.timers"
# Waits for running jobs, because each writes the metrics file when it ends.
_BACKUP_METRICS_GONE = f"""\
{_MAKES_BACKUPS}
systemctl list-units --plain --no-legend 'langflow-ha-backup-*.timer' | cut -d' ' -f1 > {_TIMERS}
systemctl stop $(cat {_TIMERS})
waited=0
while test -n "$(systemctl list-units --no-legend --state=activating 'langflow-ha-backup*.service')"; do
  test $((waited += 1)) -le 15 || {{ echo "a backup job is running: repeat the drill when it has ended" >&2; exit 1; }}
  sleep 1
done
rm -f {_BACKUP_METRICS}"""
_BACKUP_METRICS_BACK = f"""\
test ! -s {_TIMERS} || systemctl start $(cat {_TIMERS})
rm -f {_TIMERS}
{_poll_backups(1)}"""

# Adds the VIP to `lo`, which Keepalived does not manage. The health agents see it and make all but one node yield, but that does not remove
# these addresses.
_VIP_BY_HAND = """\
echo "$VIPS4" | tr -d , > $DIRECTORY/vip_by_hand.addresses
for vip in $(cat $DIRECTORY/vip_by_hand.addresses); do ip address add "$vip/32" dev lo; done"""
_VIP_TAKEN_OFF = """\
for vip in $(cat $DIRECTORY/vip_by_hand.addresses 2>/dev/null); do ip address delete "$vip/32" dev lo 2>/dev/null; done
rm -f $DIRECTORY/vip_by_hand.addresses"""

# Freezes LangFlow once per start, after the health agent has seen it ready.
_HANGS = """\
while sleep 1; do
  start=$(systemctl show --property=InvocationID --value langflow.service)
  test "$start" != "${frozen:-}" && systemctl is-active --quiet langflow.service || continue
  sleep 5
  systemctl kill --signal=STOP langflow.service
  frozen=$start
done"""

_CRASHES = "while sleep 1; do systemctl kill --signal=KILL langflow.service; done"

_SCRUB = "langflow-ha-store-scrub.service"
_SCRUB_KILLED = f"""\
systemctl start --no-block {_SCRUB}
for _ in $(seq 100); do
  systemctl kill --signal=KILL {_SCRUB} 2>/dev/null || true
  if systemctl is-failed --quiet {_SCRUB}; then break; fi
  sleep 0.1
done
systemctl is-failed --quiet {_SCRUB} || {{ echo "the scrub could not be made to fail" >&2; exit 1; }}"""

_PROMETHEUS = "/etc/prometheus/prometheus.yml"

# Computes usage like `df`, which excludes the blocks reserved for root.
_DISK_FILLED = f"""\
{OWN_DISK}
read -r blocks free available size <<< "$(stat -f -c '%b %f %a %S' {DATABASE_DISK})"
more=$(((available - (blocks - free + available) * 15 / 100) * size))
test $more -le 0 || fallocate -o 0 -l $more {FILLER}"""

# A synthetic metric, because really saturating a fast disk would put too much load on the machine.
_DISK_BUSY = f"""\
file={COLLECTED}/langflow_ha_made_up_disk_busy.prom
while :; do
  cat > $file.new <<METRICS
# HELP node_disk_io_time_seconds_total Total seconds spent doing I/Os.
# TYPE node_disk_io_time_seconds_total counter
node_disk_io_time_seconds_total{{device="drill"}} $(cut -d' ' -f1 /proc/uptime)
METRICS
  chmod 644 $file.new
  mv -f $file.new $file
  sleep 5
done"""

_CARD = '{gpu="drill",model="made up"}'
_BACKUP = '{kind="drill"}'
_FLOW = '{flow_id="drill",flow="drill"}'

FAULTS: dict[str, Fault] = faults.FAULTS | {
    fault.id: fault
    for fault in (
        _stopped("keepalived_stopped", "keepalived"),
        Fault("vip_by_hand", _VIP_BY_HAND, _VIP_TAKEN_OFF),
        _filtered(
            "probe_cut",
            "meta skuid prometheus ip daddr { $VIPS4 } drop",
            '$(test -z "$VIPS6" || echo "meta skuid prometheus ip6 daddr { $VIPS6 } drop")',
        ),
        _in_own_unit("langflow_hangs", _HANGS, undo=faults.FAULTS["langflow_frozen"].undo),
        _in_own_unit("langflow_crashes", _CRASHES, undo=faults.FAULTS["langflow_killed"].undo),
        Fault(
            "replay_behind",
            _more_wal(6),
            "true",
            first=Fault(
                "replay_stopped",
                # Use a signal, because Patroni resumes a replay that was paused through PostgreSQL.
                f"{_REPLAY} --signal STOP",
                f"{_REPLAY} --signal CONT || true",
            ),
            first_group="postgresql",
            first_on_targets=False,
        ),
        Fault("scrub_killed", _SCRUB_KILLED, f"systemctl reset-failed {_SCRUB}"),
        _stopped("exporter_stopped", "prometheus-postgres-exporter"),
        Fault(
            "unit_failed",
            "systemd-run --quiet --unit=langflow-ha-drill-fails /bin/false",
            "systemctl reset-failed langflow-ha-drill-fails.service 2>/dev/null || true",
        ),
        _pressure("cpu_busy", "cpu", low_priority=True),
        # At low priority on busy CPUs, this would not fill the memory before the alert is due.
        _pressure("memory_full", "memory", low_priority=False),
        Fault("disk_filled", _DISK_FILLED, f"rm -f {FILLER}"),
        _in_own_unit(
            "disk_busy",
            _DISK_BUSY,
            undo=f"rm -f {COLLECTED}/langflow_ha_made_up_disk_busy.prom",
        ),
        _synthetic(
            "gpu_full",
            f"langflow_ha_gpu_memory_used_bytes{_CARD} 95",
            f"langflow_ha_gpu_memory_total_bytes{_CARD} 100",
        ),
        _synthetic("writes_wait", 'pg_stat_activity_max_tx_duration{wait_event="SyncRep"} 60'),
        _synthetic("standby_not_streaming", "patroni_primary 0"),
        _synthetic(
            "connections_high",
            'pg_stat_database_numbackends{datname="drill"} 90000',
            "pg_settings_max_connections 100000",
        ),
        _synthetic(
            "etcd_full",
            "etcd_mvcc_db_total_size_in_bytes 95",
            "etcd_server_quota_backend_bytes 100",
        ),
        _synthetic("valkey_full", "redis_memory_used_bytes 95", "redis_memory_max_bytes 100"),
        _synthetic("store_healing", "langflow_ha_store_healing 1"),
        _synthetic("clock_ahead", "node:clock_offset:seconds 9"),
        _synthetic("disk_full_soon", 'node:filesystem_full:days{mountpoint="drill"} 3'),
        _synthetic("gpu_lost", f"langflow_ha_gpu_up{_CARD} 0"),
        _synthetic("runs_lost", "langflow_ha_runs_lost 1"),
        _synthetic(
            "flow_contained",
            'langflow_ha_flow_incident_timestamp_seconds{flow_id="drill",flow="drill"} $(date +%s)',
        ),
        _synthetic("recycled_often", "langflow_ha_recycling_exhausted 1"),
        _synthetic("recycle_waits", "langflow_ha_recycle_wanted 1"),
        _synthetic(
            "certificate_old", "probe_ssl_earliest_cert_expiry $(($(date +%s) + 5 * 86400))"
        ),
        _synthetic(
            "backup_old",
            f"langflow_backup_last_success_timestamp_seconds{_BACKUP} 1",
            f"langflow_backup_maximum_age_seconds{_BACKUP} 3600",
        ),
        _synthetic("proof_failed", 'langflow_backup_verify_success{of="drill"} 0'),
        _backdated(
            "proof_old", _BACKUP_METRICS, "langflow_backup_verify_timestamp_seconds", _MAKES_BACKUPS
        ),
        _backdated(
            "flows_unwatched",
            f"{COLLECTED}/langflow_ha_flows.prom",
            "langflow_ha_flows_looked_timestamp_seconds",
        ),
        _synthetic(
            "flows_differ",
            "langflow_ha_flows_different 3",
            "langflow_ha_flows_looked_timestamp_seconds $(date +%s)",
        ),
        _synthetic(
            "flow_slower",
            f"langflow:run_duration_seconds:p99_1h{_FLOW} 2",
            f"langflow:run_duration_seconds:p99_baseline{_FLOW} 1",
            f"langflow:runs:increase1h{_FLOW} 200",
        ),
        Fault("backup_damaged", _DAMAGED, _UNDAMAGED),
        Fault("backups_unknown", _BACKUP_METRICS_GONE, _BACKUP_METRICS_BACK),
        Fault("backups_gone", _BACKUPS_GONE, _BACKUPS_BACK, inject_s=120),
        _filtered(
            "exporter_cut",
            "$(id -u langflow-ha-exporter >/dev/null 2>&1 &&"
            " echo 'meta skuid langflow-ha-exporter tcp dport 5432 reject with tcp reset')",
        ),
        Fault(
            "prometheus_misconfigured",
            f"cp -p {_PROMETHEUS} {_PROMETHEUS}.before-drill\n"
            f"echo 'drill: no such setting' >> {_PROMETHEUS}\n"
            "systemctl reload prometheus.service || true",
            f"test ! -e {_PROMETHEUS}.before-drill || mv -f {_PROMETHEUS}.before-drill {_PROMETHEUS}\n"
            "systemctl reload-or-restart prometheus.service",
        ),
        Fault("receiver_refuses", "touch $DIRECTORY/deaf", "rm -f $DIRECTORY/deaf"),
        _stopped("log_store_stopped", "langflow-ha-log-store"),
    )
}
"""Includes the faults of all other drills."""
