"""Refuse to overwrite a daemon that someone else, or a kit that is too old, has set up on a node. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from langflow_ha.controller.preflight.model import Problem, listing


def problems(
    foreign: Mapping[str, Iterable[Mapping[str, Any]]], take_over: Collection[str]
) -> Iterator[Problem]:
    """Report each host's foreign daemons, except those that the operator hands over."""
    for host, daemons in foreign.items():
        for daemon in daemons:
            name = daemon["name"]
            if name not in take_over:
                yield Problem(
                    "foreign_daemon",
                    f"{name} of {host}",
                    daemon["evidence"],
                    f"the kit did not set up this {name}, and would replace its configuration",
                    f"use another machine, or add {name} to take_over: the kit then stops it and keeps its files in /var/backups",
                )


def too_old(releases: Mapping[str, str]) -> Iterator[Problem]:
    """Refuse a rolling upgrade that skips a release. `releases` has "" for a host that is new enough."""
    for release in sorted(set(releases.values()) - {""}):
        yield Problem(
            "old_kit",
            f"the kit on {listing(host for host in releases if releases[host] == release)}",
            release,
            "its processes cannot run beside this kit's, so the upgrade could lose runs or run them twice",
            "upgrade the site to 0.4.0 first: check out commit 95301390, and follow its docs/upgrade-notes.md",
        )
