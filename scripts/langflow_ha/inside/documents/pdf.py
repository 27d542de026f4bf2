"""Read a PDF with PDFium."""

from contextlib import closing
from typing import Any

import pypdfium2
from pypdfium2 import raw

from langflow_ha.inside.documents.model import Budget, UnreadableError

STAMP_CHARACTERS = 200
"""A scanned page may have this much text, such as a stamp or a page number."""
NEEDS_OCR = "Scans need OCR, such as Read File's Advanced Parser."


def _is_picture(page: Any, text: str) -> bool:
    if len(text) > STAMP_CHARACTERS:
        return False
    if not text:
        return bool(raw.FPDFPage_CountObjects(page))
    boxes = (image.get_bounds() for image in page.get_objects([raw.FPDF_PAGEOBJ_IMAGE]))
    covered = sum((right - left) * (top - bottom) for left, bottom, right, top in boxes)
    return bool(covered > page.get_width() * page.get_height() / 2)


def _page(document: Any, index: int) -> tuple[str, str]:
    """Return a page's text, and the mark for what it lacks."""
    page = document[index]
    # The values of a form are annotations, and become text when the page is loaded again.
    if raw.FPDFPage_GetAnnotCount(page):
        raw.FPDFPage_Flatten(page, raw.FLAT_NORMALDISPLAY)
        page.close()
        page = document[index]
    with closing(page):
        characters = page.get_textpage()
        text = characters.get_text_bounded(errors="replace").strip()
        # One view has a sign for a hyphen at a line's end. The other has one for that and for an unmapped glyph.
        unmapped = characters.get_text_range().count("\ufffe") - text.count("\x02")
        mark = f"[Page {index + 1} has characters that its font gives no text for.]" * (
            unmapped > 0
        )
        if _is_picture(page, text):
            mark = f"[Page {index + 1} is a picture, which was not read.]"
        return text.replace("\x02", "-"), mark


def text(content: bytes, budget: Budget) -> str:
    """Return the pages' text, with a mark for each page that is a picture."""
    try:
        document = pypdfium2.PdfDocument(content)
    except pypdfium2.PdfiumError as error:
        if error.err_code == raw.FPDF_ERR_PASSWORD:
            raise UnreadableError("it has a password. Save a copy without one.") from None
        raise
    with closing(document):
        budget.use("pages", len(document))
        pages = [_page(document, index) for index in range(len(document))]
    if not any(words for words, _ in pages):
        pictures = any(mark for _, mark in pages)
        raise UnreadableError(f"it has only pictures. {NEEDS_OCR}" if pictures else "it is empty.")
    return "\n\n".join(part for page in pages for part in page if part)
