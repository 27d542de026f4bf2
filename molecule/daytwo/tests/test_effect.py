"""Settings and a company's certificate files from group_vars/all take effect on the nodes."""

import socket
import ssl
import subprocess

import pytest
import yaml
from lab_user import ordinary_user_of, user_of
from langflow_ha.controller.models.client import ModelError
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio
NAME = "flows.company.test"
TRANSIENT = "^user@|^systemd-|store-heal"
"""Services that end by themselves. The heal job does so every ten minutes."""
SETTINGS = {
    "langflow_max_upload_megabytes": 7,
    "backup_work_directory": "/srv/other",
    "fast_failover_fence": False,
}
ISSUE = """
new() { n=$1; shift; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 \
    -subj /CN=$(echo $n | tr / -) -keyout $n.key -out $n.crt "$@"; }
mkdir -p a b
ca=keyUsage=keyCertSign
new a/ca -addext $ca
new b/ca -addext $ca
new issuing -CA a/ca.crt -CAkey a/ca.key -addext $ca
for leaf in first second; do
    new $leaf -CA issuing.crt -CAkey issuing.key -addext "subjectAltName=$1" -addext basicConstraints=CA:FALSE
done
openssl pkcs12 -export -in first.crt -inkey first.key -certfile issuing.crt -passout pass:sesame -out first.pfx
cat second.crt issuing.crt > chain.crt
echo 'edge_certificate_password: sesame' > password.yml
"$2" encrypt --vault-password-file ../vault-password --encrypt-vault-id default second.key password.yml
mv password.yml ../inventory/group_vars/all/
"""


@pytest.fixture(scope="module")
def pki(site):
    path = site.lab / "company-pki"
    if (path / "chain.crt").exists():
        return path
    path.mkdir(exist_ok=True)
    names = ",".join([f"DNS:{NAME}", *(f"IP:{ip}" for ip in (site.vip4, site.vip6) if ip)])
    subprocess.run(["sh", "-ec", ISSUE, "-", names, tool("ansible-vault")], cwd=path, check=True)
    site.ca_file.write_text(f"{site.ca_file.read_text()}\n{(path / 'a/ca.crt').read_text()}")
    return path


@pytest.fixture(scope="module", autouse=True)
def output(site, pki, on, playbook):
    variables = site.inventory / "group_vars/all"
    trusted = yaml.safe_load((variables / "main.yml").read_text()).get("extra_ca_certificates", [])
    values = SETTINGS | {
        "vip_fqdn": f"{NAME}.",
        "edge_certificate_file": f"{pki}/first.pfx",
        "extra_ca_certificates": [*trusted, f"{pki}/a/ca.crt", f"{pki}/b/ca.crt"],
    }
    # Ansible reads this file after main.yml.
    (variables / "overrides.yml").write_text(yaml.safe_dump(values))
    for node in site.nodes:
        on(node.name, f"echo {site.vip4} {NAME} >> /etc/hosts")
    return playbook("site.yml")


def served_certificate(site, pki):
    """Return the certificate's common name, as a client sees it that knows only the root CA."""
    trust = ssl.create_default_context(cafile=pki / "a/ca.crt")
    connection = socket.create_connection((site.vip4, 443), 30)
    with trust.wrap_socket(connection, server_hostname=NAME) as tls:
        return dict(tls.getpeercert()["subject"][0])["commonName"]


def test_the_run_ends_with_the_url(output):
    assert f"LangFlow: https://{NAME}/" in output


async def test_an_upload_over_the_limit_is_refused(site, code):
    async with user_of(site) as admin, ordinary_user_of(admin) as client:

        async def upload(megabytes):
            file = (f"{code}{megabytes}.txt", b"x" * megabytes * 2**20)
            return await client.call("POST", "/api/v2/files", files={"file": file})

        assert (await upload(6))["size"] == 6 * 2**20
        with pytest.raises(ModelError, match="answered 413"):
            await upload(8)


def test_backups_use_the_other_work_directory(status, on):
    (primary,) = status()["summary"]["postgresql_primaries"]
    on(primary, "systemctl start langflow-ha-backup-run@flows")
    assert "status.json" in on(primary, "ls /srv/other")


def test_fencing_is_off(site, on):
    for node in site.nodes:
        assert "inactive" in on(node.name, "systemctl show -P ActiveState langflow-ha-fence.path")


def test_both_cas_of_one_name_are_trusted(site, pki, on):
    for node in site.nodes:
        store = on(node.name, "cat /etc/ssl/certs/ca-certificates.crt")
        assert all((pki / name).read_text().strip() in store for name in ("a/ca.crt", "b/ca.crt"))


def test_a_pfx_file_is_served_with_its_chain(site, pki):
    assert served_certificate(site, pki) == "first"


def test_a_missing_intermediate_is_named(pki, playbook):
    files = f"edge_certificate_file={pki}/second.crt edge_private_key_file={pki}/second.key"
    with pytest.raises(AssertionError, match=r'(?s)"CN=issuing".*Nothing was changed'):
        playbook("preflight.yml", "-e", files)


def test_a_key_from_the_vault_and_new_comments_restart_nothing(site, pki, on, playbook, code):
    def starts():
        running = "systemctl list-units --plain --no-legend -t service --state running"
        script = f"""for unit in $({running} | cut -d' ' -f1 | grep -Ev '{TRANSIENT}'); do
            echo $unit $(systemctl show -P InvocationID $unit); done"""
        return {(n.name, line) for n in site.nodes for line in on(n.name, script).splitlines()}

    before = starts()
    files = f"edge_certificate_file={pki}/chain.crt edge_private_key_file={pki}/second.key"
    playbook("site.yml", "-e", files, "-e", f"ansible_managed={code}")
    assert served_certificate(site, pki) == "second"
    assert on("n1", f"grep -rls {code} /etc", check=False)
    restarted = before - starts()
    assert before and not restarted, restarted
