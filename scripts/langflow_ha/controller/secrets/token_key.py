"""The RSA key with which LangFlow signs tokens. The vault holds the private key, and the public key is derived from it."""

from __future__ import annotations

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

BITS = 2048


def new_token_key() -> str:
    """Return a new RSA private key as unencrypted PKCS#8 PEM."""
    key = rsa.generate_private_key(public_exponent=65537, key_size=BITS)
    return key.private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    ).decode("ascii")


def token_public_key(private_pem: str) -> str:
    """Return the public key as PEM. Raises ValueError for a key that cannot sign RS256 tokens."""
    try:
        key = serialization.load_pem_private_key(private_pem.encode("ascii"), password=None)
    except (TypeError, ValueError, UnsupportedAlgorithm):
        key = None
    if not isinstance(key, rsa.RSAPrivateKey) or key.key_size < BITS:
        raise ValueError(f"is not an unencrypted RSA private key of {BITS} bits or more in PEM")
    public = key.public_key().public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    return public.decode("ascii")
