"""Prometheus, the log shipper and the log store after a week's absence or with torn files.

Containers share the host's clock, so the tests make the data old instead of moving the clock forward.
"""

import json
import ssl
import time

import httpx
import pytest
from lab_fixtures import until

WEEK = 7 * 86400
DATA = "/var/lib/prometheus/metrics2"
# A scratch Prometheus leaves old samples in its WAL, as a server does that lost power a week ago.
AGE = f"""
systemctl stop prometheus
rm -rf {DATA}/*
systemd-run --collect --unit test-old-prometheus --uid prometheus prometheus --config.file=/dev/null \\
    --storage.tsdb.path={DATA} --web.listen-address=127.0.0.1:9099 --web.enable-remote-write-receiver
"""
PUSH = "promtool push metrics http://127.0.0.1:9099/api/v1/write"
LOGS = "/var/lib/langflow-ha-logs"


@pytest.fixture(scope="module")
def stores(lab):
    return {node.name: node.address for node in lab.nodes if "monitoring" in node.groups}


@pytest.fixture(scope="module")
def operator(lab, vault):
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    login = ("operator", vault["secret_monitoring_password"])
    with httpx.Client(verify=trust, auth=login, timeout=10, trust_env=False) as client:
        yield client


def ask(operator, url, **query):
    """Return the body of the answer, or "" while the server is starting."""
    try:
        return operator.get(url, params=query).raise_for_status().text
    except httpx.HTTPError:
        return ""


def logged(operator, address, text):
    found = ask(operator, f"https://{address}:9428/select/logsql/query", query=text)
    return {json.loads(line)["_msg"] for line in found.splitlines()}


def test_prometheus_resumes_from_week_old_data(on, operator, stores, code):
    then = int(time.time()) - WEEK
    url = f"https://{stores['n2']}:9090/api/v1/query"

    def samples(query, **at):
        answer = ask(operator, url, query=query, **at)
        return [each["value"][1] for each in json.loads(answer)["data"]["result"]] if answer else []

    on("n2", AGE)
    try:
        push = f"echo '{code} 42 {then * 1000}' | {PUSH}"
        until(lambda: "SUCCESS" in on("n2", push, check=False), "the old sample")
    finally:
        on("n2", "systemctl kill --signal=KILL test-old-prometheus; systemctl start prometheus")

    until(lambda: samples('sum(up{job="agent"})') == ["3"], "new samples of all nodes")
    until(lambda: samples('ALERTS{alertname="LangflowDeadMansSwitch"}'), "the rules to run")
    until(lambda: samples("prometheus_tsdb_compactions_total > 0"), "the old data's compaction")
    assert samples(code, time=then + 1) == ["42"]


def test_prometheus_sets_a_torn_block_aside(on, operator, stores):
    on(
        "n2",
        f"systemctl stop prometheus; printf 'x 1 {int(time.time()) - 86400}\\n# EOF\\n' > /tmp/old",
    )
    create = (
        f"runuser -u prometheus -- promtool tsdb create-blocks-from openmetrics /tmp/old {DATA}"
    )
    block = on("n2", f"cd /; {create}").splitlines()[-1].split()[0]
    on("n2", f"truncate -s 0 {DATA}/{block}/index; systemctl start prometheus")

    until(lambda: ask(operator, f"https://{stores['n2']}:9090/-/ready"), "Prometheus to start")
    assert on("n2", f"stat -c %s {DATA}/{block}.damaged/index").strip() == "0"


def test_the_shipper_resumes_after_the_journal_dropped_its_cursor(on, operator, stores, code):
    on("n3", "systemctl stop langflow-ha-ship")
    try:
        on("n3", f"logger {code} dropped; journalctl --rotate; journalctl --vacuum-size=1")
        on("n3", f"logger {code} waiting; journalctl --sync")
    finally:
        on("n3", "systemctl start langflow-ha-ship")
    on("n3", f"logger {code} new")

    wanted = {f"{code} waiting", f"{code} new"}
    for address in stores.values():
        until(lambda a=address: wanted <= logged(operator, a, code), "the lines")
        assert f"{code} dropped" not in logged(operator, address, code)


def test_the_log_store_sets_a_torn_day_aside(on, operator, stores, code):
    on("n2", "systemctl stop langflow-ha-log-store")
    day = on("n2", f"ls {LOGS}/partitions | tail -n 1").strip()
    on("n2", f"truncate -s 5 {LOGS}/partitions/{day}/datadb/parts.json")
    on("n2", f"systemctl start langflow-ha-log-store; logger {code}")

    until(lambda: code in logged(operator, stores["n2"], code), "a new line")
    assert on("n2", f"stat -c %s {LOGS}/{day}.damaged/datadb/parts.json").strip() == "5"
