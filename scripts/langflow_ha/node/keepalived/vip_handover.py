"""Keep TCP connections open across a planned VIP move: docs/vip-moves.md.

usage: langflow-ha-vip-handover STEP

  hold      owner, before the move: accept the VIP's packets also without the address
  forward   peers: send unknown connections to the owner (stdin: the output of hold)
  probe     owner: check that forwarded packets arrive (stdin: a list of the outputs of forward)
  moved     old owner, after the move: list the connections that it still serves
  cancel    owner: give up, and list no connections
  narrow    peers: forward only the listed connections (stdin: the output of moved or cancel)
  wait      old owner: wait until its connections have ended
  show      print what this node holds and forwards
"""

from __future__ import annotations

import fcntl
import json
import signal
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import TypedDict

from langflow_ha.node.lib import launch

CONFIG = Path("/etc/keepalived/handover.json")
STATE = Path("/run/langflow-ha-vip/state.json")
# Tells langflow-ha-vip-leave not to reset the connections.
READY = STATE.with_name("ready")
TABLE = "langflow_ha_handover"
HOLD = "hold"
# An interrupted playbook leaves nothing behind for longer than this.
MOVE_SECONDS = 120
# Keepalived repeats its gratuitous ARP after 1 s. Until then, clients may still connect here.
SETTLE_SECONDS = 2
POLL_SECONDS = 0.5
MAX_MISSES = 3
PROBE_PORT = 9
MARK = 0x10000000

# By nftables family: ip, ip6.
Addresses = dict[str, str]
# Client address, client port and local port.
Connection = tuple[str, int, int]


class Config(TypedDict):
    """The role's settings."""

    interface: str
    vips: Addresses
    ports: list[int]
    seconds: float
    unit: str


class Owner(TypedDict):
    """The node that gives up the VIP. Its connections are None until the VIP has moved."""

    addresses: Addresses
    connections: list[Connection] | None


class Move(Owner):
    """One half of a move, with its deadline on the monotonic clock."""

    until: float


class State(TypedDict):
    """Moves by the old owner's IPv4 address (HOLD for this node), and the sysctls to restore."""

    moves: dict[str, Move]
    sysctls: dict[str, str]


def family_of(address: str) -> str:
    """Return the nftables family of an address."""
    return "ip6" if ":" in address else "ip"


def rules(config: Config, moves: dict[str, Move], family: str) -> Iterator[str]:
    """Yield the prerouting rules of one address family."""
    vip, device = config["vips"][family], f'device "{config["interface"]}"'
    ports = ", ".join(map(str, config["ports"]))
    # Only the listener matches the packet. Conntrack cannot tell that: it is off without a
    # firewall, and it adopts foreign connections.
    unknown = f"{family} daddr {vip} tcp dport {{ {ports} }} socket wildcard 1"
    ttl, too_big = {
        "ip": ("ip ttl", "icmp type destination-unreachable icmp code frag-needed"),
        "ip6": ("ip6 hoplimit", "icmpv6 type packet-too-big"),
    }[family]
    if HOLD in moves:
        yield f"{family} daddr {vip} tcp sport {PROBE_PORT} counter name probes drop"
        # The local route would attract this node's own new connections. If the VIP is here, the
        # copy comes back with its mark and is delivered.
        mark = f"meta mark & {MARK} == 0 meta mark set meta mark | {MARK}"
        yield f"iif lo {unknown} {mark} dup to {vip} {device} drop"
    # A forwarded packet arrives with a TTL of 1, so nobody forwards or routes it again.
    yield f"{ttl} < 2 accept"
    others = [move for key, move in moves.items() if key != HOLD and family in move["addresses"]]
    # Listed connections go before a move that is under way, and later moves before earlier ones.
    for move in sorted(others, key=lambda move: (move["connections"] is None, -move["until"])):
        old = move["addresses"][family]
        send = f"{ttl} set 2 dup to {old} {device}"
        yield f"{family} daddr {vip} {too_big} {send}"
        if move["connections"] is None:
            probes = f"{family} saddr {old} tcp sport {PROBE_PORT}"
            yield f"{probes} {family} daddr set {vip} {send} drop"
            yield f"tcp flags & syn == 0 {unknown} {send} drop"
        elif listed := [each for each in move["connections"] if family_of(each[0]) == family]:
            elements = ", ".join(" . ".join(map(str, each)) for each in listed)
            match = f"{family} saddr . tcp sport . tcp dport {{ {elements} }}"
            yield f"tcp flags & syn == 0 {match} {unknown} {send} drop"


