"""Write Patroni's list of etcd members, with unreachable members last.

With `use_proxies`, Patroni 4.0 contacts only the first member at startup, and exits if that member is down (`authenticate` in
patroni/dcs/etcd3.py). A node with a broken local etcd could then never start its database.

With `--alone HOST`, the list has only that member, if it is reachable. Patroni otherwise moves to the next member after any slow
request, and all requests are slow during an etcd election (`_do_http_request` in patroni/dcs/etcd.py). If the next member is on
the host that has just died, Patroni waits for a connect timeout (`retry_timeout`) and misses the end of the leader's lease.
The local member forwards requests to the quorum. If it fails later, failsafe mode keeps the leader while all database members
confirm it.

Exit code: always 0. If no member is reachable, the order is unchanged.
"""

from __future__ import annotations

import argparse
import ssl
from collections.abc import Callable, Sequence
from pathlib import Path

from langflow_ha.node.lib.http_client import request

TIMEOUT_SECONDS = 2.0


def order(hosts: Sequence[str], answers: Callable[[str], bool]) -> list[str]:
    """Return `hosts` (host:port) with the reachable ones first, otherwise in the same order."""
    return sorted(hosts, key=lambda host: not answers(host))


def choose(hosts: Sequence[str], alone: str, answers: Callable[[str], bool]) -> list[str]:
    """Return only `alone` if it answers, else all of `hosts` in order; "" means that none is preferred."""
    if alone and answers(alone):
        return [alone]
    return order(hosts, answers)


def environment(hosts: Sequence[str]) -> str:
    """Return the line of an environment file in the form that Patroni reads."""
    quoted = ",".join(f"'{host}'" for host in hosts)
    return f'PATRONI_ETCD3_HOSTS="{quoted}"\n'


def answers_over_tls(context: ssl.SSLContext) -> Callable[[str], bool]:
    """Return a probe of a member's /version, which needs no quorum."""

    def probe(host: str) -> bool:
        try:
            return request("GET", f"https://{host}/version", TIMEOUT_SECONDS, tls=context)[0] == 200
        except OSError:
            return False

    return probe


def main() -> None:
    """Probe the members and write the environment file."""
    parser = argparse.ArgumentParser(description=__doc__, fromfile_prefix_chars="@")
    parser.add_argument("--ca", required=True)
    parser.add_argument("--certificate", required=True)
    parser.add_argument("--key", required=True)
    parser.add_argument("--output", type=Path, required=True)
    parser.add_argument("--alone", default="", metavar="HOST")
    parser.add_argument("hosts", nargs="+", help="host:port, or @FILE with one per line")
    arguments = parser.parse_args()
    context = ssl.create_default_context(cafile=arguments.ca)
    context.load_cert_chain(arguments.certificate, arguments.key)
    chosen = choose(arguments.hosts, arguments.alone, answers_over_tls(context))
    arguments.output.write_text(environment(chosen))


if __name__ == "__main__":
    main()
