"""Read Word and PowerPoint files with anydoc. Its own Markdown would escape the text, and omit pictures."""

import io
import re
import zipfile
from collections.abc import Iterable, Iterator
from xml.etree import ElementTree

import anydoc

from langflow_ha.inside.documents.model import UnreadableError

# anydoc skips these parts.
_HEADERS = re.compile(r"word/header\d*\.xml")
_FOOTERS = re.compile(r"word/footer\d*\.xml")
_COMMENTS = re.compile(r"word/comments\.xml|ppt/comments/[^/]+\.xml")
_ROMAN = ("", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix")


def _label(marker: str, number: int) -> str:
    if marker == "bullet":
        return "-"
    label = str(number)
    if marker.endswith("alpha") and number > 0:
        label = chr(ord("a") + (number - 1) % 26) * ((number + 25) // 26)
    elif marker.endswith("roman") and 0 < number < 40:
        label = "x" * (number // 10) + _ROMAN[number % 10]
    return f"{label.upper() if marker.startswith('upper') else label}."


class _Writer:
    """Writes the document's model as plain text."""

    has_text = has_picture = False

    def blocks(self, blocks: Iterable[anydoc.Block] | None, between: str = "\n\n") -> str:
        return between.join(filter(str.strip, map(self._block, blocks or ())))

    def _block(self, block: anydoc.Block) -> str:
        if table := block.table:
            rows = (
                [self.blocks(slot.cell and slot.cell.blocks, " ") for slot in row]
                for row in table.grid
            )
            return "\n".join(f"| {' | '.join(row)} |".replace("\n", " ") for row in rows)
        if items := block.list:
            lines = (
                f"{item.marker_label or _label(items.marker, number)} "
                + self.blocks(item.blocks, "\n").replace("\n", "\n  ")
                for number, item in enumerate(items.items, items.start)
            )
            return "\n".join(lines)
        text = self._own(block.text) or self._inlines(block.content) or self.blocks(block.blocks)
        return f"{'#' * block.level} {text}" if block.level and text else text

    def _inlines(self, inlines: Iterable[anydoc.Inline] | None) -> str:
        return "".join(map(self._inline, inlines or ()))

    def _inline(self, inline: anydoc.Inline) -> str:
        match inline.kind:
            case "image":
                self.has_picture = True
                return f"[Picture: {inline.alt}]" if inline.alt else "[Picture]"
            case "link":
                text, target = self._inlines(inline.content), inline.target
                if target and target.kind == "external" and target.value != text:
                    return f"{text} ({target.value})"
                return text
            case "note_ref":
                return f"[^{inline.note_id}]"
            case "line_break":
                return "\n"
            case "checkbox":
                return "[x]" if inline.checked else "[ ]"
        text = self._own(inline.text)
        return f"~~{text}~~" if inline.style and inline.style.strike else text

    def _own(self, text: str | None) -> str:
        self.has_text = self.has_text or bool(text and text.strip())
        return text or ""


def _paragraphs(part: bytes) -> Iterator[str]:
    root = ElementTree.fromstring(part)  # noqa: S314 - in the child process, which has limits
    yield from (comment.text or "" for comment in root.iterfind(".//{*}text"))
    for paragraph in root.iterfind(".//{*}p"):
        pieces = ((each.tag.rpartition("}")[2], each.text) for each in paragraph.iter())
        yield "".join(words or " " for tag, words in pieces if tag in ("t", "tab", "br")).strip()


def _parts(content: bytes, names: re.Pattern[str], title: str) -> str:
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        parts = map(package.read, sorted(filter(names.fullmatch, package.namelist())))
        lines = dict.fromkeys(line for part in parts for line in _paragraphs(part) if line)
    return "\n".join(f"{title}: {line}" for line in lines)


def text(content: bytes) -> str:
    """Return the headers, the body, the footnotes, the footers and the comments."""
    document, writer = anydoc.to_document(content), _Writer()
    body = [writer.blocks(document.blocks)]
    body += [f"[^{note.id}]: {writer.blocks(note.blocks)}" for note in document.notes]
    before = [_parts(content, _HEADERS, "Header")]
    after = [_parts(content, _FOOTERS, "Footer"), _parts(content, _COMMENTS, "Comment")]
    if not (writer.has_text or any(before + after)):
        raise UnreadableError("it has only pictures." if writer.has_picture else "it is empty.")
    return "\n\n".join(filter(None, before + body + after))
