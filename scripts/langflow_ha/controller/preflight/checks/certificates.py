"""Check that certificates on the controller exist, are readable and valid, and match their keys."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_address
from typing import NamedTuple

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from langflow_ha.controller.preflight.model import Problem, Site, parse_address

DATE = "%Y-%m-%d"


class File(NamedTuple):
    """A file on the controller, and the variable that names it."""

    variable: str
    path: str


def _certificates(data: bytes) -> list[x509.Certificate]:
    try:
        return x509.load_pem_x509_certificates(data)
    except ValueError:
        return []


def _key(data: bytes) -> PrivateKeyTypes | None:
    """Return a private key; None when it is unreadable or has a passphrase."""
    try:
        return load_pem_private_key(data, password=None)
    except (ValueError, TypeError, UnsupportedAlgorithm):
        return None


def _out_of_date(site: Site, certificate: x509.Certificate) -> str:
    if certificate.not_valid_after_utc <= site.world.now:
        return f"expired on {certificate.not_valid_after_utc.strftime(DATE)}"
    if certificate.not_valid_before_utc > site.world.now:
        return f"is valid only from {certificate.not_valid_before_utc.strftime(DATE)}"
    return ""


def _covers(certificate: x509.Certificate, name: str) -> bool:
    """Tell whether a browser would accept the certificate for `name` (a host name or an address)."""
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return False
    if parse_address(name) is not None:
        return ip_address(name) in names.get_values_for_type(x509.IPAddress)
    expected = name.lower()
    for pattern in names.get_values_for_type(x509.DNSName):
        lower = pattern.lower()
        if lower == expected:
            return True
        # A wildcard stands for exactly one label (RFC 6125, 6.4.3).
        if lower.startswith("*.") and expected.partition(".")[2] == lower[2:]:
            return True
    return False


def edge(site: Site) -> Iterator[Problem]:
    """Check the operator's own edge certificate, if one is set."""
    chain, key = (
        File(v, site.value(v)) for v in ("edge_certificate_file", "edge_private_key_file")
    )
    name = site.value("vip_fqdn") or str(site.value("vip_ipv4") or "").partition("/")[0]
    yield from served(site, chain, key, name, "vip_fqdn")


def served(site: Site, chain: File, key: File, name: str, source: str) -> Iterator[Problem]:
    """Check a certificate and its key for the host name `name`, which the setting `source` gives."""
    if not chain.path and not key.path:
        return
    for file, other in ((chain, key), (key, chain)):
        if file.path == "":
            reason = f"is empty although {other.variable} is set"
            yield Problem("certificate", *file, reason, "set both or neither")
            return
    chain_pem, key_pem = (site.world.read_file(str(file.path)) for file in (chain, key))
    for file, content in ((chain, chain_pem), (key, key_pem)):
        if content is None:
            reason = "there is no such file on the controller"
            yield Problem("certificate", *file, reason, 'correct the path; start it with "/"')
    if chain_pem is not None and key_pem is not None:
        yield from _contents(site, chain, key, chain_pem, key_pem, name, source)


def _contents(
    site: Site,
    chain_file: File,
    key_file: File,
    chain_pem: bytes,
    key_pem: bytes,
    name: str,
    source: str,
) -> Iterator[Problem]:
    chain, key = _certificates(chain_pem), _key(key_pem)
    if key is None:
        yield Problem(
            "certificate",
            *key_file,
            "contains no unencrypted private key in PEM format",
            "convert it: openssl pkey -in OLD -out NEW",
        )
    if not chain:
        yield Problem(
            "certificate",
            *chain_file,
            "contains no certificate in PEM format",
            "convert it: openssl x509 -in OLD -inform der -out NEW",
        )
        return
    leaf = chain[0]
    fix = "renew it, and put the site's own certificate first in the file"
    reason = _out_of_date(site, leaf)
    if reason:
        yield Problem("certificate", *chain_file, reason, fix)
    if key is not None and leaf.public_key() != key.public_key():
        yield Problem(
            "certificate",
            *key_file,
            f"is not the key of the first certificate in {chain_file.variable}",
            "use the key that the certificate was requested with; the site's own certificate "
            "comes first in its file",
        )
    if name and not _covers(leaf, name):
        yield Problem(
            "certificate",
            *chain_file,
            f"is not valid for the public name {name}, so browsers would reject it",
            f"have {name} added to its subject alternative names, or correct {source}",
        )


def own_authority(site: Site) -> Iterator[Problem]:
    """Check that the site's CA certificate is valid and matches its key."""
    text, key_text = site.value("tls_ca_certificate"), site.value("secret_tls_ca_key")
    if not text:
        return
    name = "tls_ca_certificate"
    chain = _certificates(text.encode("utf-8", "replace"))
    if not chain:
        yield Problem(
            "certificate",
            name,
            "",
            "is not a certificate in PEM form",
            "remove group_vars/all/tls_ca.yml and run langflow-ha secrets init again",
        )
        return
    reason = _out_of_date(site, chain[0])
    if reason:
        yield Problem(
            "certificate",
            name,
            "",
            reason,
            "run: langflow-ha secrets init --inventory <directory of this inventory> "
            "--rotate secret_tls_ca_key, then site.yml",
        )
    key = _key(key_text.encode("utf-8", "replace")) if key_text else None
    if key_text and key is None:
        yield Problem(
            "certificate",
            "secret_tls_ca_key",
            f"({len(key_text)} characters)",
            "is not a private key in PEM form",
            "restore it from a copy of the vault, or rotate it with langflow-ha secrets init",
        )
    elif key is not None and key.public_key() != chain[0].public_key():
        yield Problem(
            "certificate",
            name,
            "",
            "does not belong to secret_tls_ca_key, so no node would trust what that key signs",
            "run langflow-ha secrets init; it makes a certificate for the key in the vault",
        )


def extra_authorities(site: Site) -> Iterator[Problem]:
    """Check the files of additional CA certificates that the nodes must trust."""
    for path in site.value("extra_ca_certificates") or []:
        data = site.world.read_file(str(path))
        if data is None:
            reason = "there is no such file on the controller"
        elif not (chain := _certificates(data)):
            reason = "contains no certificate in PEM format"
        elif expired := [c for c in chain if c.not_valid_after_utc <= site.world.now]:
            reason = f"{_out_of_date(site, expired[0])} ({expired[0].subject.rfc4514_string()})"
        else:
            continue
        yield Problem(
            "certificate",
            "extra_ca_certificates",
            str(path),
            reason,
            'correct the file or its path; start the path with "{{ inventory_dir }}/" or "/"',
        )


CHECKS = (edge, own_authority, extra_authorities)
