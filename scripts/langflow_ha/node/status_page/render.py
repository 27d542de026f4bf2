"""Pure functions that render the page as HTML and JSON, escaping all external text."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict
from datetime import UTC, datetime
from html import escape
from urllib.parse import quote

from langflow_ha.node.cluster_status.model import DrillStatus, SiteStatus, as_data
from langflow_ha.node.cluster_status.words import figure, site_facts
from langflow_ha.node.lib.prometheus import gauge
from langflow_ha.node.lib.prometheus import page as as_page
from langflow_ha.node.status_page import plots, users
from langflow_ha.node.status_page.assets import SCRIPT, STYLE
from langflow_ha.node.status_page.model import Chip, Event, Layer, Level, Page, Plots
from langflow_ha.node.status_page.runbooks import INDEX as RUNBOOKS

REFRESH_S = 10
"""Reload interval for browsers without JavaScript."""
SIGNS = {Level.OK: "✓", Level.WARN: "!", Level.BAD: "✗", Level.UNKNOWN: "?"}
_MEASURES = {
    "gap": "longest outage",
    "failed": "failed requests",
    "exposure": "clients affected for",
    "release": "virtual IP released after",
    "recovery": "recovery time",
    "settled": "background runs settled after",
    "moves": "role changes",
}
# Hide the symbols from screen readers, because the text says the same.
_HIDDEN = '<span aria-hidden="true">{}</span> '


def html(page: Page, windows: Sequence[Plots] = ()) -> bytes:
    """Return the whole page; `windows` is empty on a site without Prometheus."""
    return "\n".join(_document(page, windows)).encode(errors="replace")


def data(page: Page) -> bytes:
    """Return the page's content as JSON."""
    document = {
        **as_data(page.cluster),
        "served_by": page.served_by,
        "addresses": dict(page.addresses),
        "service": page.service,
        "broken": page.broken,
        "wrong_now": page.wrong,
        "losses": [asdict(loss) for loss in page.losses],
        "events": [asdict(event) for event in page.events],
        "alerting": asdict(page.alerting),
    }
    return json.dumps(document).encode()


def metrics(page: Page) -> bytes:
    """Return the verdict as Prometheus metrics for the alert rules."""
    verdict = page.cluster.verdict
    return as_page(
        [
            *gauge(
                "failover_possible", "1 if any one node can fail safely.", verdict.can_fail_over
            ),
            *gauge("broken", "1 while part of the site is not working.", page.broken),
            *gauge("status_warnings", "Number of warnings.", len(verdict.warnings)),
        ]
    )


def _document(page: Page, windows: Sequence[Plots]) -> Iterator[str]:
    cluster, can_fail_over = page.cluster, page.cluster.verdict.can_fail_over
    site, at = escape(cluster.site), datetime.fromtimestamp(cluster.at, UTC)
    title = (
        f"{'✓ ok' if can_fail_over else '✗ BROKEN' if page.broken else '✗ NO failover'} – {site}"
    )
    colour = "#116329" if can_fail_over else "#a40e26"
    icon = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="4" fill="{colour}"/></svg>'
    yield '<!doctype html><html lang="en"><head><meta charset="utf-8">'
    yield '<meta name="viewport" content="width=device-width,initial-scale=1">'
    yield '<meta name="color-scheme" content="light dark"><meta name="robots" content="noindex">'
    yield f'<noscript><meta http-equiv="refresh" content="{REFRESH_S}"></noscript>'
    yield f"<title>{title}</title>"
    yield f'<link id="icon" rel="icon" href="data:image/svg+xml,{quote(icon)}">'
    yield f"<style>{STYLE}</style></head><body>"
    yield '<p id="stale" role="alert" hidden></p>'
    yield f'<header><p><b>{site}</b> <span class="dim">{escape(", ".join(cluster.vips))}</span></p>'
    stamp = f'<time id="at" datetime="{at:%Y-%m-%dT%H:%M:%SZ}">{at:%H:%M:%S} UTC</time>'
    yield f'<p class="dim">As of {stamp} <span id="age"></span></p>'
    yield '<button id="pause" type="button" aria-pressed="false" hidden>Pause updates</button></header>'
    yield '<p id="live" role="status" class="unseen"></p>'
    yield "<main>"
    yield from _verdict(page)
    if cluster.sites:
        yield from _sites(cluster.sites)
    yield from _warnings(page)
    yield from _contained_flows(page)
    yield from _alerts(page)
    yield from plots.section(windows)
    yield from users.section(windows)
    yield from _layers(page.layers)
    yield from _events(page.events)
    yield from _drills(cluster.drills)
    yield from _nodes(page)
    yield "</main>"
    yield f'<footer><p><a href="{RUNBOOKS}">Runbooks</a></p><p class="dim">'
    yield f"Served by {escape(page.served_by)}. Every balancer also serves this page at its own address, "
    yield 'even when no node owns the virtual IP. As JSON: <a href="status.json">status.json</a>. On a node: '
    yield "<code>langflow-ha check all</code>; on the controller: <code>langflow-ha status</code>.</p></footer>"
    yield f"<script>{SCRIPT}</script></body></html>"


