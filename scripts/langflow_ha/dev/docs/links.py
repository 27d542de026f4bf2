"""Rewrite links between the manual and other files in the repository. Pure.

In the repository a page links to `../roles/etcd/README.md`. The generated site has that page as `roles/etcd.md` and has
no source files. Its links are rewritten, so that they work in both places.
"""

from __future__ import annotations

import posixpath
import re

LINK = re.compile(r"\[([^\]]*)\]\(([^)#\s]+)(#[^)\s]*)?\)")
ELSEWHERE = {"README.md": "index.md", "CHANGELOG.md": "changelog.md"}
ROLE = re.compile(r"roles/(\w+)/README\.md")


def site_path(path: str) -> str:
    """Return the site path of a repository file; "" if the site does not include it."""
    if role := ROLE.fullmatch(path):
        return f"roles/{role[1]}.md"
    if path in ELSEWHERE:
        return ELSEWHERE[path]
    in_docs = path.startswith("docs/") and posixpath.splitext(path)[1]
    return path.removeprefix("docs/") if in_docs else ""


def _target(link: re.Match[str], source: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(source), link[2]))


def _links(text: str) -> list[re.Match[str]]:
    return [link for link in LINK.finditer(text) if "://" not in link[2]]


def beyond(text: str, source: str) -> list[str]:
    """Return the repository files that a page links to but the site does not include."""
    targets = [_target(link, source) for link in _links(text)]
    return [target for target in targets if not site_path(target)]


def for_site(text: str, source: str) -> str:
    """Return a page's Markdown with its links rewritten for the site.

    `source` is the page's path in the repository. A link to a file outside the site, such as a playbook, becomes plain text.
    """
    here = posixpath.dirname(site_path(source))

    def rewrite(link: re.Match[str]) -> str:
        if "://" in link[2]:
            return link[0]
        found = site_path(_target(link, source))
        if not found:
            return link[1]
        return f"[{link[1]}]({posixpath.relpath(found, here or '.')}{link[3] or ''})"

    return LINK.sub(rewrite, text)
