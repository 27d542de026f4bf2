"""A process with the role's environment, after it has taken the secrets out."""

import json
import subprocess
import sys

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.dev.rig.kit import environment

SPEC = yaml.safe_load((ROOT / "roles/langflow/meta/argument_specs.yml").read_text())
# Child processes and native libraries reach the proxy only through the environment.
STAYS = {"langflow_proxy_url"}
SECRETS = {
    name: [{"name": "canary"}] if option["type"] == "list" else "canary"
    for name, option in SPEC["argument_specs"]["main"]["options"].items()
    if option.get("no_log") and name not in STAYS
}
SETTINGS = SECRETS | {
    "langflow_storage": "s3",
    "langflow_s3_access_key": "canary",
    "langflow_extra_environment": {"MY_API_KEY": "for-components"},
}
PROGRAM = """
import json, os, subprocess
from langflow_ha.inside.config import site_secrets
site_secrets.keep_all()
seen = [str(os.environ), open("/proc/self/environ").read(), subprocess.check_output("env", text=True)]
print(json.dumps([seen, repr(site_secrets.environment), site_secrets.environment.copy()]))
"""


def started(**settings):
    given = environment(**SETTINGS | settings) | {"PYTHONPATH": f"{ROOT}/scripts"}
    printed = subprocess.check_output([sys.executable, "-Bc", PROGRAM], env=given)
    return given, *json.loads(printed)


def test_each_secret_of_the_role_is_only_where_its_readers_look():
    given, seen, printed, kept = started()
    assert sum("canary" in value for value in given.values()) >= 11
    assert given.items() <= kept.items() and "canary" not in printed
    for text in seen:
        assert "canary" not in text and "for-components" in text


@pytest.mark.parametrize(
    "settings",
    [
        {"langflow_share_storage_keys": True, "langflow_s3_secret_key": "for-flows"},
        {
            "langflow_storage": "nfs",
            "langflow_extra_environment": {"AWS_SECRET_ACCESS_KEY": "for-flows"},
        },
    ],
)
def test_storage_keys_that_are_meant_for_flows_stay(settings):
    assert all("for-flows" in text for text in started(**settings)[1])
