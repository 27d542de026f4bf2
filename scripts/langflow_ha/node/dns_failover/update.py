"""Publish the addresses of the healthy sites with one RFC 2136 update. A timer runs this on each sender.

Senders may disagree, for example while the link between the sites is down. So an address is added
when any sender finds it healthy, and removed only when none does: a sender first proposes the removal
in a TXT record, and every sender that finds the address healthy deletes that record as a veto.
"""

from __future__ import annotations

import argparse
import http.client
import ipaddress
import json
import re
import socket
import ssl
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

PROBE_SECONDS = 2
VETO_SECONDS = 9
"""Longer than another sender needs to see a proposal (5 s timer and a probe), and shorter than two timer intervals."""


class UpdateError(Exception):
    """The record cannot be read or updated."""


@dataclass(frozen=True)
class Settings:
    """The content of update.json. Each site is a list of addresses, of which the first is checked."""

    name: str
    sites: list[list[str]]
    ttl: int
    sender: str
    server: str
    port: int
    key_file: str

    @property
    def proposals_name(self) -> str:
        return f"_failover.{self.name}."


class Proposal(NamedTuple):
    """A sender's intent to remove an address. Only that sender reads `since`, so clocks need not agree."""

    address: str
    sender: str
    since: int

    @property
    def record(self) -> str:
        return f'TXT "{self.address} {self.sender} {self.since}"'


class Published(NamedTuple):
    """What the server has: the TTL of each address, and the open proposals."""

    ttls: dict[str, int]
    proposals: list[Proposal]


def address_record(address: str) -> str:
    """Return the type and the data of the record for an address."""
    return f"{'AAAA' if ':' in address else 'A'} {address}"


def decide(settings: Settings, healthy: set[str], published: Published, now: int) -> list[str]:
    """Return the nsupdate commands that are due; none if no site is healthy or nothing differs."""
    if not healthy:
        return []
    name, proposals = f"{settings.name}.", settings.proposals_name
    unhealthy = published.ttls.keys() - healthy
    own = {p.address: p.since for p in published.proposals if p.sender == settings.sender}
    # abs() ends the wait after the clock was set back.
    due = {a for a in unhealthy if abs(now - own.get(a, now)) >= VETO_SECONDS}

    changes = [f"update delete {name} {address_record(a)}" for a in sorted(due)]
    changes += [
        f"update delete {proposals} {proposal.record}"
        for proposal in published.proposals
        if proposal.address not in unhealthy - due
    ]
    changes += [
        f"update add {proposals} 0 {Proposal(address, settings.sender, now).record}"
        for address in sorted(unhealthy - own.keys())
    ]
    # A removal adds the healthy addresses again, so that simultaneous removals cannot empty the record.
    return changes + [
        f"update add {name} {settings.ttl} {address_record(address)}"
        for address in sorted(healthy)
        if due or published.ttls.get(address) != settings.ttl
    ]


def parse(output: str) -> Published:
    """Read dig's answers to the queries for A, AAAA and TXT."""
    statuses = re.findall(r"status: (\w+)", output)
    if len(statuses) != 3 or not set(statuses) <= {"NOERROR", "NXDOMAIN"}:
        raise UpdateError(f"the server answered {', '.join(statuses)}. Check the key and the zone")
    if len(re.findall(r"^;; flags:[^;]* aa\b", output, re.M)) != 3:
        raise UpdateError("the server is not authoritative for the name, or has delegated it")
    records = re.findall(r"^[^;\s]+\s+(\d+)\s+IN\s+(\w+)\s+(.+)$", output, re.M)
    if any(kind == "CNAME" for _, kind, _ in records):
        raise UpdateError("the name is a CNAME, which cannot have addresses. Delete that record")
    proposals = re.findall(r'\sTXT\s+"([0-9a-f:.]+) ([^\s"]+) (\d+)"$', output, re.M)
    return Published(
        {data: int(ttl) for ttl, kind, data in records if kind in ("A", "AAAA")},
        [Proposal(address, sender, int(since)) for address, sender, since in proposals],
    )


def is_healthy(name: str, address: str) -> bool:
    """Tell whether /site-health answers 200 at an address."""
    # Like PowerDNS, this does not verify the certificate. The request carries no secret.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    connection = http.client.HTTPSConnection(name, context=context)
    try:
        plain = socket.create_connection((address, 443), PROBE_SECONDS)
        connection.sock = context.wrap_socket(plain, server_hostname=name)
        connection.request("GET", "/site-health")
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def healthy_addresses(settings: Settings) -> set[str]:
    """Return all addresses of the healthy sites, spelt as dig prints them."""
    with ThreadPoolExecutor() as pool:
        up = pool.map(
            lambda site: site if is_healthy(settings.name, site[0]) else [], settings.sites
        )
        return {str(ipaddress.ip_address(address)) for site in up for address in site}


def run(command: list[str], text: str = "") -> str:
    """Return the output of dig or nsupdate."""
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    if done.returncode:
        # nsupdate quotes a malformed key as ALGORITHM:NAME:SECRET.
        reason = re.sub(r"hmac-\S+", "the key file:", done.stderr or done.stdout)
        raise UpdateError(f"{command[0]} failed: {reason.strip()}")
    return done.stdout


def read(settings: Settings) -> Published:
    """Query the server. The queries are signed, because a server may choose its view by the key."""
    server = [f"@{settings.server}", "-p", str(settings.port), "-k", settings.key_file]
    options = ["+tcp", "+norecurse", "+time=2", "+tries=1", "+noall", "+comments", "+answer"]
    name = f"{settings.name}."
    queries = [name, "A", name, "AAAA", settings.proposals_name, "TXT"]
    return parse(run(["dig", "-r", *server, *options, *queries]))


def send(settings: Settings, changes: list[str]) -> None:
    """Apply the changes in one transaction."""
    script = [f"server {settings.server} {settings.port}", *changes, "send", ""]
    run(["nsupdate", "-v", "-t", "4", "-k", settings.key_file], "\n".join(script))


def check_permissions(settings: Settings) -> None:
    """Delete records that do not exist. The server checks the key's permissions and changes nothing."""
    name, proposals = f"{settings.name}.", settings.proposals_name
    records = [f"{name} A 0.0.0.0", f"{name} AAAA ::", f'{proposals} TXT "check"']
    try:
        send(settings, [f"update delete {record}" for record in records])
    except UpdateError as error:
        fix = f"Allow the key to update A and AAAA of {name} and TXT of {proposals}"
        raise UpdateError(f"{error}. {fix}") from error


def main() -> int:
    """Run one pass; return 1 if no site is healthy or the server refuses."""
    parser = argparse.ArgumentParser(description="Publish the healthy sites in DNS.")
    parser.add_argument("settings", type=Path, help="path of update.json")
    parser.add_argument("--check", action="store_true", help="test the access and change nothing")
    arguments = parser.parse_args()
    settings = Settings(**json.loads(arguments.settings.read_text("utf-8")))
    healthy = healthy_addresses(settings)
    try:
        published = read(settings)
        if arguments.check:
            check_permissions(settings)
        elif changes := decide(settings, healthy, published, int(time.time())):
            send(settings, changes)
            print("\n".join(changes))
    except UpdateError as error:
        print(f"Cannot update {settings.name} at {settings.server}: {error}", file=sys.stderr)
        return 1
    if not healthy:
        checked = " or ".join(site[0] for site in settings.sites)
        print(f"/site-health is not 200 at {checked}. DNS stays as it is.", file=sys.stderr)
    return 0 if healthy else 1


if __name__ == "__main__":
    sys.exit(main())
