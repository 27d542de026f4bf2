"""Bursts and overload in a real HAProxy, with several serving nodes and with one."""

from __future__ import annotations

import http.client
import os
import re
import shutil
import signal
import ssl
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager

import pytest
from langflow_ha.dev.local_haproxy import configuration, free_port, plain_admission

from tests.support.busy_langflow import EventLoop
from tests.support.fake_langflow import LangFlow
from tests.support.real_haproxy import edge, until

RUN, WEBHOOK, BUILD = "/api/v1/run/f", "/api/v1/webhook/f", "/api/v1/build/f/flow"
WORKFLOWS, BACKGROUND = "/api/v2/workflows", {"mode": "background"}


@contextmanager
def site(directory, layout, **constants):
    """Yield the edge, its LangFlows in the order of preference, and its backends' suffix.

    `constants` override those of admission.lua, so that a test needs neither a fast client nor thousands of requests.
    """
    script, marker = directory / "overridden.lua", "local pools = {}"
    overrides = "".join(f"{name} = {value}\n" for name, value in constants.items())
    script.write_text(plain_admission().replace(marker, overrides + marker))
    settings = {"replacements": {f"{directory}/admission.lua": str(script)}}
    if layout != "tenant":
        with edge(directory, 3, haproxy_backend_policy=layout, **settings) as found:
            yield found, found.nodes, ""
        return
    configuration(directory)
    (directory / "tenants").mkdir()
    shutil.copy(directory / "edge.pem", directory / "tenants/acme.pem")
    port = free_port()
    tenant = {"name": "acme", "host": "acme.test", "port": port, "nodes": ["n2", "n1"]}
    tenant |= {"requests": 0, "requests_per_credential": 0}
    settings |= {"haproxy_tenants": [tenant], "haproxy_tls_directory": str(directory)}
    with ExitStack() as stack:
        nodes = [stack.enter_context(LangFlow(f"n{n}", (f"127.0.0.{n}", port))) for n in (2, 1)]
        found = stack.enter_context(edge(directory, 2, **settings))
        found.client.headers["host"] = "acme.test"
        yield found, nodes, ".acme"


def arrived(found):
    """Count the runs and submissions that were admitted, queued or shed."""
    rows = found.command.rows(found.command.ask("show stat"), "BACKEND")
    return sum(int(row["stot"]) for name, row in rows.items() if "_runs" in name or "_shed" in name)


def statuses(requests):
    return Counter(request.result().status_code for request in requests)


def held_runs(found, node, pool, count):
    """Send runs one by one while the model does not answer, and count their statuses."""
    node.model_answers.clear()
    runs, before = [], arrived(found)
    for _ in range(count):
        runs.append(pool.submit(found.client.post, RUN))
        until(lambda: arrived(found) == before + len(runs), "the run has arrived")
    node.model_answers.set()
    return statuses(runs)


def overload(found, node, pool):
    """Make the only serving node lag, and return the runs that it holds."""
    node.lag_s = 0.5
    node.model_answers.clear()
    runs = [pool.submit(found.client.post, RUN, timeout=120) for _ in range(2)]
    until(lambda: node.seen[RUN] == 2, "the runs have arrived")
    time.sleep(1)

    def is_shed():
        shed = arrived(found) + 1
        build = pool.submit(found.client.post, BUILD, timeout=120)
        until(lambda: arrived(found) >= shed, "the build has arrived")
        time.sleep(0.2)
        return build.done() and build.result().status_code == 503

    until(is_shed, "builds are shed")
    return runs


@pytest.mark.parametrize("layout", ["balance", "prefer_local", "tenant"])
def test_a_burst_of_runs_is_served_although_its_nodes_lag_and_miss_their_checks(tmp_path, layout):
    with (
        ThreadPoolExecutor(100) as pool,
        site(tmp_path, layout, BURST_SECONDS=30) as (found, nodes, suffix),
    ):
        serving = nodes if layout == "balance" else nodes[:1]
        for node in serving:
            node.loop = EventLoop(start_s=0.01 * len(serving))
            node.lag_s = 0.3
            node.model_answers.clear()
        runs = [pool.submit(found.client.post, RUN, timeout=120) for _ in range(100)]
        until(lambda: arrived(found) == 100, "the burst has arrived")
        for node in nodes:
            node.ready = False
        until(lambda: found.stats(f"langflow{suffix}", "BACKEND")["status"] == "DOWN", "all fail")
        for node in serving:
            node.model_answers.set()
        assert statuses(runs) == {200: 100}
        assert sum(node.seen[RUN] for node in serving) == 100


