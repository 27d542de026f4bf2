"""The link between the sites has the delay that prepare.yml has set."""

import shlex

CONNECT = """import socket, sys, time
started = time.monotonic()
socket.create_connection((sys.argv[1], 5432), 30)
print(time.monotonic() - started)"""


def test_a_round_trip_between_the_sites_takes_twice_the_delay(lab, on):
    assert float(on("a1", f"python3 -c {shlex.quote(CONNECT)} {lab.node('b1').address}")) >= 0.1
