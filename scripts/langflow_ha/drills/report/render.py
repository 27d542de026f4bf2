"""Render the report's data and plots with `templates/drill_report.html.j2`."""

from __future__ import annotations

from collections.abc import Sequence

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from langflow_ha import ROOT
from langflow_ha.drills.report import plot
from langflow_ha.drills.report.figures import report
from langflow_ha.drills.series import TimedRecord
from langflow_ha.node.cluster_status.words import UNITS

TEMPLATES = ROOT / "templates"


def page(records: Sequence[TimedRecord], site: str, now: float) -> str:
    """Return the report as a self-contained HTML page; `now` is seconds since the epoch."""
    environment = Environment(
        loader=FileSystemLoader(TEMPLATES),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    return environment.get_template("drill_report.html.j2").render(
        report=report(records, site, now), plot=plot, units=UNITS
    )
