"""Turn a text file's bytes into text."""

import codecs

import chardet

from langflow_ha.inside.documents.model import UnreadableError, cleaned


def decoded(content: bytes, encoding: str | None = None) -> tuple[str, str]:
    """Return the text and its encoding."""
    # With the encodings of DOS and old Macs as candidates, short files in Windows-1252 are misjudged.
    era, size = chardet.EncodingEra.MODERN_WEB, len(content) or 1
    if not encoding:
        found = chardet.detect(content, encoding_era=era, max_bytes=size, prefer_superset=True)
        encoding = found["encoding"] or "utf-8"
    try:
        text = content.decode(encoding).removeprefix("\ufeff")
    except LookupError:
        raise UnreadableError(f"there is no text encoding named {encoding!r}.") from None
    except UnicodeError:
        advice = "If it is a text file, save it as UTF-8."
        raise UnreadableError(f"it is not text in {encoding}. {advice}") from None
    if not text or text.isspace():
        raise UnreadableError("it is empty.")
    return cleaned(text), codecs.lookup(encoding).name