@pytest.mark.parametrize("layout", ["prefer_local", "tenant"])
def test_an_overloaded_active_node_sheds_builds_and_keeps_its_traffic_until_it_freezes(
    tmp_path, layout
):
    with (
        ThreadPoolExecutor(100) as pool,
        site(tmp_path, layout, BURST_SECONDS=60) as (found, (active, standby, *_), suffix),
    ):

        def node_of(path):
            return found.client.get(path).headers["x-node"]

        overload(found, active, pool)
        active.ready = False
        until(lambda: found.stats(f"langflow{suffix}", active.name)["status"] == "DOWN", "it fails")
        assert node_of("/api/v1/build/1/events") == node_of("/api/v1/flows/") == active.name
        # Too late for the probes, and in time for the liveness checks.
        active.lag_s = 2
        time.sleep(4.5)
        assert node_of("/api/v1/flows/") == standby.name


def test_an_overloaded_node_stores_all_webhooks_and_a_bounded_number_of_background_runs(tmp_path):
    with (
        ThreadPoolExecutor(110) as pool,
        site(tmp_path, "prefer_local", BACKGROUND_BURST=100) as (found, (node, *_), _),
    ):
        node.loop = EventLoop(start_s=0, store_s=0.01)
        overload(found, node, pool)
        webhooks = [pool.submit(found.client.post, WEBHOOK, json={}) for _ in range(100)]
        assert found.client.post("/api/v1/login").status_code == 200
        assert statuses(webhooks) == {200: 100}
        runs = [pool.submit(found.client.post, WORKFLOWS, json=BACKGROUND) for _ in range(105)]
        assert statuses(runs) == {200: 100, 503: 5}
        assert node.seen[WORKFLOWS] == 100
        assert found.client.post(WEBHOOK, json={}).status_code == 200
        assert int(found.stats("langflow_runs_submit_alive")["smax"]) < 16


def test_a_burst_is_bounded_and_shedding_rules_out_the_next_one(tmp_path):
    constants = {"BURST_QUEUE": 10, "BURST_SECONDS": 30, "CALM_SECONDS": 60, "MOST": 2}
    # The first burst must not raise the measured rate, which would lengthen the queue.
    constants["AVERAGE_SECONDS"] = 1000
    with (
        ThreadPoolExecutor(20) as pool,
        site(tmp_path, "prefer_local", **constants) as (found, (node, *_), _),
    ):
        assert held_runs(found, node, pool, 14) == {200: 2 + 10, 503: 2}
        assert held_runs(found, node, pool, 14) == {200: 2 + 2, 503: 10}


@pytest.mark.parametrize("layout", ["prefer_local", "tenant"])
def test_a_node_that_serves_alone_queues_as_many_runs_as_it_holds_until_it_sheds(tmp_path, layout):
    # As just after a burst: it is over, and the averages have not yet followed it.
    constants = {"BURST_SECONDS": -60, "AVERAGE_SECONDS": 1000, "CALM_SECONDS": 60, "MOST": 5}
    with (
        ThreadPoolExecutor(12) as pool,
        site(tmp_path, layout, **constants) as (found, (node, *_), _),
    ):
        assert held_runs(found, node, pool, 12) == {200: 5 + 5, 503: 2}
        assert held_runs(found, node, pool, 12) == {200: 5 + 2, 503: 5}


def stall(found, seconds):
    """HAProxy takes a stall for a clock step, so its own clock stays behind the system's from then on."""
    pid = int(re.search(r"^Pid: (\d+)", found.command.ask("show info"), re.MULTILINE)[1])
    time.sleep(0.05)
    os.kill(pid, signal.SIGSTOP)
    try:
        time.sleep(seconds)
    finally:
        os.kill(pid, signal.SIGCONT)


def test_a_run_that_connected_during_a_burst_belongs_to_it_also_after_a_stall(tmp_path):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with (
        ThreadPoolExecutor(8) as pool,
        site(tmp_path, "prefer_local", BURST_SECONDS=0.2, MOST=2) as (found, (node, *_), _),
    ):
        stall(found, 2)
        port = found.client.base_url.port
        slow = http.client.HTTPSConnection("127.0.0.1", port, timeout=30, context=context)
        slow.connect()
        node.model_answers.clear()
        runs = [pool.submit(found.client.post, RUN) for _ in range(4)]
        until(lambda: arrived(found) == 4, "the short queue is full")
        time.sleep(0.3)
        assert found.client.post(RUN).status_code == 503
        slow.request("POST", RUN)
        until(lambda: arrived(found) == 6, "the slow client's run has arrived")
        node.model_answers.set()
        assert (slow.getresponse().status, statuses(runs)) == (200, {200: 4})
        slow.close()
