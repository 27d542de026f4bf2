"""The updater's decisions, alone and with several senders, and its reading of dig's output."""

from __future__ import annotations

import importlib.util
import itertools
import sys
from dataclasses import replace
from typing import Any

import pytest
from langflow_ha import ROOT

SPEC = importlib.util.spec_from_file_location(
    "dns_update", ROOT / "scripts/langflow_ha/node/dns_failover/update.py"
)
assert SPEC and SPEC.loader
update: Any = importlib.util.module_from_spec(SPEC)
sys.modules[SPEC.name] = update
SPEC.loader.exec_module(update)

NORTH, SOUTH = "192.0.2.1", "2001:db8::2"
BOTH = {NORTH, SOUTH}
SETTINGS = update.Settings("x.test", [[NORTH], [SOUTH]], 15, "a", "127.0.0.1", 53, "key")


class Zone:
    """Applies nsupdate commands as a server does."""

    def __init__(self, addresses: set[str], ttl: int = 15) -> None:
        self.ttls = dict.fromkeys(addresses, ttl)
        self.proposals: set[Any] = set()

    def plan(self, sender: str, healthy: set[str], now: int) -> list[str]:
        published = update.Published(dict(self.ttls), sorted(self.proposals))
        return list(update.decide(replace(SETTINGS, sender=sender), healthy, published, now))

    def apply(self, changes: list[str]) -> None:
        for change in changes:
            _, verb, name, *words = change.replace('"', "").split()
            if name == "_failover.x.test.":
                proposal = update.Proposal(words[-3], words[-2], int(words[-1]))
                (self.proposals.add if verb == "add" else self.proposals.discard)(proposal)
            elif verb == "add":
                self.ttls[words[-1]] = int(words[0])
            else:
                self.ttls.pop(words[-1], None)

    def run(self, sender: str, healthy: set[str], now: int) -> set[str]:
        self.apply(self.plan(sender, healthy, now))
        return set(self.ttls)


@pytest.mark.parametrize("healthy", [BOTH, set()])
def test_nothing_is_sent_when_nothing_differs_or_no_site_is_healthy(healthy: set[str]) -> None:
    assert Zone(BOTH).plan("a", healthy, 0) == []


def test_a_missing_address_and_another_ttl_are_corrected_at_once() -> None:
    assert Zone({NORTH}, ttl=3600).plan("a", BOTH, 0) == [
        f"update add x.test. 15 A {NORTH}",
        f"update add x.test. 15 AAAA {SOUTH}",
    ]


def test_a_dead_site_is_removed_at_the_third_run_and_no_proposal_remains() -> None:
    zone = Zone(BOTH)
    runs = [zone.run(sender, {SOUTH}, now) for now in (0, 5, 10) for sender in "ab"]
    assert runs == [BOTH] * 4 + [{SOUTH}] * 2
    assert not zone.proposals


def test_short_outages_do_not_add_up() -> None:
    zone = Zone(BOTH)
    for now, healthy in zip(range(0, 60, 5), itertools.cycle([{SOUTH}, {SOUTH}, BOTH])):
        assert zone.run("a", healthy, now) == BOTH


@pytest.mark.parametrize("other_view", [{NORTH}, BOTH])
def test_senders_that_disagree_keep_both_sites_until_one_sender_stops(other_view: set[str]) -> None:
    zone = Zone(BOTH)
    for now in range(0, 60, 5):
        assert zone.run("a", {SOUTH}, now) == BOTH
        assert zone.run("b", other_view, now + 1000) == BOTH
    assert [zone.run("a", {SOUTH}, now) for now in (60, 65, 70)][-1] == {SOUTH}


def test_simultaneous_removals_cannot_empty_the_record() -> None:
    zone = Zone(BOTH)
    for now in (0, 10):
        for changes in [zone.plan("a", {SOUTH}, now), zone.plan("b", {NORTH}, now)]:
            zone.apply(changes)
    assert set(zone.ttls) == {NORTH}


def dig(*records: str, status: str = "NOERROR", flags: str = "qr aa") -> str:
    header = (
        f";; ->>HEADER<<- opcode: QUERY, status: {status}, id: 1\n;; flags: {flags}; QUERY: 1\n"
    )
    return header * 3 + "\n".join(records) + "\n"


def test_addresses_and_proposals_are_read_and_other_text_is_ignored() -> None:
    output = dig(
        f"x.test.\t\t15\tIN\tA\t{NORTH}",
        f"x.test.\t\t60\tIN\tAAAA\t{SOUTH}",
        f'_failover.x.test. 0 IN\tTXT\t"{SOUTH} 192.0.2.9 17"',
        '_failover.x.test. 0 IN\tTXT\t"a note"',
    )
    assert update.parse(output) == ({NORTH: 15, SOUTH: 60}, [(SOUTH, "192.0.2.9", 17)])


@pytest.mark.parametrize(
    ("output", "reason"),
    [
        (dig(status="NOTAUTH"), "answered NOTAUTH"),
        (dig(flags="qr"), "not authoritative"),
        (dig("x.test. 15 IN CNAME y.test."), "CNAME"),
    ],
)
def test_an_unusable_answer_is_not_taken_for_an_empty_record(output: str, reason: str) -> None:
    with pytest.raises(update.UpdateError, match=reason):
        update.parse(output)


def test_a_secret_that_nsupdate_quotes_stays_out_of_the_error() -> None:
    said = "could not create key from hmac-sha256:langflow-ha:abcde: bad base64 encoding"
    with pytest.raises(update.UpdateError, match="bad base64") as raised:
        update.run(["sh", "-c", "cat >&2; exit 2"], said)
    assert "abcde" not in str(raised.value)
