"""Remove the links to other hosts from the editor's page, which then uses the browser's own fonts."""

import re

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

FOREIGN_LINK = re.compile(r"""<link\b[^>]*\bhref=["']?(https?:)?//[^>]*>""", re.IGNORECASE)


def without_foreign_links(call: Call) -> str:
    """The balancer's Content-Security-Policy stops the download, but Chromium follows a `preconnect` in spite of it."""
    return FOREIGN_LINK.sub("", call())


PATCHES = [
    Patch(
        target="langflow.utils.frontend",
        wraps={"render_frontend_index": without_foreign_links},
        kind="security",
        reason="Each browser that opens the editor connects to Google.",
    )
]
