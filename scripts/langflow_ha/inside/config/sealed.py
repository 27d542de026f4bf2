"""Encrypt a file that LangFlow must read while it runs. Flows and MCP servers run as its user, but do not have its secret key."""

import base64
import hashlib
from typing import Any


def _cipher(secret_key: str) -> Any:
    """AES-SIV gives the same text for the same content, so that Ansible sees whether it has changed."""
    from cryptography.hazmat.primitives.ciphers.aead import AESSIV

    return AESSIV(hashlib.sha512(f"sealed:{secret_key}".encode()).digest())


def seal(text: str, secret_key: str) -> str:
    """Return the file's content."""
    return base64.b64encode(_cipher(secret_key).encrypt(text.encode(), None)).decode()


def unseal(content: str, secret_key: str) -> str:
    """Raise cryptography's InvalidTag if the content is for another key."""
    return str(_cipher(secret_key).decrypt(base64.b64decode(content), None), "utf-8")
