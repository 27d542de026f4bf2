"""usage: langflow-ha-node PROGRAM [ARGUMENT…]

Runs one of the kit's programs on a node. Units and playbooks call it; operators use `langflow-ha`.
"""

import runpy
import sys

PROGRAMS = {
    "adopt": "node.adopt.judge",
    "adopt-relocate": "node.adopt.relocate",
    "alertmanager-repair": "node.alertmanager.repair",
    "alerts": "node.status_page.alerts",
    "backend-proxy-save-state": "node.backend_proxy.save_state",
    "backup": "node.backup.cli",
    "canary-traffic": "node.canary.traffic",
    "cost": "node.cost.sample",
    "dns-update": "node.dns_failover.update",
    "drain-wait": "node.drain.wait_for_runs",
    "drill-pressure": "node.drills.pressure",
    "drill-receiver": "node.drills.receiver",
    "drill-runs": "node.drills.runs",
    "drill-throughput": "node.drills.throughput",
    "drill-watch": "node.drills.watch",
    "drill-writer": "node.drills.writer",
    "etcd-rebuild": "node.etcd.rebuild",
    "exporter": "node.langflow_exporter.cli",
    "failover": "node.fast_failover.cli",
    "flow-ids": "node.users.flow_ids",
    "flow-report": "node.flow_report.cli",
    "flow-report-worker": "node.flow_report.worker",
    "flows": "node.flows.cli",
    "follow-primary": "node.backend_proxy.follow_primary",
    "gpu": "node.gpu_metrics.daemon",
    "grafana-repair": "node.grafana.repair",
    "haproxy": "node.haproxy.servers",
    "health": "node.health_agent.cli",
    "langflow-components": "node.langflow.components",
    "langflow-install-release": "node.langflow.install_release",
    "langflow-key": "node.langflow_key.migrate",
    "langflow-key-runs": "inside.state.reencrypt",
    "langflow-known-rows": "node.langflow.known_rows",
    "langflow-preflight": "node.langflow.preflight",
    "langflow-prestart": "node.langflow.prestart",
    "langflow-wait-ready": "node.langflow.wait_ready",
    "lost-runs": "node.background_runs.lost",
    "page": "node.status_page.cli",
    # A running Patroni imports this module again, from a newer archive, to start PostgreSQL. Keep its name.
    "patroni": "node.patroni.start",
    "patroni-clock-step": "node.postgresql.clock_step",
    "patroni-etcd-order": "node.postgresql.etcd_order",
    "patroni-repair-files": "node.postgresql.repair_files",
    "patroni-rewind": "node.postgresql.rewind",
    "patroni-stuck-standby": "node.postgresql.stuck_standby",
    "prove-share": "node.nfs_mount.prove_share",
    "runs": "node.background_runs.cli",
    "share-writer": "node.health_agent.share",
    "ship": "node.log_shipper.cli",
    "site": "node.site_guard.cli",
    "site-files": "node.site_files.cli",
    "store-format": "node.minio.store_format",
    "store-heal": "node.minio.store_heal",
    "store-lock": "node.minio.store_lock",
    "store-retain": "node.minio.store_retain",
    "store-watch": "node.minio.store_watch",
    "tickets": "node.tickets.cli",
    "trace": "node.trace_collector.reader",
    "updates": "node.update_packages.gather",
    "users": "node.users.accounts",
    "valkey-repair": "node.valkey.repair",
    "verify-day": "node.verify.day",
    "verify-providers": "node.verify.providers",
    "verify-route": "node.verify.route",
    "vip-answers": "node.keepalived.vip_answers",
    "vip-guard": "node.keepalived.vip_guard",
    "vip-handover": "node.keepalived.vip_handover",
}
"""Each program's module in `langflow_ha`."""


def main() -> None:
    """Import only the program that was asked for, because some run during a failover."""
    name = sys.argv.pop(1) if len(sys.argv) > 1 else ""
    if name not in PROGRAMS:
        print(f"{__doc__}\nPROGRAM is one of: {', '.join(PROGRAMS)}", file=sys.stderr)
        sys.exit(2)
    runpy.run_module(f"langflow_ha.{PROGRAMS[name]}", run_name="__main__", alter_sys=True)
