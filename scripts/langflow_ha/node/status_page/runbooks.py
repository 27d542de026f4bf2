"""The runbooks, which the role installs as HTML. Their URLs end in their paths in the kit, so relative links work."""

from __future__ import annotations

import json
from html import escape
from pathlib import Path

from langflow_ha.node.status_page.assets import STYLE

FILE = Path("/opt/langflow-ha/lib/runbooks.json")
INDEX = "docs/runbooks/"


def load() -> dict[str, str]:
    """Return the pages by path. During an upgrade, this code is installed before the file."""
    try:
        return dict(json.loads(FILE.read_bytes()))
    except FileNotFoundError:
        return {}


def html(path: str, pages: dict[str, str]) -> bytes | None:
    """Return a page or the index, or None for an unknown path."""
    if path == INDEX and pages:
        names = (escape(Path(page).stem) for page in pages if page.startswith(INDEX))
        items = "".join(f'<li><a href="{name}.md">{name}</a></li>' for name in names)
        body = f"<h1>Runbooks</h1><ul>{items}</ul>"
    elif path in pages:
        body = pages[path]
    else:
        return None
    return (
        '<!doctype html><html lang="en"><head><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width,initial-scale=1">'
        f'<title>{escape(Path(path).stem)}</title><link rel="icon" href="data:,"><style>{STYLE}</style></head>'
        f'<body><header><a href="/ha/">Status</a> <a href="/ha/{INDEX}">All runbooks</a></header>'
        f'<main class="runbook">{body}</main></body></html>'
    ).encode()
