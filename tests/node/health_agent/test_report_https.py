from __future__ import annotations

import http.client
import ssl
from collections.abc import Mapping
from typing import Any
from unittest.mock import Mock

import pytest
from langflow_ha.node.health_agent.config import parse
from langflow_ha.node.health_agent.report import collect

from tests.support.health_agent import raw

Answer = int | bytes | Exception


def report_with(
    monkeypatch: pytest.MonkeyPatch, of: str, answers: Mapping[str, Answer]
) -> dict[str, Any]:
    """Return a node's report when the service of the setting `of` responds with `answers`, keyed by path."""

    class Connection:
        def __init__(self, _address: str, **_options: object) -> None:
            pass

        def request(self, _method: str, path: str, *_: object) -> None:
            self.answer = answers[path]

        def getresponse(self) -> Any:
            if isinstance(self.answer, Exception):
                raise self.answer
            if isinstance(self.answer, bytes):
                return Mock(status=200, read=lambda: self.answer)
            return Mock(status=self.answer)

        def close(self) -> None:
            pass

    monkeypatch.setattr(ssl, "create_default_context", Mock())
    monkeypatch.setattr(http.client, "HTTPSConnection", Connection)
    config = raw()
    config["report"][of] = "https://192.0.2.1:9000"
    return collect(parse(config))


def minio(spare: Answer) -> dict[str, Answer]:
    """A live MinIO that answers the maintenance check with `spare`."""
    return {"/minio/health/live": 200, "/minio/health/cluster?maintenance=true": spare}


@pytest.mark.parametrize(("status", "possible"), [(200, True), (412, False)])
def test_minios_maintenance_check_says_whether_the_node_can_be_spared(
    monkeypatch: pytest.MonkeyPatch, status: int, possible: bool
) -> None:
    assert report_with(monkeypatch, "minio_url", minio(status))["minio_spare"] == {
        "possible": possible
    }


@pytest.mark.parametrize("answer", [TimeoutError("timed out"), 503])
def test_a_failed_maintenance_check_is_an_error_but_minio_stays_live(
    monkeypatch: pytest.MonkeyPatch, answer: int | Exception
) -> None:
    report = report_with(monkeypatch, "minio_url", minio(answer))
    assert report["minio"] == {"live": True}
    assert set(report["minio_spare"]) == {"error"}


def test_patroni_reports_its_own_role_when_the_cluster_query_times_out(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    answers: dict[str, Answer] = {
        "/cluster": TimeoutError("timed out"),
        "/patroni": b'{"role": "primary"}',
    }
    report = report_with(monkeypatch, "patroni_url", answers)
    assert report["patroni"] == {"error": "timed out"}
    assert report["patroni_member"] == {"role": "primary"}
