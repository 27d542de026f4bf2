"""The limit on how deeply JSON may be nested. At about 250 levels, LangFlow can no longer store or return a value."""

from array import array
from itertools import accumulate

LIMIT = 100
REFUSAL = (
    f"The JSON is nested more than {LIMIT} levels deep, which LangFlow cannot process."
    " Flatten it, or send the deep part as a string."
)
_PIECE = 64 * 1024
# As signed bytes, an opening bracket becomes 1 and a closing one -1.
_STEPS = bytes.maketrans(b"[{]}", b"\x01\x01\xff\xff")
_IRRELEVANT = bytes(set(range(256)) - set(b'[]{}"'))


class Nesting:
    """Follows a text piece by piece, without parsing it. Only a leading array or object counts."""

    def __init__(self) -> None:
        self.too_deep = False
        self.decided = False
        """The rest of the text does not matter."""
        self._depth = 0
        self._in_string = False
        self._backslash = b""

    def feed(self, text: str) -> None:
        if not self._depth and not self.decided:
            text = text.lstrip("\ufeff \t\r\n")
            self.decided = text[:1] not in ("", "[", "{")
        for start in range(0, len(text), _PIECE):
            if not self.decided:
                self._follow(self._steps(text[start : start + _PIECE].encode("ascii", "replace")))

    def _steps(self, piece: bytes) -> bytes:
        """Return the brackets outside strings. A loop over the characters would take seconds for a large body."""
        piece = (self._backslash + piece).replace(b"\\\\", b"").replace(b'\\"', b"")
        self._backslash = b"\\" * piece.endswith(b"\\")
        parts = piece.translate(_STEPS, _IRRELEVANT).replace(b'""', b"").split(b'"')
        outside = parts[self._in_string :: 2]
        self._in_string ^= len(parts) % 2 == 0
        return b"".join(outside)

    def _follow(self, steps: bytes) -> None:
        depths = list(accumulate(array("b", steps), initial=self._depth))[1:]
        if ended := 0 in depths:
            del depths[depths.index(0) :]
        if depths:
            self._depth, self.too_deep = depths[-1], max(depths) > LIMIT
        self.decided = ended or self.too_deep


def too_deep(text: str) -> bool:
    """Judge a whole text."""
    (nesting := Nesting()).feed(text)
    return nesting.too_deep
