"""A malformed entry of the sandbox's allow list is refused before any change."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.controller.preflight.checks import sandbox
from langflow_ha.controller.preflight.inventory import problems
from langflow_ha.controller.preflight.model import Problem, World
from langflow_ha.controller.preflight.specs import load_specs

SPECS = load_specs()


def refused(name: str, value: Any) -> list[Problem]:
    found = problems({"n1": {name: value}}, {"langflow": ["n1"]}, SPECS, SPECS.names(), World())
    return [problem for problem in found if problem.variable == name]


def test_names_addresses_and_networks_are_accepted() -> None:
    names = ["api.example.org", "*.Example.org:8443", "models", "xn--bcher-kva.example"]
    addresses = ["192.0.2.7", "10.0.0.0/8:5432", "[2001:db8::1]:443", "[2001:db8::/32]"]
    assert refused(sandbox.ALLOW, names + addresses) == []


@pytest.mark.parametrize(
    "entry",
    [
        *("", "*", "*.org", ".example.org", "a.*.example.org", "example.org.", "bücher.example"),
        *("https://example.org", "example.org/v1", "a.example,b.example", "a.example\n", "-i x"),
        *("example.org:", "example.org:0", "example.org:65536", "example.org:https"),
        *("192.0.2.256", "192.0.2", "192.0.2.7/24", "2001:db8::1", "[fe80::1%eth0]"),
        *("localhost", "127.0.0.1:5432", "[::1]", "169.254.0.0/24", "0.0.0.0/0", "[::/0]"),
        *(443, None, {"example.org": 443}),
    ],
)
def test_a_malformed_or_local_entry_is_refused(entry: Any) -> None:
    assert sandbox.FORMS in [p.fix for p in refused(sandbox.ALLOW, ["example.org", entry])]


@pytest.mark.parametrize(
    ("name", "good", "bad"),
    [
        ("sandbox_mode", "log", False),
        (sandbox.TIMEOUTS[0], 0, -1),
        (sandbox.TIMEOUTS[1], "60", "1h"),
    ],
)
def test_the_mode_and_the_time_limit_are_checked(name: str, good: Any, bad: Any) -> None:
    assert refused(name, bad) and not refused(name, good)
