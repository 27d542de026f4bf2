"""Start an OpenID Connect provider on a lab's first address: `python lab_oidc.py LAB`. `langflow-ha lab down` stops it.

It is the npm package oidc-provider, pinned by ../oidc/package-lock.json. It needs `npm`, and runs on Playwright's Node.js.
"""

from __future__ import annotations

import ipaddress
import json
import shutil
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

import playwright
import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from langflow_ha.controller.models import process
from langflow_ha.controller.secrets.authority import load_authority_key, new_authority_key
from langflow_ha.controller.secrets.catalogue import CA_KEY, password
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service

PORT, READY_PORT = 11494, 11495
SOURCE = Path(__file__).parents[1] / "oidc"
NODE = Path(playwright.__file__).parent / "driver/node"


def certificate(address: str, key: str, ca_key: str, ca_certificate: str) -> str:
    """Return a server certificate for an address, signed by the CA."""
    signer, now = load_authority_key(ca_key), datetime.now(UTC)
    names = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))])
    built = (
        x509.CertificateBuilder()
        .subject_name(x509.Name.from_rfc4514_string("CN=OIDC provider"))
        .issuer_name(x509.load_pem_x509_certificate(ca_certificate.encode()).subject)
        .public_key(load_authority_key(key).public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(hours=1))
        .not_valid_after(now + timedelta(days=30))
        .add_extension(names, False)
        .add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), False
        )
    )
    return built.sign(signer, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()


def start(
    directory: Path, address: str, site_url: str, ca_key: str, ca_certificate: str
) -> dict[str, str]:
    """Start the provider with a new client secret; return the inventory variables that use it."""
    home, pid_file = directory / "oidc", directory / "models/oidc.pid"
    process.stop(pid_file)
    shutil.copytree(SOURCE, home, dirs_exist_ok=True)
    home.chmod(0o700)
    subprocess.run(
        ["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=home, check=True
    )
    issuer, secret, key = f"https://{address}:{PORT}", password(), new_authority_key()
    settings = {
        "issuer": issuer,
        "ready_port": READY_PORT,
        "key": key,
        "certificate": certificate(address, key, ca_key, ca_certificate),
        "client": {
            "client_id": "langflow",
            "client_secret": secret,
            "redirect_uris": [f"{site_url}/oauth2/callback"],
        },
    }
    (home / "settings.json").write_text(json.dumps(settings))
    argv = [str(path) for path in (NODE, home / "provider.js", home / "settings.json")]
    process.start(pid_file, argv, f"http://{address}:{READY_PORT}/", {})
    return {
        "sso_issuer_url": issuer,
        "sso_jwks_url": f"{issuer}/jwks",
        "sso_client_id": "langflow",
        "sso_client_secret": secret,
    }


def main(name: str) -> None:
    """Start the lab's provider and turn on single sign-on in the lab's inventory."""
    lab = service.load(name)
    ca_key = Vault(paths(lab.inventory)[0], lab.vault_password_file).read()[CA_KEY]
    url = load_site(lab=name).url
    variables = start(lab.directory, str(lab.gateway), url, ca_key, lab.ca_file.read_text())
    (lab.inventory / "group_vars/all/sso.yml").write_text(yaml.safe_dump(variables))


if __name__ == "__main__":
    main(sys.argv[1])
