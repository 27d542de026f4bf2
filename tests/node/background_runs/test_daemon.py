"""The main loop with a real database, and the configuration."""

from __future__ import annotations

import json
import os
import subprocess
from functools import partial
from pathlib import Path

import pytest
from langflow_ha.node.background_runs import config, gather
from langflow_ha.node.background_runs.daemon import Daemon
from langflow_ha.node.background_runs.snapshot import metrics_text, status_json
from langflow_ha.node.lib.probing.board import Board, observe
from langflow_ha.node.lib.probing.hosts import Suspects
from langflow_ha.node.lib.strict import ConfigError

from tests.support.background_runs import RAW, make, raw, start
from tests.support.job_table import Table
from tests.support.node import check_by_command, with_value


def test_a_dead_workers_run_is_failed_and_reported(tmp_path: Path, job_database: str) -> None:
    link, orders = tmp_path / "invocation", tmp_path / "orders.json"
    link.symlink_to(start(1))
    settings = make(journal=str(tmp_path / "events"), invocation=str(link))
    table, suspects = Table(job_database), Suspects()
    with subprocess.Popen(["true"]) as worker:
        dead, alive = table.claimed(pid=worker.pid), table.claimed(pid=os.getpid())
    table.add("queued", {"request": {}})
    table.add("queued", {"request": {}, "langflow_ha": {}})
    poll = gather.probes_for(settings, table.database.poll, suspects)[0]
    board = Board((poll,), table.clock)
    daemon = Daemon(settings, board, suspects, table.database, orders)
    for _ in range(2):
        board.post(observe(poll, table.clock))
        shown = daemon.step(table.clock)

    assert [table.row(job)["status"] for job in (dead, alive)] == ["failed", "in_progress"]
    status = json.loads(status_json(shown, table.now))
    assert [status[key] for key in ("closed", "lost", "queued", "queued_here")] == [1, 1, 2, 1]
    assert b"langflow_ha_runs_lost 1\n" in metrics_text(shown, table.now)
    assert b"langflow_ha_runs_lost" not in metrics_text(shown, table.now + 10)
    assert json.loads(orders.read_text()) == {"claim": True, "fence": False}
    assert orders.stat().st_mode & 0o777 == 0o644
    daemon.journal.flush(60)
    event = json.loads((tmp_path / "events").read_text())
    assert event["event"] == "run_lost" and dead in event["detail"]

    table.sql("ALTER TABLE langflow_ha_run RENAME COLUMN stored TO away")
    for _ in range(6):
        table.now += 1
        board.post(observe(poll, table.clock))
        daemon.step(table.clock)
    daemon.journal.flush(60)
    (line,) = (x for x in (tmp_path / "events").read_text().splitlines() if "queue_unreadable" in x)
    assert "does not exist" in line


def test_the_invocation_id_is_read_from_systemds_link(tmp_path: Path) -> None:
    link = tmp_path / "invocation:langflow.service"
    assert gather.running_start(link) == ""
    link.symlink_to(start(3))
    assert gather.running_start(link) == start(3)
    link.unlink()
    link.symlink_to("something else")
    assert gather.running_start(link) is None
    link.unlink()
    link.touch()
    assert gather.running_start(link) is None
    assert gather.running_start(tmp_path / "nowhere" / "link") is None, (
        "without systemd's directory, the invocation is unknown"
    )


changed = partial(with_value, RAW)


@pytest.mark.parametrize(
    ("bad", "message"),
    [
        (changed("node", "n9"), "must be one of the LangFlow nodes"),
        (changed("members.1.name", "n1"), "every name must be unique"),
        (changed("members.2.address", "n3.example"), "must be an IP address"),
        (changed("langflows.0.name", "n9"), "must be one of the members"),
        (changed("langflows.0.ports", []), "needs an address and a port"),
        (changed("langflows.0.addresses", ["x"]), "must be an IP address"),
        (changed("limits.stagger", 0), "must be above 0"),
        (changed("limits.fresh", 1.7), "must be above poll plus timeout"),
        (changed("limits.stall", 8.5), "must be below silent_for"),
        (raw(lease=2), "raise langflow_background_lease_ttl"),
        (raw(fallback=30), "background_runs_fallback_seconds to at least 56"),
        (raw(repeatable_flows=["my-endpoint"]), "must be a flow's ID"),
        (changed("limits.silentfor", 2.5), "unknown key"),
    ],
)
def test_an_invalid_configuration_is_rejected(bad: object, message: str) -> None:
    with pytest.raises(ConfigError) as refusal:
        config.parse(bad)
    assert message in str(refusal.value)


@pytest.mark.parametrize(("text", "code"), [(json.dumps(raw()), 0), ("{", 2)])
def test_the_command_validates_a_config_file_with_only_the_standard_library(
    tmp_path: Path, text: str, code: int
) -> None:
    assert check_by_command("runs", tmp_path, text) == code