def ruleset(config: Config, moves: dict[str, Move]) -> str:
    """Return the transaction that replaces the tables. The inet family has no dup statement."""
    lines = []
    for family in config["vips"]:
        table = f"table {family} {TABLE}"
        lines += [table, f"delete {table}"]
        if moves:
            lines += [f"{table} {{", "counter probes {}", "chain prerouting {"]
            lines += ["type filter hook prerouting priority raw;", *rules(config, moves, family)]
            lines += ["}", "}"]
    return "\n".join([*lines, ""])


def routes(config: Config, source: str) -> list[str]:
    """Return the ip commands, with {} for the verb, that keep the VIP's sockets working.

    Routes, unlike addresses, answer neither ARP nor NDP. But /proc/net/fib_trie, which the health
    agent and the drills read, shows a local /32 like an address. So the route is a /31, and a throw
    route exempts its other address. That needs separate local and main tables, which any rule causes.
    """
    vip = ip_address(config["vips"]["ip"])
    pair, where = ip_network(f"{vip}/31", strict=False), "table local metric 4096"
    commands = [
        f"rule {{}} priority 32766 to {vip} lookup main",
        f"route {{}} throw {ip_address(int(vip) ^ 1)} {where}",
        f"route {{}} local {pair} dev lo src {source} {where}",
    ]
    if "ip6" in config["vips"]:
        commands.append(f"-6 route {{}} local {config['vips']['ip6']} dev lo {where}")
    return commands


def run(*command: str, stdin: str = "", check: bool = True) -> str:
    """Return a command's output."""
    done = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
    if check and done.returncode:
        reason = done.stderr.strip().partition("\n")[0]
        raise OSError(f"{' '.join(command)} failed: {reason}")
    return done.stdout


def owns_vip(config: Config) -> bool:
    """Return whether Keepalived has put the VIP on this node."""
    return bool(run("ip", "-oneline", "address", "show", "to", config["vips"]["ip"]))


def own_addresses(config: Config) -> Addresses:
    """Return the next hops by which peers reach this node on the VIP's interface."""
    (link,) = json.loads(run("ip", "-json", "address", "show", "dev", config["interface"]))
    found: Addresses = {}
    for each in link["addr_info"]:
        family = family_of(each["local"])
        if each["local"] != config["vips"].get(family) and (
            family == "ip" or each["scope"] == "link"
        ):
            found.setdefault(family, each["local"])
    if missing := config["vips"].keys() - found.keys():
        kind = "IPv4" if "ip" in missing else "link-local IPv6"
        raise OSError(f"{config['interface']} has no {kind} address of its own")
    return {family: found[family] for family in config["vips"]}


def sockets(config: Config) -> list[str]:
    """Return the ss command for the VIP's connections that may still have something to deliver."""
    vips = " or ".join(f"src [{v}]" if ":" in v else f"src {v}" for v in config["vips"].values())
    ports = " or ".join(f"sport = :{port}" for port in config["ports"])
    states = "state connected exclude time-wait exclude fin-wait-2"
    return f"ss --no-header --numeric --tcp {states} ( {vips} ) and ( {ports} )".split()


def connections(config: Config) -> list[Connection]:
    """Return the connections to the VIP that this node serves."""
    found = set()
    for line in run(*sockets(config)).splitlines():
        local, peer = (end.rpartition(":") for end in line.split()[3:5])
        found.add((peer[0].partition("%")[0].strip("[]"), int(peer[2]), int(local[2])))
    return sorted(found)


def answers(config: Config, address: str) -> bool:
    """Return whether a balancer accepts connections."""
    with suppress(OSError), socket.create_connection((address, config["ports"][0]), POLL_SECONDS):
        return True
    return False


def load() -> State:
    """Return the stored state."""
    state: State = {"moves": {}, "sysctls": {}}
    with suppress(FileNotFoundError):
        state = json.loads(STATE.read_text("ascii"))
    return state


