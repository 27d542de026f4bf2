"""A node with two workers behaves as one with a single worker."""

import re
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import echo, gated

pytestmark = pytest.mark.rig


@pytest.fixture(scope="module")
def two(rig):
    short_lease = {"langflow_background_lease_ttl": 3, "langflow_background_heartbeat_interval": 1}
    node = rig.add_node(
        langflow_workers=2,
        langflow_dispatches_triggers=False,
        # Gunicorn's own timeout. It must not end the run that holds the interpreter.
        langflow_extra_environment={"LANGFLOW_WORKER_TIMEOUT": "4"},
        **short_lease,
    ).ready()
    wait_for(lambda: len(list(node.runtime.glob("worker-*.sock"))) == 2, "both workers")
    yield node
    node.remove()


@pytest.fixture
def clients(two, alice):
    """One client for each worker, as the kernel may pick either for a connection."""

    def accepts(path):
        with socket.socket(socket.AF_UNIX) as probe:
            return probe.connect_ex(str(path)) == 0

    def both():
        # A retired worker keeps its file until it ends.
        paths = list(filter(accepts, two.runtime.glob("worker-*.sock")))
        return paths if len(paths) == 2 else None

    return [
        httpx.Client(
            base_url="http://worker",
            transport=httpx.HTTPTransport(uds=str(path)),
            headers=alice.http.headers,
            timeout=60,
        )
        for path in wait_for(both, "both workers")
    ]


def test_the_master_has_no_thread_that_a_fork_could_break(two):
    def status(pid, field):
        return re.search(rf"{field}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[1]

    master = status(two.workers()[0], "PPid")
    assert status(master, "Threads") == "1"


@pytest.mark.patch(name="shared_feeds")
def test_the_live_feed_shows_the_webhooks_of_every_worker(rig, alice, gate, clients):
    flow = alice.save(gated(rig, gate.open()))
    with clients[0].stream("GET", f"/api/v1/webhook-events/{flow}") as feed:
        events = (line for line in feed.iter_lines() if line.startswith("event: "))
        assert next(events) == "event: connected"
        for client in clients * 3:
            assert client.post(f"/api/v1/webhook/{flow}", json={}).status_code == 202
        ends = 0
        while ends < 6:
            event = next(events)
            assert event != "event: heartbeat", f"only {ends} runs were shown"
            ends += event == "event: end"


def test_a_frozen_value_is_found_whichever_worker_is_asked(rig, two, alice, gate):
    canvas = gated(rig, gate.open())
    flow = alice.save(canvas)

    def build(_=None):
        with httpx.Client(
            base_url=two.url, headers=alice.bearer, timeout=60, trust_env=False
        ) as editor:
            job = editor.post(f"/api/v1/build/{flow}/flow", json={}).json()["job_id"]
            return editor.get(f"/api/v1/build/{job}/events?event_delivery=streaming").text

    build()
    canvas.data["nodes"][1]["data"]["node"]["frozen"] = True
    alice.call("PATCH", f"/api/v1/flows/{flow}", json={"data": canvas.data})
    with ThreadPoolExecutor(3) as pool:
        assert all('"event": "end"' in events for events in pool.map(build, range(6)))
    assert len(gate.requests) == 1


def test_a_stepwise_build_goes_on_whichever_worker_is_asked(rig, two, alice):
    path = f"/api/v1/build/{alice.save(echo(rig))}/vertices"
    for _ in range(3):
        alice.call("POST", path, via=two)
        steps = [
            alice.call("POST", f"{path}/{id_}", via=two) for id_ in ("ChatInput-0", "ChatOutput-1")
        ]
        assert [step["valid"] for step in steps] == [True, True]


def test_a_run_is_stopped_through_either_worker(rig, two, alice, gate, clients):
    flow = alice.save(gated(rig, gate))
    jobs = [alice.background(flow, via=two) for _ in range(2)]
    gate.reached(2)
    for client, job in zip(clients, jobs, strict=True):
        assert client.post("/api/v2/workflows/stop", json={"job_id": job}).is_success
    assert rig.outcomes(flow) == ["cancelled"] * 2
    wait_for(lambda: not two.executing(), "the end of both runs", 20)


def test_the_metrics_count_the_runs_of_every_worker_also_after_its_end(
    rig, two, alice, gate, clients
):
    def counted():
        page = httpx.get(two.metrics_url, trust_env=False).text
        pattern = r"^http_server_request_duration_seconds_count\{.*/run/.*\} (\S+)"
        return sum(map(float, re.findall(pattern, page, re.MULTILINE)))

    flow = alice.save(echo(rig))
    for client in clients * 3:
        assert client.post(f"/api/v1/run/{flow}", json={}).is_success
    wait_for(lambda: all(counted() == 6 for _ in range(4)), "six runs in the metrics", 20)
    two.kill_worker_of(alice.background(alice.save(gated(rig, gate)), via=two))
    assert {counted() for _ in range(4)} == {6}


def test_the_health_agents_probe_of_the_metrics_port_collects_nothing(two):
    answer = httpx.get(httpx.URL(two.metrics_url).join("/favicon.ico"), trust_env=False)
    assert (answer.status_code, answer.text) == (200, "")


def test_a_run_that_holds_the_interpreter_past_its_lease_finishes_with_its_neighbour(
    rig, two, alice, gate
):
    canvas = rig.canvas()
    hold = "import ctypes; ctypes.PyDLL(None).sleep(8)"
    canvas.add(
        "ChatOutput", input_value=canvas.own_code(hold, canvas.add("ChatInput"), on_event_loop=True)
    )
    neighbours = [alice.background(alice.save(gated(rig, gate)), via=two) for _ in range(3)]
    gate.reached(3)
    job = rig.admin.background(rig.admin.save(canvas), via=two)
    wait_for(lambda: job in two.executing(), "the run on this node", 10)
    assert rig.admin.outcome(job)["status"] == "completed"
    gate.open()
    assert {alice.outcome(each)["status"] for each in neighbours} == {"completed"}


def test_a_drain_and_a_stop_wait_for_the_runs_of_every_worker(rig, two, alice, gate, clients):
    flow = alice.save(gated(rig, gate))
    with ThreadPoolExecutor() as pool:
        answers = [pool.submit(client.post, f"/api/v1/run/{flow}", json={}) for client in clients]
        gate.reached(2)
        wait_for(lambda: len(set(two.executing().values())) == 2, "a run in each worker's list", 10)
        stopped = pool.submit(two.stop)
        wait_for(lambda: "the stop waits" in two.log.read_text(), "the stop", 20)
        gate.open()
    assert [answer.result().status_code for answer in answers] == [200, 200]
    assert stopped.exception() is None
