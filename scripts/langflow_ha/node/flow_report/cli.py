"""Validate the flows at LANGFLOW_DATABASE_URL with this interpreter's LangFlow, and print the report as JSON."""

import argparse
import json
import os
import sys
from collections.abc import Iterable
from contextlib import closing

from langflow_ha.node.flow_report import render
from langflow_ha.node.flow_report.model import Flow, ReportError, Verdict
from langflow_ha.node.flow_report.store import Store, UnreadableError
from langflow_ha.node.flow_report.worker import Worker


def evaluate(store: Store, flows: Iterable[Flow], python: str) -> dict[Flow, Verdict]:
    """Return one release's verdicts."""
    verdicts = {}
    with closing(Worker(python)) as worker:
        for flow in flows:
            try:
                verdicts[flow] = worker.evaluate(store.graph(flow), flow.superuser)
            except UnreadableError as error:
                verdicts[flow] = Verdict("unchecked", str(error))
    return verdicts


def compare(store: Store, new: str, running: str) -> dict[Flow, Verdict]:
    """A flow that the running release refuses too is already broken. One release is in memory at a time."""
    verdicts = evaluate(store, store.flows, new)
    stopping = [flow for flow, verdict in verdicts.items() if verdict.status == "stops"]
    before = evaluate(store, stopping, running) if running else {}
    return verdicts | {
        flow: Verdict("broken", verdict.reason)
        for flow, verdict in before.items()
        if verdict.status == "stops"
    }


def main() -> None:
    """Exit with 1 only if no report is possible."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--running", default="", help="interpreter of the release that serves")
    parser.add_argument("--limit", type=int, default=0, help="flows to list per owner and status")
    options = parser.parse_args()
    try:
        with closing(Store(os.environ["LANGFLOW_DATABASE_URL"])) as store:
            verdicts = compare(store, sys.executable, options.running)
    except (ReportError, OSError) as error:
        sys.exit(f"flow report: {error}")
    report = {
        "summary": render.summary(verdicts.values()),
        "blocking": sum(verdict.status in render.BLOCKING for verdict in verdicts.values()),
        "lines": render.lines(verdicts, options.limit),
    }
    print(json.dumps(report))


if __name__ == "__main__":
    main()
