"""The whole command with a real vault. A stub of ssh runs the scripts in a directory with planted secrets."""

import base64
import json
import os
import subprocess
import sys
import tarfile
import textwrap
from urllib.parse import quote

import pytest
from langflow_ha.controller.secrets.vault import Vault

from tests.support.status_page import report

AWKWARD = 'a"b\\c d/é$PLANTED'
ENCODED = base64.b64encode(AWKWARD.encode()).decode()
VAULT = {"secret_valkey_password": AWKWARD, "any_name": "PLANTEDvault", "pem": "PLANTED1\nPLANTED2"}
SETTINGS = """
vip_ipv4: 127.0.0.9/8
ansible_user: root
langflow_workers: 3
vip_interface: "{{ ansible_facts.default_ipv4.interface }}"
ldap__admin_bindpw: "{{ lookup('env', 'COMPANY_SECRET') }}"
snmp: {community: PLANTEDsnmp}
ansible_other_pw: PLANTEDother
unreadable: "{{ lookup('file', 'gone') }}"
company_token: "{{ 'planted' | upper }}token"
company_url: "https://localhost/{{ company_token }}"
sso_issuer_url: "{{ company_url }}"
alert_smtp_password: "{{ 'planted' | upper }}lookup"
alert_webhook_urls: [https://localhost/PLANTEDhook]
http_proxy_url: http://me:PLANTED%40proxy@localhost
tenants: [{name: acme, environment: {CRM: PLANTEDcrm}}]
inline: !vault |
"""
JOURNAL = f"""the database is starting
{AWKWARD} {quote(AWKWARD, safe="")} {json.dumps(AWKWARD)} {AWKWARD!r} {ENCODED}
PLANTEDvault PLANTED2 PLANTEDlookup https://localhost/PLANTEDhook PLANTED@proxy PLANTEDcrm PLANTEDinline
PLANTEDstale Bearer PLANTEDbearer sk-PLANTED0123456789 PLANTED@example.org
GET https://localhost/a?key=PLANTED&q=PLANTED {{"event": "POST http://localhost/b?v=1\\u0026sig=PLANTED \\"HTTP/1.1"}}
https://localhost/bot1:PLANTED0123456789/send https://localhost/api/v1/run/5066979c-d954-4be2-8425-ca0c855af82d
"""
FILES = {
    "journal": JOURNAL,
    "report": json.dumps(report("n1")),
    "etc/langflow/langflow.env": 'LANGFLOW_PORT="7860"\nLANGFLOW_SECRET_KEY="PLANTEDstale"\nX="a\nLANGFLOW_Y=PLANTED"',
    "etc/minio/minio.env": "MINIO_ROOT_USER=PLANTEDroot",
    "etc/haproxy/haproxy.cfg": "maxconn 9\nuser a insecure-password 'PLANTED'\nstats auth 'a:PLANTED'",
    "etc/valkey/langflow-ha-live.conf": "requirepass PLANTED\nmasterauth PLANTED",
    "etc/patroni/config.yml": 'password: "PLANTED"',
    "etc/pgbackrest/pgbackrest.conf": "repo1-cipher-pass=PLANTED\nrepo1-s3-key=PLANTED\nrepo1-s3-key-secret=PLANTED",
    "etc/langflow-ha/tls/node.key": "PLANTED",
    "var/lib/langflow-ha/events.jsonl": "old\n" * 9 + "\0\0\0after the power loss\n",
    "bin/ssh": """#!/bin/sh
case "$*" in *@n2*) echo 'No route to host' >&2; exit 255 ;; esac
sed '/^export PATH/d; /^cd .$/d' | bash""",
    "bin/journalctl": "#!/bin/sh\ncase $1 in --field*) echo patroni.service ssh.service ;; *) cat journal ;; esac",
    "bin/langflow-ha": "#!/bin/sh\ncat report",
    "bin/dpkg-query": "#!/bin/sh\necho patroni 4.0.7",
    "bin/systemctl": "#!/bin/sh\nexit 3",
    "inventory/hosts.yml": "cluster: {hosts: {n1: {ansible_host: 127.0.0.1}, n2: }}",
    "password": "opens the vault",
}


def run(site, output):
    command = [sys.executable, "-c", "from langflow_ha.cli import main; main()", "support-bundle"]
    return subprocess.run(
        [*command, "-i", "inventory", "--vault-password-file=password", "--lines=2", "-o", output],
        cwd=site,
        env=os.environ | {"PATH": f"{site}/bin:{os.environ['PATH']}", "COMPANY_SECRET": "PLANTED"},
        capture_output=True,
        text=True,
    )


@pytest.fixture
def site(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o700 if name.startswith("bin/") else 0o600)
    vault = Vault(tmp_path / "inventory/group_vars/all/vault.yml", tmp_path / "password")
    vault.write_text("PLANTEDinline")
    inline = textwrap.indent(vault.path.read_text(), "  ")
    vault.path.with_name("main.yml").write_text(SETTINGS + inline)
    vault.write_text(json.dumps(VAULT))
    return tmp_path


def test_the_archive_has_no_secret_and_names_the_dead_node(site):
    done = run(site, "out.tar.gz")
    assert done.returncode == 1 and "n2: unreachable: No route" in done.stderr, done.stderr
    assert (site / "out.tar.gz").stat().st_mode & 0o777 == 0o600
    with tarfile.open(site / "out.tar.gz") as tar:
        files = {e.name.partition("/")[2]: tar.extractfile(e).read().decode() for e in tar}
    lines = "\n".join(files.values()).splitlines()
    assert [line for line in lines if "PLANTED" in line or ENCODED[:16] in line] == []
    assert any("/[masked]/send" in line and line.endswith("-ca0c855af82d") for line in lines)

    assert files["missing.txt"] == "n2: unreachable: No route to host\n"
    assert [not n["error"] for n in json.loads(files["status.json"])["nodes"]] == [True, False]
    assert "can fail over now: NO" in files["status.txt"] and len(files["status.txt"]) < 5000
    variables = json.loads(files["inventory/n2.json"])
    assert (variables["langflow_workers"], variables["ansible_user"]) == (3, "root")
    assert variables["sso_issuer_url"] == "https://localhost/[masked]"
    assert variables["ldap__admin_bindpw"] == variables["snmp"] == "[not a variable of the kit]"
    node = {name.removeprefix("nodes/n1/"): text for name, text in files.items()}
    assert node["logs/patroni.service.log"].startswith("the database is starting\n[masked]")
    assert "logs/ssh.service.log" not in node
    assert 'LANGFLOW_PORT="7860"' in node["etc/langflow/langflow.env"]
    assert "maxconn 9" in node["etc/haproxy/haproxy.cfg"]
    assert node["var/lib/langflow-ha/events.jsonl"] == "old\nafter the power loss\n"
    assert node["packages.txt"] == "patroni 4.0.7\n"
    assert node["units.txt"] == "[systemctl: exit code 3]\n"


def test_an_unreadable_secret_prevents_the_archive(site):
    (site / "inventory/group_vars/all/more.yml").write_text(
        "sso_client_id: \"{{ lookup('file', 'gone') }}\""
    )
    done = run(site, "out.tar.gz")
    assert done.returncode == 2 and "cannot read sso_client_id of n1" in done.stderr, done.stderr
    assert not (site / "out.tar.gz").exists()


def test_an_existing_file_is_kept(site):
    done = run(site, "journal")
    assert done.returncode == 2 and "name a new file" in done.stderr, done.stderr
    assert (site / "journal").read_text() == JOURNAL
