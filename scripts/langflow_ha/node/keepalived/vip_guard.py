"""Guard the virtual IP before Keepalived starts and after it stops.

    langflow-ha-node vip-guard prepare TRACKED_FILE [AGENT_UNIT]
    langflow-ha-node vip-guard resign SOURCE ROUTER_ID VIP ADVERT_SECONDS PEER...

``prepare`` (ExecStartPre) writes a safe starting weight to the tracked file. A starting
Keepalived owns no VIP, so the owner's bonus (a value above 0) is dropped. Without a
running health agent or a readable value, the node counts as unhealthy (fails closed).

``resign`` sends VRRP adverts with priority 0 (RFC 5798 section 5.2.4), so that the peers
do not wait for three missed adverts. Run it only after the VIP is removed from this node.

Exit code 0, or 1 with the reason on stderr. Standard library only, Python 3.11, and
few imports: every millisecond of ``resign`` is a millisecond without the VIP.
"""

from __future__ import annotations

import os
import socket
import struct
import sys

UNFIT = -100
VRRP_PROTOCOL = 112
# An advert is a datagram and can be lost, so it is sent several times.
REPEATS = 3


def starting_weight(written: str | None, agent_alive: bool, has_agent: bool) -> int:
    """Return Keepalived's starting weight, given the tracked file's text (None = no file)."""
    if not has_agent:
        return 0
    if written is None or not agent_alive:
        return UNFIT
    try:
        return min(int(written), 0)
    except ValueError:
        return UNFIT


def checksum(data: bytes) -> int:
    """Internet checksum (RFC 1071) of ``data``, whose length is even."""
    total: int = sum(struct.unpack(f"!{len(data) // 2}H", data))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return ~total & 0xFFFF


def resignation(source: str, peer: str, router_id: int, vip: str, advert_seconds: float) -> bytes:
    """VRRPv3 advert of priority 0 for one IPv4 VIP, with its pseudo-header checksum.

    RFC 5798 sections 5.1 and 5.2.8; the interval on the wire is in hundredths of a second.
    """
    address = socket.inet_aton(vip)
    head = struct.pack("!BBBBH", 0x31, router_id, 0, 1, round(advert_seconds * 100) & 0x0FFF)
    length = len(head) + 2 + len(address)
    pseudo = socket.inet_aton(source) + socket.inet_aton(peer)
    pseudo += struct.pack("!BBH", 0, VRRP_PROTOCOL, length)
    return head + struct.pack("!H", checksum(pseudo + head + b"\0\0" + address)) + address


def resign(source: str, router_id: str, vip: str, advert_seconds: str, *peers: str) -> None:
    """Send the priority 0 advert to every peer, from this node's configured address."""
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, VRRP_PROTOCOL) as raw:
        raw.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, 255)
        raw.bind((source, 0))
        for _ in range(REPEATS):
            for peer in peers:
                advert = resignation(source, peer, int(router_id), vip, float(advert_seconds))
                raw.sendto(advert, (peer, 0))


def beginning(file: str) -> str | None:
    """Return the first characters of a file, or None if it is missing, a symlink or a directory."""
    try:
        # O_NONBLOCK: a FIFO without a writer reads as empty instead of blocking.
        descriptor = os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
        with os.fdopen(descriptor, encoding="ascii", errors="replace") as stream:
            return stream.read(32).strip()
    except OSError:
        return None


def prepare(tracked_file: str, agent_unit: str = "") -> None:
    """Write the starting weight to a file owned by the owner of its directory.

    That user is not root and could place symlinks there, which root must not follow.
    """
    import subprocess  # imported here to keep resign fast
    from pathlib import Path

    file = Path(tracked_file)
    file.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    written = beginning(tracked_file)
    is_active = ["systemctl", "--quiet", "is-active", agent_unit]
    alive = bool(agent_unit) and subprocess.run(is_active, check=False).returncode == 0
    weight = starting_weight(written, alive, bool(agent_unit))
    if written == str(weight):
        return
    owner = file.parent.stat()
    temporary = file.with_name(f"{file.name}.keepalived")
    temporary.unlink(missing_ok=True)
    with temporary.open("x", encoding="ascii") as new:
        new.write(f"{weight}\n")
        os.fchown(new.fileno(), owner.st_uid, owner.st_gid)
    temporary.replace(file)
    print(f"weight {weight} (was {written}, health agent {'alive' if alive else 'not running'})")


def main(arguments: list[str]) -> int:
    """Run the subcommand named on the command line."""
    try:
        match arguments:
            case ["prepare", *rest] if len(rest) in (1, 2):
                prepare(*rest)
            case ["resign", source, router_id, vip, advert_seconds, *peers]:
                resign(source, router_id, vip, advert_seconds, *peers)
            case _:
                print(__doc__, file=sys.stderr)
                return 1
    except (OSError, ValueError) as error:
        print(f"langflow-ha-vip-guard {' '.join(arguments)}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
