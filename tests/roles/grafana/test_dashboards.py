"""The dashboards' queries are valid, their metrics exist, and their panels fit the layout."""

from __future__ import annotations

import hashlib
import importlib.util
import json
import re
import subprocess
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.monitoring import rendered
from tests.support.playbooks import run_playbook, said

ROLE = ROOT / "roles/grafana"
SOURCES = sorted((ROLE / "files/dashboards").glob("*.yml"))
PREFIXES = (
    "langflow_ha_",
    "langflow_ha_drill_",
    "langflow_ha_gpu_",
    "langflow_backup_",
    "langflow_exporter_",
)
"""The prefixes that the kit's daemons add to the metric names in their code."""
PROMTOOL = ROOT / ".cache/prometheus/usr/bin/promtool"


def _filter() -> Any:
    path = ROLE / "filter_plugins/grafana_dashboard.py"
    spec = importlib.util.spec_from_file_location("grafana_dashboard", path)
    assert spec and spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


PLUGIN = _filter()


def load_yaml(path: Path) -> dict[str, Any]:
    found: dict[str, Any] = yaml.safe_load(path.read_text("utf-8"))
    return found


def generated(path: Path) -> dict[str, Any]:
    found: dict[str, Any] = PLUGIN.grafana_dashboard(load_yaml(path))
    return found


def queries(path: Path) -> Iterator[str]:
    for row in load_yaml(path)["rows"]:
        for panel in row["panels"]:
            yield from panel["queries"].values()


@cache
def recorded() -> set[str]:
    files = (ROOT / "roles/prometheus/files/rules").glob("*.yml")
    groups = [group for file in files for group in yaml.safe_load(file.read_text())["groups"]]
    return {rule["record"] for group in groups for rule in group["rules"] if "record" in rule}


@pytest.mark.parametrize("path", SOURCES, ids=lambda path: path.stem)
def test_prometheus_can_parse_every_query(path: Path, tmp_path: Path) -> None:
    rules = [
        {"record": f"panel:{number}", "expr": expression}
        for number, expression in enumerate(queries(path))
    ]
    assert rules
    (tmp_path / "rules.yml").write_text(
        yaml.safe_dump({"groups": [{"name": "panels", "rules": rules}]})
    )
    done = subprocess.run(
        [PROMTOOL, "check", "rules", tmp_path / "rules.yml"], capture_output=True, check=False
    )
    assert done.returncode == 0, (done.stdout + done.stderr).decode()


@pytest.mark.parametrize("path", SOURCES, ids=lambda path: path.stem)
def test_the_kit_exports_every_queried_metric(path: Path) -> None:
    """Other exporters' metrics need a lab's Prometheus; see molecule/shared/tests/test_monitoring.py."""
    code = "\n".join(
        file.read_text("utf-8") for file in (ROOT / "scripts/langflow_ha").rglob("*.py")
    )
    exported = set(re.findall(r'"(langflow_\w+)"', code))
    exported |= {prefix + name for prefix in PREFIXES for name in re.findall(r'"(\w+)"', code)}
    for expression in queries(path):
        bare = re.sub(r'"[^"]*"', "", expression)
        queried = set(re.findall(r"\b(?:langflow|node):[\w:]+", bare))
        assert queried <= recorded(), expression
        # LangFlow's own metrics start with langflow_bg_, and no dashboard uses them.
        assert set(re.findall(r"(?<!:)\b(langflow_\w+)", bare)) <= exported, expression


@pytest.mark.parametrize("path", SOURCES, ids=lambda path: path.stem)
def test_panels_fill_their_rows_and_do_not_overlap(path: Path) -> None:
    panels = generated(path)["panels"]
    assert len({panel["id"] for panel in panels}) == len(panels)
    taken: set[tuple[int, int]] = set()
    for panel in panels:
        place = panel["gridPos"]
        cells = {
            (x, y)
            for x in range(place["x"], place["x"] + place["w"])
            for y in range(place["y"], place["y"] + place["h"])
        }
        assert not cells & taken and max(x for x, _ in cells) < PLUGIN.WIDTH, panel["title"]
        taken |= cells


