"""Convert certificate and key files, as CAs and Windows deliver them, to the PEM that daemons read. Pure."""

from __future__ import annotations

import base64
import codecs
import re
import textwrap
from collections.abc import Sequence
from contextlib import suppress

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7, pkcs12

BLOCK = re.compile(r"[ \t]*-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----[ \t]*", re.S)
TIDY = re.compile(r"-----[\w ]+-----\r?\n([\w+/=]{1,76}\r?\n)+-----[\w ]+-----")
# An ASN.1 sequence that starts with version 3.
PFX = re.compile(rb"\x30[\x80-\x84].{0,4}\x02\x01\x03\x30", re.S)
UNREADABLE = (ValueError, TypeError, UnsupportedAlgorithm)


class LockedError(Exception):
    """A file is encrypted, and the password is missing or wrong."""

    def __init__(self, reason: str, fix: str) -> None:
        super().__init__(f"{reason}; {fix}")
        self.reason, self.fix = reason, fix


def _locked(kind: str, password: bytes | None) -> LockedError:
    state = "does not open it" if password else "is not set"
    return LockedError(
        f"is {kind}, and edge_certificate_password {state}",
        "put the file's password into the vault as edge_certificate_password, in quotes",
    )


def _key(key: PrivateKeyTypes) -> str:
    plain = serialization.NoEncryption()
    return key.private_bytes(Encoding.PEM, serialization.PrivateFormat.PKCS8, plain).decode()


def _chain(certificates: Sequence[x509.Certificate]) -> str:
    """Put each certificate before its issuer: PFX and PKCS #7 files have no order."""
    rest, text = list(dict.fromkeys(certificates)), ""
    while rest:
        issuers = {each.issuer for each in rest if each.issuer != each.subject}
        lowest = next((each for each in rest if each.subject not in issuers), rest[0])
        rest.remove(lowest)
        text += lowest.public_bytes(Encoding.PEM).decode()
    return text


def _pfx(data: bytes, password: bytes | None) -> str:
    # The site's password may be meant for another file.
    for attempt in (password, None):
        with suppress(*UNREADABLE):
            key, own, others = pkcs12.load_key_and_certificates(data, attempt)
            return _chain([own, *others] if own else others) + (_key(key) if key else "")
    raise _locked("a PFX file", password)


def _pkcs7(data: bytes) -> str:
    return _chain(pkcs7.load_der_pkcs7_certificates(data))


def _block(found: re.Match[str], password: bytes | None) -> str:
    label, body = found[1], "".join(found[2].split())
    if password is None and "PRIVATE KEY" in label:
        return ""
    if "ENCRYPTED" in label or body.startswith("Proc-Type:"):
        try:
            return _key(serialization.load_pem_private_key(found[0].encode(), password)).strip()
        except UNREADABLE:
            raise _locked("an encrypted key", password) from None
    # Microsoft's CA labels a PKCS #7 chain as a certificate.
    if label in ("PKCS7", "CERTIFICATE"):
        with suppress(*UNREADABLE):
            return _pkcs7(base64.b64decode(body)).strip()
    if TIDY.fullmatch(found[0]):
        return found[0]
    lines = [f"-----BEGIN {label}-----", *textwrap.wrap(body, 64), f"-----END {label}-----"]
    return "\n".join(lines)


def as_pem(data: bytes, password: str | None = None) -> str:
    """Return a PEM, DER, PKCS #7 or PFX file as unencrypted PEM. Raises LockedError.

    Well-formed PEM stays as it is, and so does text of no known format, which preflight reports.
    With `password` None, the result is public and has no keys.
    """
    secret = None if password is None else password.encode()
    if PFX.match(data):
        return "" if secret is None else _pfx(data, secret)
    if data.startswith(b"\x30"):
        with suppress(*UNREADABLE):
            return _chain([x509.load_der_x509_certificate(data)])
        with suppress(*UNREADABLE):
            return _pkcs7(data)
        for attempt in () if secret is None else (None, secret):
            with suppress(*UNREADABLE):
                return _key(serialization.load_der_private_key(data, attempt))
    wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    # Concatenated files have byte order marks in the middle, and may lack a line break between them.
    text = data.decode("utf-16" if wide else "utf-8", "replace").replace("\ufeff", "")
    text = BLOCK.sub(lambda found: _block(found, secret), re.sub(r"\r(?!\n)", "\n", text))
    return text.replace("----------BEGIN", "-----\n-----BEGIN")
