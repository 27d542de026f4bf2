"""The cause that triggers each alert. A test ensures that every alert rule appears here once.

Faults that affect users run one at a time, ordered by `after`, because the cluster need not survive two at once. They also run after any
cause that they would mask or block, or whose alerts they would trigger. All other causes run concurrently.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from langflow_ha.drills.alerts.model import Cause, Expected, Group

SWITCH = Cause(
    "always",
    "none: it always fires",
    (Expected("LangflowDeadMansSwitch", seen_s=60, ends_s=None),),
)
"""Runs first. If its notification does not arrive, no fault is injected."""

_LONG = "lasts {} before the notification"

OUTAGES: tuple[Cause, ...] = (
    Cause(
        "haproxy",
        "HAProxy frozen on a balancer without the virtual IP",
        (Expected("LangflowHealthCheckFailing", seen_s=15),),
        "haproxy_frozen",
        "one of balancer",
        after=("store", "replay", "queue", "exporter", "disk-full", "flow", "backups-gone"),
    ),
    Cause(
        "primary",
        "PostgreSQL and Patroni killed on all nodes",
        (Expected("LangflowNoPrimary", seen_s=15),),
        "patroni_lost",
        "all of postgresql",
        after=("haproxy",),
    ),
    Cause(
        "node",
        "A node cut off from the others",
        (Expected("LangflowNodeDown", seen_s=25),),
        "cut_off",
        "unwatching",
        after=("primary",),
    ),
    Cause(
        "no-vip",
        "Keepalived stopped on all balancers",
        (Expected("LangflowVipWithoutOwner", seen_s=15),),
        "keepalived_stopped",
        "all of balancer",
        after=("node",),
    ),
    Cause(
        "two-vips",
        "The virtual IP added manually on all balancers",
        (Expected("LangflowVipTwoOwners", seen_s=15),),
        "vip_by_hand",
        "all of balancer",
        after=("no-vip",),
    ),
    Cause(
        "crashes",
        "A LangFlow that is killed after every start",
        # Needs four exits, up to 30 s apart. They count towards the alert for 15 minutes.
        (Expected("LangflowCrashLoop", seen_s=90, ends_s=960),),
        "langflow_crashes",
        "langflow",
        after=("two-vips",),
    ),
    Cause(
        "probes",
        "The probes cut off from the virtual IP",
        (Expected("LangflowApiTimeout", seen_s=20),),
        "probe_cut",
        "all of monitoring",
        # The alerts for a VIP without an owner and for a missing primary inhibit this one.
        after=("crashes",),
    ),
    Cause(
        "hangs",
        "A LangFlow that hangs again after every restart",
        # Needs three restarts, each after 20 s without a response plus the startup time. Resolves after 300 s of readiness.
        (Expected("LangflowRestartedTooOften", seen_s=420, ends_s=420),),
        "langflow_hangs",
        "langflow",
        after=("probes",),
    ),
    Cause(
        "valkey",
        "Valkey stopped everywhere but at its master",
        (Expected("LangflowQueueUnreplicated"),),
        "valkey_lost",
        "valkey_replicas",
        after=("hangs",),
    ),
)

CAUSES: tuple[Cause, ...] = (
    SWITCH,
    *OUTAGES,
    # --- state ---
    Cause(
        "store",
        "MinIO stopped on one node",
        (
            Expected("LangflowStoreDegraded", seen_s=60),
            # The cluster status is polled every two minutes.
            Expected("LangflowFailoverImpossible", seen_s=150, ends_s=180),
        ),
        "minio_lost",
        "store",
    ),
    Cause(
        "replay",
        "Standbys that receive and do not replay, and 96 MiB of WAL",
        (Expected("LangflowReplicationLag"),),
        "replay_behind",
        "primary",
        elsewhere=True,
    ),
    Cause(
        "queue",
        "Background runs of half an hour, more than LangFlow executes at once",
        (
            # Resolves ten minutes after the last submission, five of which have passed when it fires.
            Expected("LangflowQueueGrowing", seen_s=150, ends_s=420, self_resolving=True),
            Expected("LangflowQueueStuck", seen_s=690, ends_s=120),
        ),
        traffic="queued_runs",
    ),
    # The rule keeps the last value for a minute.
    Cause(
        "lost-runs",
        "A run that was lost while it executed",
        (Expected("LangflowRunsLost", ends_s=150),),
        "runs_lost",
        "one of monitoring",
        made_up=True,
    ),
    # The rule keeps the last value for two minutes.
    Cause(
        "contained-flow",
        "A flow that was isolated",
        (Expected("LangflowFlowContained", ends_s=210),),
        "flow_contained",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "scrub",
        "The scrub of the object store killed",
        (Expected("LangflowStoreScrubFailed", seen_s=90, ends_s=120),),
        "scrub_killed",
        "store",
    ),
    Cause(
        "writes",
        "A commit that waits for a standby",
        (Expected("LangflowWritesWait", seen_s=60),),
        "writes_wait",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "standby",
        "A standby that does not stream",
        (Expected("LangflowStandbyNotStreaming"),),
        "standby_not_streaming",
        "one of monitoring",
        made_up=True,
    ),
    # The rule keeps the last values for five minutes.
    Cause(
        "connections",
        "A database close to max_connections",
        (Expected("LangflowDatabaseConnectionsHigh", ends_s=390),),
        "connections_high",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "etcd-quota",
        "etcd close to its size quota",
        (Expected("LangflowEtcdAlarm"),),
        "etcd_full",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "valkey-memory",
        "Valkey close to its memory limit",
        (Expected("LangflowValkeyMemoryFull"),),
        "valkey_full",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "healing",
        "MinIO healing that does not end",
        (Expected("LangflowStoreHealingSlow", ends_s=390),),
        "store_healing",
        "one of monitoring",
        made_up=True,
        left_out=_LONG.format("1 h"),
    ),
    # --- machines ---
    Cause(
        "clock",
        "A clock that is nine seconds ahead",
        (Expected("LangflowClockDrift"),),
        "clock_ahead",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "disk-forecast",
        "A disk that will be full in three days",
        (Expected("LangflowDiskFullSoon"),),
        "disk_full_soon",
        "one of monitoring",
        made_up=True,
        left_out=_LONG.format("30 min"),
    ),
    Cause(
        "exporter",
        "PostgreSQL's exporter stopped on one node",
        (Expected("LangflowTargetDown"),),
        "exporter_stopped",
        "one of postgresql",
    ),
    Cause(
        "unit",
        "A unit that fails",
        (Expected("LangflowUnitFailed", seen_s=90, ends_s=120),),
        "unit_failed",
        "one of monitoring",
    ),
    Cause(
        "cpu",
        "All CPUs of the LangFlow nodes busy",
        # The five-minute rate reaches the threshold only near the end of its window. With other load on the machine, such as this drill, it
        # drops below only when the fault has left the window.
        (
            Expected("LangflowCpuBusy", seen_s=360, ends_s=390),
            Expected("LangflowOverloaded", seen_s=380, ends_s=390),
        ),
        "cpu_busy",
        "all of langflow",
    ),
    Cause(
        "memory",
        "85 % of a node's memory in use",
        # Includes the time to fill memory: about 2.5 minutes for 13 GiB while the CPUs are busy.
        (Expected("LangflowMemoryFull", seen_s=300, ends_s=120),),
        "memory_full",
        "one of monitoring",
    ),
    Cause(
        "disk-full",
        "A database's disk 85 % full",
        (Expected("LangflowDiskFilling", seen_s=90, ends_s=120),),
        "disk_filled",
        "synchronous_standby",
    ),
    Cause(
        "disk-busy",
        "A disk that is always busy",
        # A five-minute rate, as for the CPU alerts.
        (Expected("LangflowDiskBusy", seen_s=360, ends_s=180),),
        "disk_busy",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "gpu-full",
        "A GPU with full memory",
        (Expected("LangflowGpuMemoryFull", seen_s=90, ends_s=120),),
        "gpu_full",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "gpu-lost",
        "A GPU that does not answer",
        (Expected("LangflowGpuLost"),),
        "gpu_lost",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "recycled",
        "A LangFlow that has reached its limit of graceful restarts",
        (Expected("LangflowRecycledTooOften"),),
        "recycled_often",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "recycle-waits",
        "A LangFlow whose graceful restart is postponed",
        (Expected("LangflowRecycleWaits"),),
        "recycle_waits",
        "one of monitoring",
        # A LangFlow that has used up its restarts does not count as waiting for one.
        after=("recycled",),
        made_up=True,
        left_out=_LONG.format("30 min"),
    ),
    Cause(
        "certificate",
        "A certificate that expires in five days",
        # The rule looks back 15 minutes, so the synthetic sample still counts after the undo.
        (Expected("LangflowCertificateEnds", ends_s=990),),
        "certificate_old",
        "one of monitoring",
        made_up=True,
    ),
    # --- flows ---
    Cause(
        "flow",
        "A flow that fails, every two seconds",
        (
            Expected("LangflowFlowFailing", seen_s=150, ends_s=720),
            # Resolves when the last five minutes contain no failure.
            Expected("LangflowErrorBudgetBurn", seen_s=90, ends_s=360),
        ),
        traffic="failing_runs",
    ),
    Cause(
        "baseline",
        "A flow that got slower than last week",
        (Expected("LangflowP99OverBaseline"),),
        "flow_slower",
        "one of monitoring",
        # A drill cannot wait for a week of data, so both the current value and the baseline are synthetic.
        made_up=True,
        left_out=_LONG.format("30 min"),
    ),
    Cause(
        "flows-differ",
        "Flows that differ from Git",
        (Expected("LangflowFlowsDiffer"),),
        "flows_differ",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "flows-unwatched",
        "No flow drift check for 17 days",
        (Expected("LangflowFlowsUnwatched"),),
        "flows_unwatched",
        "all of cluster",
        made_up=True,
        after=("flows-differ",),
    ),
    # --- backups ---
    Cause(
        "backup-old",
        "A backup that is too old",
        (Expected("LangflowBackupTooOld"),),
        "backup_old",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "proof-failed",
        "A failed restore test",
        (Expected("LangflowBackupProofFailed"),),
        "proof_failed",
        "one of monitoring",
        made_up=True,
    ),
    Cause(
        "proof-old",
        "No restore test for 17 days",
        (Expected("LangflowBackupUnproven"),),
        "proof_old",
        "all of postgresql",
        made_up=True,
    ),
    Cause(
        "backups-gone",
        "The backups' directory not mounted, and 640 MiB of WAL",
        (
            Expected("LangflowBackupTargetUnreadable", seen_s=120, ends_s=120),
            Expected("LangflowArchiveFailing", seen_s=180, ends_s=240),
            Expected("LangflowArchiveBehind", seen_s=120, ends_s=240),
        ),
        "backups_gone",
        "all of postgresql",
        after=("proof-old",),
    ),
    Cause(
        "backup-damaged",
        "A backup that is damaged",
        (Expected("LangflowBackupDamaged", ends_s=120),),
        "backup_damaged",
        "all of postgresql",
        after=("backups-gone",),
        made_up=True,
        left_out="cannot fire while another cause of this drill makes the backups unreadable",
    ),
    Cause(
        "backups-unknown",
        "No backup metrics are reported",
        (Expected("LangflowBackupUnknown"),),
        "backups_unknown",
        "all of postgresql",
        after=("backup-damaged",),
        left_out=_LONG.format("30 min"),
    ),
    # --- monitoring ---
    Cause(
        "receiver",
        "A receiver that refuses messages",
        (Expected("LangflowAlertsUndelivered", seen_s=120, ends_s=360),),
        "receiver_refuses",
        "all of monitoring",
    ),
    Cause(
        "exporters-blind",
        "The exporters of flows cut off from the database",
        (Expected("LangflowExporterBlind", seen_s=75),),
        "exporter_cut",
        "all of langflow",
        # No flow runs are counted during this fault.
        after=("flow",),
    ),
    Cause(
        "rules",
        "A configuration that Prometheus refuses",
        (Expected("LangflowPrometheusRejects"),),
        "prometheus_misconfigured",
        "one of monitoring",
    ),
    Cause(
        "logs",
        "A log store stopped",
        (Expected("LangflowLogsBehind", seen_s=360),),
        "log_store_stopped",
        "one of monitoring",
    ),
)


def _group(cause: Cause) -> Group:
    if cause in OUTAGES:
        return Group.OUTAGES
    return Group.SLOW if cause.left_out else Group.WARNINGS


def alerts_of(groups: Collection[Group]) -> list[str]:
    """Return the names of the alerts in `groups`."""
    return [alert.name for cause in CAUSES if _group(cause) in groups for alert in cause.alerts]


def _predecessors(cause: Cause) -> tuple[str, ...]:
    """Return a cause's direct and transitive predecessors, because intermediate ones may not be selected."""
    indirect = (id_ for other in CAUSES if other.id in cause.after for id_ in _predecessors(other))
    return tuple(dict.fromkeys((*cause.after, *indirect)))


def chosen(names: Collection[str]) -> tuple[list[Cause], list[Cause]]:
    """Return the causes to run and those left out by default; with `names`, return only the causes of these alerts.

    Raises KeyError for an unknown alert name.
    """
    known = {expected.name for cause in CAUSES for expected in cause.alerts}
    for name in names:
        if name not in known:
            raise KeyError(name)
    selected = [
        replace(cause, alerts=selected_alerts, after=_predecessors(cause))
        for cause in CAUSES
        if cause is not SWITCH
        and (selected_alerts := tuple(e for e in cause.alerts if not names or e.name in names))
    ]
    possible = [cause for cause in selected if names or not cause.left_out]
    return possible, [cause for cause in selected if cause not in possible]