def save(state: State) -> None:
    """Store the state atomically."""
    STATE.with_suffix(".new").write_text(json.dumps(state), "ascii")
    STATE.with_suffix(".new").replace(STATE)


@contextmanager
def locked() -> Iterator[State]:
    """Yield the state, which no other step changes meanwhile."""
    STATE.parent.mkdir(mode=0o700, exist_ok=True)
    with STATE.with_name("lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield load()


def accept_replies(config: Config, state: State) -> None:
    """Let local clients get packets from the VIP on another node, although it is local here too."""
    own = Path("/proc/sys/net/ipv4/conf", config["interface"])
    wanted = {own / "accept_local": "1"}
    if max(int((each / "rp_filter").read_text()) for each in (own, own.with_name("all"))) == 1:
        wanted[own / "rp_filter"] = "2"
    for file, value in wanted.items():
        state["sysctls"].setdefault(str(file), file.read_text())
        save(state)
        file.write_text(value)


def begin(config: Config, state: State, key: str, addresses: Addresses) -> None:
    """Set up one half of a move, and first the transient unit that will end it."""
    is_new = key not in state["moves"]
    if is_new:
        run(
            *("systemd-run", "--quiet", "--collect", f"--unit=vip-handover-{time.monotonic_ns()}"),
            *("--property=Restart=on-failure", "--property=After=network.target"),
            *launch.command("vip-handover", "expire", key, json.dumps(config)),
        )
    until = time.monotonic() + MOVE_SECONDS
    state["moves"][key] = {"addresses": addresses, "connections": None, "until": until}
    try:
        save(state)
        accept_replies(config, state)
        run("nft", "--file", "-", stdin=ruleset(config, state["moves"]))
        if key == HOLD and is_new:
            for command in routes(config, addresses["ip"]):
                run("ip", *command.format("add").split())
    except OSError:
        end(config, state, key)
        raise


def end(config: Config, state: State, key: str) -> None:
    """Remove one half of a move, however much of it was set up."""
    move = state["moves"].pop(key, None)
    if move and key == HOLD:
        READY.unlink(missing_ok=True)
        if not owns_vip(config):
            # The resets can leave only while the routes exist.
            run(*sockets(config), "--kill", check=False)
        for command in reversed(routes(config, move["addresses"]["ip"])):
            run("ip", *command.format("delete").split(), check=False)
    run("nft", "--file", "-", stdin=ruleset(config, state["moves"]), check=False)
    while state["sysctls"] and not state["moves"]:
        file, value = state["sysctls"].popitem()
        with suppress(OSError):
            Path(file).write_text(value, "ascii")
    save(state)


def expire(config: Config, key: str) -> None:
    """End one half of a move when it is of no more use, at its deadline, or at a shutdown."""
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    misses = 0
    while True:
        stopped = signal.sigtimedwait([signal.SIGTERM], POLL_SECONDS) is not None
        # The clients of a dead old owner need their resets from the new one.
        misses = 0 if key == HOLD or answers(config, key) else misses + 1
        with locked() as state:
            if not (move := state["moves"].get(key)):
                return
            draining = key == HOLD and move["connections"] is not None
            done = draining and (owns_vip(config) or not connections(config))
            if done or stopped or misses >= MAX_MISSES or time.monotonic() >= move["until"]:
                end(config, state, key)
                return


def hold(config: Config) -> Addresses:
    """Prepare the owner and return its addresses. Return none on any other node."""
    if not owns_vip(config):
        return {}
    addresses = own_addresses(config)
    with locked() as state:
        begin(config, state, HOLD, addresses)
    return addresses


def forward(config: Config, owner: Addresses) -> Addresses:
    """Prepare a peer, which may win the election, and return its addresses."""
    owner = {family: str(ip_address(address)) for family, address in owner.items()}
    addresses = own_addresses(config)
    if not any(answers(config, owner["ip"]) for _ in range(MAX_MISSES)):
        raise OSError(f"{owner['ip']} does not answer on port {config['ports'][0]}")
    with locked() as state:
        begin(config, state, owner["ip"], owner)
    return addresses


def send_probe(config: Config, source: str, peer: str) -> None:
    """Send an ACK without a connection, which a stateful filter drops like a forwarded packet."""
    header = struct.pack("!HHIIHH", PROBE_PORT, config["ports"][0], 1, 1, 0x5010, 1024)
    summed = ip_address(source).packed + ip_address(peer).packed + b"\0\x06\0\x14" + header
    segment = header + struct.pack("!HH", -int.from_bytes(summed) % 0xFFFF, 0)
    family = socket.AF_INET6 if ":" in peer else socket.AF_INET
    with socket.socket(family, socket.SOCK_RAW, socket.IPPROTO_TCP) as raw:
        raw.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, config["interface"].encode())
        raw.bind((source, 0))
        raw.sendto(segment, (peer, 0))


