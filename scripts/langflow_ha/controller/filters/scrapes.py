"""Derive Prometheus' scrape jobs for the tenants."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from langflow_ha.node.runtime.members import url_host

JOBS = {"tenant": "metrics_port", "tenant_runs": "runs_port"}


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
