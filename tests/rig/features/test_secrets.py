"""The site's secrets are in no environment of LangFlow's processes."""

import json
import os
import re
import uuid
from contextlib import suppress
from pathlib import Path

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.mocks import Bucket
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.dev.rig.user import User
from langflow_ha.inside.config.site_secrets import NAMES
from langflow_ha.inside.core.patch import discover

from tests.support.rig_flows import said
from tests.support.rig_session import showing_log

patch = pytest.mark.patch(name="private_environment")
SHOW = (
    "import json, os, subprocess; "
    "text = json.dumps(dict(worker=str(os.environ), child=subprocess.getoutput('env')))"
)
NEED_NO_SECRET = {
    # For Windows only.
    "langflow.helpers.windows_postgres_helper",
    # Lists names that flows must not read.
    "lfx.utils.env_var_security",
    # These set the variables for a child. The features are off, or for SQLite.
    "langflow.api.v1.migration",
    "langflow.api.utils.migration_copies",
    "langflow.api.utils.migration_target",
}


def environments(rig, user, node):
    """Return the environment of a worker, of its child, and what /proc shows of each of the node's processes."""
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.own_code(SHOW, canvas.add("ChatInput")))
    text = said(user.run(user.save(canvas), via=node))
    found = json.loads(json.loads(text.strip("`").removeprefix("json"))["text"])
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(ProcessLookupError, FileNotFoundError):
            if os.getpgid(int(process.name)) == node.langflow.popen.pid:
                found[process.name] = (process / "environ").read_text()
    # A process that has just ended shows nothing.
    found = {place: text for place, text in found.items() if text}
    assert all("LANGFLOW_PORT" in text for text in found.values())
    assert {"worker", "child", str(node.langflow.popen.pid)} < found.keys()
    return found


def leaks(found, canaries):
    return [(place, each) for place, text in found.items() for each in canaries if each in text]


def secrets_of(node):
    return [PASSWORD, Bucket.KEY, node.environment["LANGFLOW_SECRET_KEY"], "postgresql://"]


@patch
def test_no_worker_and_no_child_has_a_secret_in_its_environment(site, rig, admin):
    for node in site.nodes:
        found = environments(rig, admin, node)
        assert leaks(found, [*secrets_of(node), "site-key", *NAMES]) == []
        assert site.store.url in found["worker"] and site.store.url in found["child"]


@pytest.mark.kit
def test_each_module_that_names_a_secret_gets_it_or_needs_none(rig):
    """A new reader would find nothing, and might go on with a default."""
    (packages,) = rig.venv.glob("lib/*/site-packages")
    named = re.compile(f"[\"']({'|'.join(NAMES)})[\"']")
    readers = {
        ".".join(file.relative_to(packages).with_suffix("").parts)
        for pattern in ("langflow*/**/*.py", "lfx*/**/*.py")
        for file in packages.glob(pattern)
        if named.search(file.read_text("utf-8"))
    }
    served = {each.target for each in discover() if each.name == "private_environment"}
    assert readers - served - NEED_NO_SECRET == set()


@patch
@pytest.mark.slow
def test_the_listeners_and_the_token_key_work_without_the_environment(site, rig, since_1_13):
    pem = rsa.generate_private_key(65537, 2048).private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    canary = uuid.uuid4().hex
    node = rig.add_node(
        langflow_listeners_enabled=True,
        langflow_log_level="info",
        langflow_token_private_key=pem.decode(),
        langflow_cache_signing_key=f"{canary}-cache",
        langflow_database_password=f"{canary}-database",
        langflow_storage="s3",
        langflow_s3_endpoint=site.bucket.url,
        langflow_s3_access_key=Bucket.KEY,
        langflow_s3_secret_key=f"{canary}-storage",
        langflow_shared_variables=[{"name": "CRM_KEY", "value": canary, "secret": True}],
    )
    try:
        with showing_log(node):
            node.ready()
            wait_for(lambda: "listeners started" in node.log.read_text(), "the listeners", 300)
            listeners = re.findall(r"listeners subprocess \(pid (\d+)", node.log.read_text())[-1]
            admin = User(node, "admin", PASSWORD)
            found = environments(rig, admin, node)
            assert listeners in found
            assert leaks(found, [*secrets_of(node), canary, pem.decode().split()[4]]) == []
            # The header {"alg":"RS256"
            assert "eyJhbGciOiJSUzI1NiI" in str(admin.bearer)
    finally:
        node.remove()
        rig.nodes.remove(node)
