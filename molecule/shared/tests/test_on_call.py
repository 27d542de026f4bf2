"""What the person on call uses: the runbooks, the support bundle, the status and the profiler."""

import json
import ssl
import subprocess
import tarfile
from pathlib import Path

import httpx
import pytest
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.demo.steps import tool


@pytest.fixture(scope="module")
def site(lab):
    return load_site(lab=lab.name)


@pytest.fixture(scope="module")
def bundle(lab, tmp_path_factory):
    path = tmp_path_factory.mktemp("support") / "bundle.tar.gz"
    options = ["--lab", lab.name, "--lines=200", "--output", path]
    subprocess.run([tool("langflow-ha"), "support-bundle", *options], check=True)
    with tarfile.open(path) as tar:
        return {e.name.partition("/")[2]: tar.extractfile(e).read().decode() for e in tar}


def test_the_bundle_has_every_nodes_configuration_and_logs(site, bundle):
    expected = {
        "cluster": {"packages.txt": "systemd", "report.json": '"versions"'},
        "balancer": {"etc/haproxy/haproxy.cfg": "insecure-password [masked]"},
        "langflow": {"etc/langflow/langflow.env": 'LANGFLOW_SECRET_KEY="[masked]"'},
        "postgresql": {"logs/patroni.service.log": "patroni["},
    }
    for node in site.nodes:
        for group in node.groups:
            for name, text in expected.get(group, {}).items():
                assert text in bundle[f"nodes/{node.inventory_name or node.name}/{name}"], name


def test_the_bundle_has_no_secret(bundle, secrets):
    assert len(secrets) > 10
    assert not [
        (file, name) for file in bundle for name in secrets if secrets[name] in bundle[file]
    ]


def test_operators_can_read_a_runbook(site, secrets):
    trust = ssl.create_default_context(cafile=site.ca_file)
    url = f"{site.url}/ha/docs/runbooks/LangflowNoPrimary.md"
    with httpx.Client(verify=trust, timeout=30, trust_env=False) as client:
        assert client.get(url).status_code == 401
        page = client.get(url, auth=("operator", secrets["secret_status_page_password"]))
    assert "<code>patronictl list</code>" in page.text


def answer(lab, *arguments):
    """`status` exits with 1 in a lab that cannot fail over."""
    argv = [tool("langflow-ha"), *arguments, "--lab", lab.name, "--json"]
    return json.loads(subprocess.run(argv, stdout=subprocess.PIPE, check=False).stdout)


def test_the_status_names_what_takes_the_disks_and_reaches_alertmanager(lab, site):
    status = answer(lab, "status", "--disk")
    for node in site.nodes:
        disks = [disk for disk in status["disks"] if disk["node"] == node.name]
        assert all(disk["free_bytes"] for disk in disks) and any(d["largest"] for d in disks)
    assert ("table", "flow") in [(row["kind"], row["name"]) for row in status["largest_data"]]
    monitored = any("monitoring" in node.groups for node in lab.nodes)
    assert (status["alerting"]["configured"], status["alerting"]["error"]) == (monitored, "")


def test_a_profile_shows_langflows_functions_and_restarts_nothing(lab, site, tmp_path):
    node = next(node for node in site.nodes if "langflow" in node.groups)

    def start():
        return Engine().execute(node.container, "systemctl", "show", "-pInvocationID", "langflow")

    before = start()
    options = ("--seconds=3", "--waiting", f"--output={tmp_path}")
    (found,) = answer(lab, "profile", node.name, *options)["profiles"]
    assert "<title>main (langflow/__main__.py" in Path(found["flame_graph"]).read_text()
    assert start() == before


def test_the_installed_patroni_gets_the_corrections(site):
    node = next(node for node in site.nodes if "postgresql" in node.groups)
    wrapper = "/usr/local/bin/langflow-ha-node patroni --version 2>&1"
    assert "corrections active" in Engine().execute(node.container, "sh", "-c", wrapper)[1]
