"""An operator's values reach the monitoring daemons unchanged, or preflight refuses them."""

from __future__ import annotations

import json
import random
import re
import shlex
import subprocess
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks.monitoring_text import refusal

from tests.support.monitoring import rendered
from tests.support.promtool import AMTOOL, PROMTOOL

PIECES = (*"#$'\"\\`:,&*%[]{}ä😀 a", " #", ": ", "$$", "${HOME}", "{{ x }}", "{% y %}", "\\n")
NODES = ("lf1.corp.example.org", "Node_1", "192.0.2.1", "2001:db8::1", "no", "010", "1e3", "a" * 63)


def texts(seed: int) -> list[str]:
    rng = random.Random(seed)
    return ["".join(rng.sample(PIECES, len(PIECES))).strip() for _ in range(3)]


def accepted(file: Path, text: str, *command: str) -> None:
    file.write_text(text, "utf-8")
    done = subprocess.run([*command, file], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{text}\n{done.stdout}{done.stderr}"


@pytest.mark.parametrize("text", texts(1))
def test_alertmanager_credentials_keep_special_characters(tmp_path: Path, text: str) -> None:
    url = f"https://example.org/?key={text.replace('#', '')}"
    written = rendered(
        "alertmanager",
        "alertmanager.yml",
        alertmanager_smtp_server="mail.example.org:587",
        alertmanager_mail_from="o'neil#1@example.org",
        alertmanager_smtp_user=text,
        alertmanager_smtp_password=text,
        alertmanager_webhook_urls=[url],
        alertmanager_overload_url=url,
        alertmanager_overload_token=text,
    )
    accepted(tmp_path / "file.yml", written, AMTOOL, "check-config")
    config = yaml.safe_load(written)
    assert config["global"]["smtp_auth_username"] == config["global"]["smtp_auth_password"] == text
    assert config["global"]["smtp_from"] == "o'neil#1@example.org"
    _, overload, everybody = (one.get("webhook_configs") for one in config["receivers"])
    assert overload[0]["http_config"]["authorization"]["credentials"] == text
    assert overload[0]["url"] == everybody[0]["url"] == url
    client = yaml.safe_load(rendered("alertmanager", "amtool-http.yml", alertmanager_password=text))
    assert client["basic_auth"]["password"] == text


def test_prometheus_labels_and_urls_stay_unchanged_strings(tmp_path: Path) -> None:
    url = "https://example.org/write?key=a: b #c"
    targets = [{"node": node, "address": "192.0.2.1:9100"} for node in NODES]
    written = rendered(
        "prometheus",
        "prometheus.yml",
        prometheus_site="null",
        prometheus_node_name="010",
        prometheus_remote_write_url=url,
        prometheus_scrapes=[{"name": "node", "targets": targets}],
    )
    accepted(tmp_path / "file.yml", written, PROMTOOL, "check", "config", "--syntax-only")
    config = yaml.safe_load(written)
    assert config["global"]["external_labels"] == {"site": "null", "replica": "010"}
    assert config["remote_write"][0]["url"] == url
    (job,) = config["scrape_configs"]
    assert tuple(one["labels"]["node"] for one in job["static_configs"]) == NODES


@pytest.mark.parametrize("text", texts(2))
def test_grafana_data_sources_escape_the_password_and_have_valid_uids(text: str) -> None:
    servers = [{"name": name, "url": "https://192.0.2.1:9090"} for name in ("n1", *NODES)]
    written = rendered(
        "grafana", "datasources.yml", grafana_prometheus=servers, grafana_password=text
    )
    sources = yaml.safe_load(written)["datasources"]
    # Grafana splits at "$$" and expands every other "$".
    assert sources[0]["secureJsonData"]["basicAuthPassword"].split("$$") == text.split("$")
    uids = {source["uid"] for source in sources}
    assert len(uids) == len(servers) and "prometheus-n1" in uids
    assert all(re.fullmatch(r"[\w-]{1,40}", uid) for uid in uids)


@pytest.mark.parametrize("text", texts(3))
def test_valkey_exporter_password_keeps_special_characters(text: str) -> None:
    written = rendered("exporters", "redis", exporters_valkey_password=text)
    (line,) = (line for line in written.splitlines() if line.startswith("REDIS_PASSWORD="))
    assert shlex.split(line) == [f"REDIS_PASSWORD={text}"]


@pytest.mark.parametrize("text", texts(4))
def test_trace_collector_headers_keep_special_characters(text: str) -> None:
    written = rendered(
        "trace_collector",
        "traces.json",
        trace_collector_local_enabled=True,
        trace_collector_stores=[{"name": name, "url": "https://192.0.2.1:4318"} for name in NODES],
        trace_collector_forward_url="https://example.org/v1/traces",
        trace_collector_forward_headers={"Authorization": text},
    )
    assert yaml.safe_load(written) == json.loads(written)
    exporters = json.loads(written)["exporters"]
    assert exporters["otlp_http/forward"]["headers"]["Authorization"].split("$$") == text.split("$")
    assert len(exporters) == len(NODES) + 1 and "::" not in "".join(exporters)


def test_accepted_runbook_url_appears_unchanged_in_the_rules() -> None:
    rules = (ROOT / "roles/prometheus/files/rules/monitoring.yml").read_text("utf-8")
    rng = random.Random(5)
    urls = [start + "".join(rng.sample(PIECES, 3)) for start in ("", "https://x/") * 15]
    taken = [url for url in urls if not refusal("alert_runbook_url", url)]
    assert 0 < len(taken) < len(urls)
    for url in taken:
        rule = yaml.safe_load(rules.replace("docs/runbooks/", url))["groups"][0]["rules"][0]
        assert rule["annotations"]["runbook_url"] == f"{url}{rule['alert']}.md"


@pytest.mark.parametrize(
    ("name", "text", "reason"),
    [
        ("alert_mail_from", "{{.x}}@example.org", "template"),
        ("alert_runbook_url", "https://x/{{ y }}/", "template"),
        ("alert_smtp_password", "two\nlines", "line break"),
        ("secret_monitoring_password", "padded ", "white space"),
    ],
)
def test_value_that_cannot_be_quoted_is_rejected(name: str, text: str, reason: str) -> None:
    found = refusal(name, text)
    assert found and reason in found[0]
