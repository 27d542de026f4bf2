"""Naming conventions and format checks for secrets. Pure, standard library only."""

from __future__ import annotations

import base64
import binascii
import hmac

PREVIOUS = "previous_"
"""Prefix of the variable that keeps a secret's previous value after it was replaced."""

FORMER = "_former"
"""Suffix of the variable that keeps the old value while a rotation is in progress."""

DATABASE_LOGIN = "database_login"
"""Variable that names LangFlow's database login role. Each rotation switches to the other role."""

SHORTEST = 16
FEWEST_KINDS = 6
COMMON = (
    "password",
    "passwd",
    "secret",
    "changeme",
    "change_me",
    "change-me",
    "letmein",
    "langflow",
    "minioadmin",
    "postgres",
    "admin",
    "qwerty",
    "123456",
)


def is_fernet_key(value: str) -> bool:
    """Tell whether a string is a valid LangFlow secret key: 32 bytes in base64, URL-safe or not.

    LangFlow generates keys without padding and adds it for Fernet (`ensure_fernet_key` in
    langflow/services/auth/utils.py). Shorter keys, which LangFlow would stretch, are rejected.
    """
    padded = value + "=" * (-len(value) % 4)
    try:
        return len(base64.b64decode(padded.encode("ascii"), altchars=b"-_", validate=True)) == 32
    except (binascii.Error, ValueError):
        return False


def weakness(value: str) -> str:
    """Return why a password is weak, "" when it is not."""
    lower = value.lower()
    if len(value) < SHORTEST:
        return f"has fewer than {SHORTEST} characters"
    for word in COMMON:
        # A common word is a weakness only if the rest of the value is short.
        if word in lower and len(value) - len(word) < SHORTEST:
            return f'is based on "{word}", which is easy to guess'
    if len(set(value)) < FEWEST_KINDS:
        return f"uses fewer than {FEWEST_KINDS} different characters"
    return ""


def kit_password(secret_key: str) -> str:
    """Derive the password of the kit's account, so that an existing vault needs no new secret.

    Not from the administrator's password: whoever once knew that one could compute it.
    """
    return hmac.new(str(secret_key).encode(), b"the kit's account", "sha256").hexdigest()
