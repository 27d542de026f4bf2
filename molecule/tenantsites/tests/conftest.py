"""`LAB_NAME=molecule-tenantsites pytest molecule/tenantsites/tests` tests an existing lab."""

import ssl

import httpx
import pytest
from lab_fixtures import *  # noqa: F403
from lab_pair import sites  # noqa: F401
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault


@pytest.fixture(scope="session")
def series(lab):
    """Return what a query finds in a site's Prometheus."""
    vault = Vault(paths(lab.inventory)[0], lab.vault_password_file).read()
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    login = ("operator", vault["secret_monitoring_password"])
    with httpx.Client(verify=trust, auth=login, timeout=30, trust_env=False) as client:

        def find(site, query):
            node = next(node for node in site.nodes if "monitoring" in node.groups)
            answer = client.get(
                f"https://{node.address}:9090/api/v1/query", params={"query": query}
            )
            return answer.raise_for_status().json()["data"]["result"]

        yield find
