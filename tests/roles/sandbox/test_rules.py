"""The role's rules in real nftables, inside a network namespace."""

from __future__ import annotations

import os
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.sandbox import isolated, nft, rendered, stub

pytestmark = pytest.mark.skipif(
    os.geteuid() != 0, reason="only root can create a network namespace"
)
CONFINED = 65534
NODE, LISTED, OTHER, LISTED6, OTHER6 = (
    "10.1.0.11",
    "10.1.0.1",
    "203.0.113.1",
    "2001:db8::1",
    "2001:db8::2",
)
SITE = {
    "sandbox_allow": ["api.test", "10.1.0.0/24:8000", f"[{LISTED6}]:8000"],
    "sandbox_node_addresses": [NODE],
    "sandbox_local_services": [{"address": "127.0.0.1", "ports": [5432]}],
}
ALLOWED = [(LISTED, 8000), (LISTED6, 8000), ("127.0.0.1", 5432), ("127.0.0.1", 3129)]
UNLISTED = [(OTHER, 8000), (OTHER6, 8000), (NODE, 8000), (LISTED, 5432), ("127.0.0.1", 8000)]


@pytest.fixture(autouse=True)
def servers() -> Iterator[None]:
    with isolated(NODE, LISTED, OTHER, LISTED6, OTHER6), stub(8000), stub(5432), stub(3129):
        yield


def load(directory: Path, **settings: Any) -> None:
    (directory / "rules").write_text(rendered("rules.nft.j2", **SITE | settings))
    nft("--define", f"confined={CONFINED}", "--file", str(directory / "rules"))


def socket_of(user: int, host: str, kind: int = socket.SOCK_STREAM) -> socket.socket:
    os.seteuid(user)
    try:
        made = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, kind)
    finally:
        os.seteuid(0)
    made.settimeout(30)
    return made


def reached(targets: list[tuple[str, int]], user: int = CONFINED) -> list[tuple[str, int]]:
    """Return the targets that accept a connection. A packet that is dropped instead of refused raises TimeoutError."""
    found = []
    for target in targets:
        with socket_of(user, target[0]) as link:
            try:
                link.connect(target)
            except ConnectionRefusedError:
                continue
            found.append(target)
    return found


def test_only_langflows_user_is_confined_to_the_list(tmp_path: Path) -> None:
    load(tmp_path)
    assert reached(ALLOWED + UNLISTED) == ALLOWED
    assert reached(UNLISTED, user=1) == UNLISTED


@pytest.mark.parametrize("resolver", ["127.0.0.1", LISTED, OTHER6])
def test_dns_is_refused(tmp_path: Path, resolver: str) -> None:
    load(tmp_path)
    with socket_of(CONFINED, resolver, socket.SOCK_DGRAM) as link, pytest.raises(PermissionError):
        link.sendto(b"query", (resolver, 53))


def test_confined_user_can_reply_to_incoming_connections(tmp_path: Path) -> None:
    load(tmp_path)
    with socket_of(CONFINED, NODE) as server:
        server.bind((NODE, 7860))
        server.listen()
        with socket.create_connection((NODE, 7860), 30) as client:
            os.seteuid(CONFINED)
            try:
                accepted, _ = server.accept()
            finally:
                os.seteuid(0)
            with accepted:
                accepted.sendall(b"answer")
                assert client.recv(10) == b"answer"


def test_log_mode_records_destinations_and_a_restart_keeps_them(tmp_path: Path) -> None:
    load(tmp_path, sandbox_mode="log")
    assert reached(ALLOWED + UNLISTED) == ALLOWED + UNLISTED
    load(tmp_path, sandbox_allow=[])
    table = nft("-n", "list", "table", "inet", "langflow_ha_sandbox")
    assert [(h, p) for h, p in ALLOWED + UNLISTED if f"{h} . 6 . {p}" in table] == UNLISTED
    assert reached(ALLOWED) == ALLOWED[2:]


def test_removal_opens_everything_and_can_be_repeated(tmp_path: Path) -> None:
    tasks = yaml.safe_load((ROOT / "roles/sandbox/tasks/remove.yml").read_text())
    _, *arguments = tasks[-1]["block"][-1]["ansible.builtin.command"]["argv"]
    load(tmp_path)
    for _ in range(2):
        nft(*(a.replace("{{ __sandbox_table }}", "langflow_ha_sandbox") for a in arguments))
    assert nft("list", "ruleset") == ""
    assert reached(UNLISTED) == UNLISTED