def _items(texts: Iterable[str]) -> str:
    return f"<ul>{''.join(f'<li>{escape(text)}</li>' for text in texts)}</ul>"


def _verdict(page: Page) -> Iterator[str]:
    verdict = page.cluster.verdict
    can_fail_over = verdict.can_fail_over
    yield f'<section class="verdict {"yes" if can_fail_over else "no"}" aria-labelledby="verdict">'
    sign = _HIDDEN.format(SIGNS[Level.OK if can_fail_over else Level.BAD])
    headline = (
        "Yes: a failover is possible now" if can_fail_over else "No: a failover is not possible now"
    )
    if page.broken:
        headline = "Broken now, and no failover is possible"
    yield f'<h1 id="verdict">{sign}{headline}</h1><p class="service">{escape(page.service)}</p>'
    if can_fail_over:
        exceptions = "".join(
            f" except the NFS server {escape(name)}" for name in verdict.except_for
        )
        yield f"<p>The cluster recovers by itself from the loss of any one node{exceptions}.</p>"
    if page.wrong:
        yield f"<h2>Current problems</h2>{_items(page.wrong)}"
    if page.losses:
        losses = "".join(
            f"<li>without {escape(' or '.join(loss.nodes))}:{_items(loss.holes)}</li>"
            for loss in page.losses
        )
        yield f"<h2>One more node failure would break</h2><ul>{losses}</ul>"
    yield "</section>"


def _sites(sites: SiteStatus) -> Iterator[str]:
    yield '<section aria-labelledby="sites"><h2 id="sites">Sites</h2>'
    if sites.can_switch:
        yield f"<p>{_HIDDEN.format(SIGNS[Level.OK])}Can switch sites now: yes</p>"
    else:
        yield f'<div class="note warn">{_HIDDEN.format(SIGNS[Level.WARN])}Can switch sites now: no, because'
        yield f"{_items(sites.because)}</div>"
    yield '<dl class="plain">'
    for label, text in site_facts(sites).items():
        yield f"<dt>{label.capitalize()}</dt><dd>{escape(text)}</dd>"
    yield "</dl></section>"


def _warnings(page: Page) -> Iterator[str]:
    found = page.cluster.verdict.warnings
    if found:
        yield f'<section class="note warn" aria-labelledby="warnings"><h2 id="warnings">Warnings ({len(found)})</h2>'
        yield f"{_items(found)}</section>"


def _contained_flows(page: Page) -> Iterator[str]:
    if found := page.cluster.contained_flows:
        yield '<section class="note warn" aria-labelledby="contained"><h2 id="contained">Isolated and paused flows</h2>'
        yield _items(f"{flow.state.capitalize()}: {flow}" for flow in found)
        yield "<p>Manage them with <code>langflow-ha runs</code> on the controller.</p></section>"


def _alerts(page: Page) -> Iterator[str]:
    alerting = page.alerting
    yield '<section aria-labelledby="alerts">'
    if not alerting.configured:
        yield '<h2 id="alerts">Alerts</h2><p class="dim">No alerting configured.</p></section>'
        return
    if alerting.error:
        yield '<h2 id="alerts">Alerts</h2><p class="note bad">No Alertmanager answers, so no notifications are sent: '
        yield f"{escape(alerting.error)}</p></section>"
        return
    known = alerting.fed or alerting.firing
    yield f'<h2 id="alerts">Alerts{f" firing ({len(alerting.firing)})" if known else ""}</h2>'
    if not alerting.fed:
        yield '<p class="note warn">No Prometheus reports to Alertmanager, so a new fault would raise no alert. '
        yield "This is normal for a few minutes after a deployment. Otherwise, check that Prometheus is running.</p>"
    elif not alerting.firing:
        yield '<p class="dim">None.</p>'
    for number, alert in enumerate(alerting.firing):
        level = Level.WARN if alert.severity in ("warning", "info", "none") else Level.BAD
        yield f'<p class="note {level}">{_HIDDEN.format(SIGNS[level])}{escape(alert.severity)}: {escape(alert.name)}<br>'
        yield f"{escape(alert.summary)} <small>since {escape(alert.since[:16].replace('T', ' '))} UTC</small>"
        yield f"{_runbook(alert.runbook, number)}</p>"
    yield "</section>"


