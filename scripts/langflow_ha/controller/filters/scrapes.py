"""Derive Prometheus' scrape jobs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from langflow_ha.node.lib.members import url_host

JOBS = {"tenant": "metrics_port", "tenant_runs": "runs_port"}


def member_scrapes(jobs: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return entries of `prometheus_scrapes` for the jobs that have `members`, which listen on `port`."""
    return [
        {
            **{key: job[key] for key in job if key not in ("members", "port")},
            "targets": [
                {"node": member["name"], "address": f"{url_host(member['address'])}:{job['port']}"}
                for member in job["members"]
            ],
        }
        for job in jobs
        if job["members"]
    ]


def tenant_scrapes(
    tenants: Sequence[Mapping[str, Any]], members: Sequence[Mapping[str, str]]
) -> list[dict[str, Any]]:
    """Return entries of `prometheus_scrapes` for the LangFlow and the langflow-ha-runs of each resolved tenant."""
    return [
        {
            "name": job,
            "targets": [
                {
                    "address": f"{url_host(member['address'])}:{tenant[port]}",
                    "node": member["name"],
                    "tenant": tenant["name"],
                }
                for tenant in tenants
                for member in members
                if member["name"] in tenant["nodes"]
            ],
        }
        for job, port in JOBS.items()
        if tenants
    ]