@pytest.mark.parametrize("path", SOURCES, ids=lambda path: path.stem)
def test_dashboard_defines_exactly_the_variables_that_its_panels_use(path: Path) -> None:
    dashboard = generated(path)
    defined = {variable["name"] for variable in dashboard["templating"]["list"]}
    used = set(re.findall(r"\$\{?(\w+)", json.dumps(dashboard["panels"])))
    assert used == defined


def test_a_data_point_links_to_the_logs_of_its_node_and_time() -> None:
    """molecule/shared/tests/test_logs.py checks that the log store accepts the query."""
    linked = PLUGIN.grafana_dashboard(
        load_yaml(ROLE / "files/dashboards/cluster.yml"), "https://198.18.79.11:9428"
    )
    links = {
        panel["title"]: panel["fieldConfig"]["defaults"].get("links", [{"url": ""}])[0]["url"]
        for panel in linked["panels"]
        if panel["type"] != "row"
    }
    around = "_time:[${__value.time},2100Z] offset 5m _time:[1970Z,${__value.time}] offset -5m"
    page = "https://198.18.79.11:9428/select/vmui/#/?query="
    assert unquote(links["Health agent is up"]) == (
        f'{page}{{node="${{__field.labels.node}}"}} {around}'
    )
    assert unquote(links["Failed requests"]) == page + around, "links to the logs of all nodes"
    assert links["PostgreSQL primaries"] == "", "a stat panel has no time to link to"


def test_every_dashboard_is_installed_and_has_a_unique_uid() -> None:
    defaults = load_yaml(ROLE / "defaults/main.yml")["grafana_dashboards"]
    assert sorted(defaults) == [path.stem for path in SOURCES]
    assert len({generated(path)["uid"] for path in SOURCES}) == len(SOURCES)


def test_panels_have_no_unknown_keys() -> None:
    """A misspelt `empty` would go unnoticed until the panel fails in a lab, if it ever does."""
    for path in SOURCES:
        for row in load_yaml(path)["rows"]:
            assert set(row) == {"title", "panels"}
            for panel in row["panels"]:
                assert set(panel) <= {"title", "kind", "unit", "max", "empty", "queries"}, panel


def test_both_prometheus_data_sources_use_tls_and_a_password() -> None:
    servers = [{"name": f"n{i}", "url": f"https://198.18.79.1{i}:9090"} for i in (1, 2)]
    text = rendered("grafana", "datasources.yml", grafana_prometheus=servers)
    sources = yaml.safe_load(text)["datasources"]
    assert [(s["url"], s["isDefault"]) for s in sources] == [
        ("https://198.18.79.11:9090", True),
        ("https://198.18.79.12:9090", False),
    ]
    for source in sources:
        assert source["jsonData"]["tlsAuthWithCACert"] is True
        assert source["secureJsonData"] == {
            "basicAuthPassword": "secret",
            "tlsCACert": "$__file{/etc/langflow-ha/tls/ca.crt}",
        }


def test_a_renewed_certificate_restarts_grafana() -> None:
    tasks = yaml.safe_load((ROLE / "tasks/service.yml").read_text("utf-8"))
    (restart_check,) = [t["vars"] for t in tasks if t.get("ansible.builtin.import_role")]
    assert restart_check["unread_files"] == ["{{ grafana_tls_directory }}/node.crt"]
    assert restart_check["unread_notify"] == "Restart Grafana"
    plays = yaml.safe_load((ROOT / "playbooks/_reload_certificates.yml").read_text("utf-8"))
    assert {"role": "grafana"} in [role for play in plays for role in play.get("roles", [])]


@pytest.mark.playbooks
@pytest.mark.parametrize("digest", ["", "0" * 64])
def test_package_with_a_missing_or_wrong_digest_is_rejected(tmp_path: Path, digest: str) -> None:
    package = tmp_path / "grafana.deb"
    package.write_bytes(b"not the promised one")
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "roles": ["grafana"],
        "vars": {
            "grafana_address": "198.18.79.11",
            "grafana_password": "secret",
            "grafana_package": str(package),
            "grafana_package_sha256": digest,
        },
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook("--check", tmp_path / "play.yml")
    answer = said(done)
    assert done.returncode != 0
    assert hashlib.sha256(package.read_bytes()).hexdigest() in answer, answer
    assert f'grafana_package_sha256 says "{digest}"' in answer
