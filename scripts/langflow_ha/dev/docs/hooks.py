"""MkDocs hooks that add the pages outside docs/ (front page, roles, changelog) and rewrite links."""

from __future__ import annotations

import logging

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from langflow_ha import ROOT
from langflow_ha.dev.docs.links import beyond, for_site, site_path

# MkDocs counts only warnings from its own loggers, and a strict build fails on them.
log = logging.getLogger("mkdocs.hooks.handbook")


def _rewrite_links(text: str, source: str) -> str:
    for target in beyond(text, source):
        if not (ROOT / target).exists():
            log.warning("%s leads to %s, which is not there", source, target)
    return for_site(text, source)


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the pages from outside docs/."""
    outside = [ROOT / "README.md", ROOT / "CHANGELOG.md", *sorted(ROOT.glob("roles/*/README.md"))]
    for file in outside:
        source = str(file.relative_to(ROOT))
        text = _rewrite_links(file.read_text("utf-8"), source)
        files.append(File.generated(config, site_path(source), content=text))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:  # noqa: ARG001 - MkDocs' names
    """Rewrite the links of the pages in docs/."""
    if page.file.generated_by:
        return markdown
    return _rewrite_links(markdown, f"docs/{page.file.src_uri}")
