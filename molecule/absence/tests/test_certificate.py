"""A node whose certificate expired while it was powered off."""

import datetime
import shlex

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from lab_code import run_code

pytestmark = pytest.mark.anyio

TLS = "/etc/langflow-ha/tls"


def expired(certificate, ca_key):
    """Return the same certificate with a life that ended yesterday."""
    current = x509.load_pem_x509_certificate(certificate.encode())
    end = datetime.datetime.now(datetime.UTC) - datetime.timedelta(days=1)
    made = x509.CertificateBuilder(
        issuer_name=current.issuer,
        subject_name=current.subject,
        public_key=current.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=end - datetime.timedelta(days=397),
        not_valid_after=end,
        extensions=list(current.extensions),
    ).sign(serialization.load_pem_private_key(ca_key.encode(), None), hashes.SHA256())
    return made.public_bytes(serialization.Encoding.PEM).decode()


async def test_a_node_with_an_expired_certificate_is_repaired_as_status_says(
    on, status, advice, power, playbook, vault, user, node
):
    old = expired(on(node, f"cat {TLS}/node.crt"), vault["secret_tls_ca_key"])
    on(node, f"cd {TLS}; printf %s {shlex.quote(old)} > node.crt")
    on(node, f"cd {TLS}; cat node.crt node.key ca.crt > edge.pem")
    power(node, "off", "on")

    assert advice(node, "its certificate has expired").endswith("Run playbooks/site.yml")
    assert not status()["verdict"]["can_fail_over"]
    playbook("site.yml")

    assert await run_code(user.on(node), "pass", "back") == "back"