def _runbook(runbook: str, number: int) -> str:
    """Return the runbook's link or path; the numbered id preserves keyboard focus across refreshes."""
    # A relative link also works at a balancer's own address, while no node owns the VIP.
    runbook = re.sub(f"^https://[^/]+/ha/(?={RUNBOOKS})", "", runbook)
    if re.match(f"https?://|{RUNBOOKS}", runbook):
        return f'<br><a id="runbook-{number}" href="{escape(runbook)}">What to do</a>'
    return f"<br>What to do: <code>{escape(runbook)}</code>" if runbook else ""


def _layers(layers: Iterable[Layer]) -> Iterator[str]:
    yield '<section aria-labelledby="cluster"><h2 id="cluster">Cluster</h2><dl class="layers">'
    for layer in layers:
        note = f' <span class="dim">{escape(layer.note)}</span>' if layer.note else ""
        chips = "".join(_chip(chip) for chip in layer.chips)
        yield f'<div><dt>{escape(layer.title)}{note}</dt><dd><ul class="chips">{chips}</ul></dd></div>'
    yield "</dl></section>"


def _chip(chip: Chip) -> str:
    sign = _HIDDEN.format(SIGNS[chip.level])
    return (
        f'<li class="chip {chip.level}">{sign}<b>{escape(chip.name)}</b> {escape(chip.text)}</li>'
    )


def _events(events: tuple[Event, ...]) -> Iterator[str]:
    yield '<section aria-labelledby="events"><h2 id="events">Last events (UTC)</h2>'
    if not events:
        yield '<p class="dim">No reachable node has recorded an event.</p></section>'
        return
    yield from _first("events", [_event(event) for event in events])
    yield "</section>"


def _first(name: str, items: list[str]) -> Iterator[str]:
    """Yield the first items of a list, and the rest in a collapsed section."""
    yield f'<ol class="events">{"".join(items[:8])}</ol>'
    if more := items[8:]:
        yield f'<details id="other-{name}"><summary id="more-{name}">{len(more)} more</summary>'
        yield f'<ol class="events">{"".join(more)}</ol></details>'


def _event(event: Event) -> str:
    kind = {"page": Level.BAD, "warning": Level.WARN}.get(event.level, Level.UNKNOWN)
    stamp, level = escape(event.time), "critical" if event.level == "page" else event.level
    return (
        f'<li><time datetime="{stamp}" class="dim">{escape(event.time[5:19].replace("T", " "))}</time> '
        f'<span class="tag {kind}">{escape(level)}</span> <span>{escape(event.text)}</span></li>'
    )


def _drills(drills: tuple[DrillStatus, ...]) -> Iterator[str]:
    yield '<section aria-labelledby="drills"><h2 id="drills">Last drills (UTC)</h2>'
    if drills:
        # List failed drills first, so that newer passes do not hide them.
        failed_first = sorted(drills, key=lambda drill: drill.outcome != "failed")
        yield from _first("drills", [_drill(drill) for drill in failed_first])
        yield '<p class="dim">For details and earlier runs, run <code>langflow-ha drill report</code> on the controller.</p>'
    else:
        yield '<p class="dim">No reachable node has a drill result. Run <code>langflow-ha drill run</code> on the controller.</p>'
    yield "</section>"


def _drill(drill: DrillStatus) -> str:
    level = {"passed": Level.OK, "failed": Level.BAD}.get(drill.outcome, Level.UNKNOWN)
    started = datetime.fromtimestamp(drill.at, UTC)
    missing = "no recovery" if drill.outcome == "failed" else "nothing measured"
    measured = missing if drill.measured is None else figure(drill.measured, drill.kind)
    lost = f"; {drill.lost_writes} acknowledged writes lost" if drill.lost_writes else ""
    return (
        f'<li><time datetime="{started:%Y-%m-%dT%H:%MZ}" class="dim">{started:%Y-%m-%d %H:%M}</time> '
        f'<span class="tag {level}">{escape(drill.outcome)}</span> <span><b>{escape(drill.drill)}</b> '
        f"{escape(_MEASURES.get(drill.kind, drill.kind))}: {measured} (budget {figure(drill.budget, drill.kind)}){lost}</span></li>"
    )


def _nodes(page: Page) -> Iterator[str]:
    yield '<section aria-labelledby="nodes"><h2 id="nodes">Nodes and versions</h2><dl class="plain">'
    for node in page.cluster.nodes:
        runs = ", ".join(sorted(node.groups - {"cluster"})) or "health agent only"
        address = escape(page.addresses[node.name])
        yield f"<dt>{escape(node.name)}</dt><dd><code>{address}</code> {escape(runs)}</dd>"
    for name, versions in page.cluster.versions.items():
        differ = " (the nodes differ)" if len(versions) > 1 else ""
        yield f"<dt>{escape(name)}</dt><dd>{escape(' / '.join(versions))}{differ}</dd>"
    yield "</dl></section>"
