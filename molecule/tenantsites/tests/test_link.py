"""The link between the sites has the delay that prepare.yml has set, and monitoring sees no fault in that."""

import shlex
from functools import partial

from lab_fixtures import until

CONNECT = """import socket, sys, time
started = time.monotonic()
socket.create_connection((sys.argv[1], 5432), 30)
print(time.monotonic() - started)"""


def test_a_round_trip_between_the_sites_takes_twice_the_delay(lab, on):
    assert float(on("a1", f"python3 -c {shlex.quote(CONNECT)} {lab.node('b1').address}")) >= 0.1


def test_both_sites_scrape_their_daemons_and_report_a_healthy_pair(sites, series):
    for site in sites:
        for healthy in (
            "langflow:site_peer_reachable:max == 1",
            "max(langflow_ha_site_database_lag_seconds and on (node) langflow:site_guard:fresh) < 60",
            # A standby site runs no LangFlow.
            'min(up{job=~"node|agent|haproxy|etcd|patroni|postgresql|valkey|minio"}) == 1',
            'absent(ALERTS{alertname=~"LangflowSite.*", alertname!="LangflowSiteFailoverNotArmed"})',
        ):
            until(partial(series, site, healthy), f"{site.name}: {healthy}")
    standbys = [site for site in sites if series(site, "langflow:site_standby:newest")]
    assert len(standbys) == 1
