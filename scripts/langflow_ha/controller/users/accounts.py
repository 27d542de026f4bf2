"""The rules for a new account's name and password. Pure. No message shows a password."""

from __future__ import annotations

import re
import unicodedata

from langflow_ha.node.users.accounts import BCRYPT_BYTES

LONGEST_NAME = 254
SHORTEST_PASSWORD = 8


class BadInput(ValueError):  # noqa: N818 - the operator's mistake, not the program's
    """The message says what is wrong and how to fix it."""


def username(text: str) -> str:
    """Return the name as a browser sends it, or raise BadInput."""
    name = unicodedata.normalize("NFC", text.strip())
    # The name itself is not shown: in a row with the wrong separator it includes the password.
    if wrong := re.search(r"^\W|[^\w.@+'-]", name):
        raise BadInput(
            f"the user name has {wrong[0]!r} at position {wrong.start() + 1}; "
            "use letters, digits and, after the first, . _ @ + ' -"
        )
    if not 0 < len(name) <= LONGEST_NAME:
        raise BadInput(f"the user name has {len(name)} characters; use 1 to {LONGEST_NAME}")
    return name


def team(text: str) -> str:
    """Return a team's name, or raise BadInput. It can be that of any group in a directory."""
    name = unicodedata.normalize("NFC", text.strip())
    if not (name.isprintable() and 0 < len(name) <= LONGEST_NAME):
        raise BadInput(f"a team's name needs 1 to {LONGEST_NAME} characters, all of them visible")
    return name


def password(text: str) -> str:
    """Return the password unchanged, or raise BadInput."""
    if text != text.strip() or not text.isprintable():
        raise BadInput("the password has a space at an end, or an invisible character; remove it")
    if len(text) < SHORTEST_PASSWORD or len(text.encode()) > BCRYPT_BYTES:
        raise BadInput(
            f"the password has {len(text.encode())} bytes; "
            f"use at least {SHORTEST_PASSWORD} characters and at most {BCRYPT_BYTES} bytes"
        )
    return text