def probe(config: Config, peers: list[Addresses]) -> None:
    """Have each peer forward a packet with a foreign source address, and then allow the move."""
    if not peers:
        raise OSError("no other balancer is reachable")
    for family, source in own_addresses(config).items():
        counter = ("nft", "list", "counter", family, TABLE, "probes")
        for peer in (each[family] for each in peers):
            before, deadline = run(*counter), time.monotonic() + MAX_MISSES * POLL_SECONDS
            while run(*counter) == before:
                if time.monotonic() > deadline:
                    raise OSError(f"the network drops the packets that {peer} forwards")
                send_probe(config, source, peer)
                time.sleep(0.05)
    READY.touch()


def moved(config: Config) -> Owner:
    """Start to drain the old owner, and return the connections that its peers must forward."""
    READY.unlink(missing_ok=True)
    time.sleep(SETTLE_SECONDS)
    kept: list[Connection] = []
    with locked() as state:
        if move := state["moves"].get(HOLD):
            kept = [] if owns_vip(config) else connections(config)
            move.update({"connections": kept, "until": time.monotonic() + config["seconds"]})
            save(state)
    if kept and config["unit"]:
        # A reloaded HAProxy closes each connection after its response, also with HTTP/2.
        run("systemctl", "reload", config["unit"], check=False)
    return {"addresses": own_addresses(config), "connections": kept}


def cancel(config: Config) -> Owner:
    """Undo hold, and return what makes the peers undo forward."""
    with locked() as state:
        end(config, state, HOLD)
    return {"addresses": own_addresses(config), "connections": []}


def narrow(config: Config, owner: Owner) -> None:
    """Forward only these connections, so that all others are reset at once after a failover."""
    key = owner["addresses"]["ip"]
    kept = [(str(ip_address(a)), int(b), int(c)) for a, b, c in owner["connections"] or []]
    with locked() as state:
        if kept and (move := state["moves"].get(key)):
            move.update({"connections": kept, "until": time.monotonic() + config["seconds"]})
            run("nft", "--file", "-", stdin=ruleset(config, state["moves"]))
            save(state)
        else:
            end(config, state, key)


def wait(config: Config) -> dict[str, int]:
    """Wait until this node holds nothing, and return how many connections ran out of time."""
    left = 0
    while (move := load()["moves"].get(HOLD)) and not owns_vip(config):
        # Shortly before expire would reset them uncounted.
        if time.monotonic() >= move["until"] - 2 * POLL_SECONDS:
            with locked() as state:
                left = len(connections(config))
                end(config, state, HOLD)
        time.sleep(0.1)
    return {"reset": left}


def main(arguments: list[str]) -> int:
    """Run the step named on the command line, and print its result as JSON."""
    plain = {"hold": hold, "moved": moved, "cancel": cancel, "wait": wait}
    result: object = None
    try:
        config = json.loads(CONFIG.read_text("utf-8"))
        match arguments:
            case [step] if step in plain:
                result = plain[step](config)
            case ["forward"]:
                result = forward(config, json.load(sys.stdin))
            case ["probe"]:
                probe(config, json.load(sys.stdin))
            case ["narrow"]:
                narrow(config, json.load(sys.stdin))
            case ["show"]:
                result = load()["moves"]
            case ["expire", key, config_at_start]:
                expire(json.loads(config_at_start), key)
            case _:
                print(__doc__, file=sys.stderr)
                return 1
    except (OSError, ValueError, KeyError) as error:
        print(
            f"{socket.gethostname()}: {arguments[0] if arguments else ''}: {error}", file=sys.stderr
        )
        return 1
    if result is not None:
        print(json.dumps(result))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
