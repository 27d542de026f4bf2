"""What the nodes send each other while an ordinary user works, and the ports without TLS."""

from __future__ import annotations

import asyncio
import struct
import subprocess
from collections import defaultdict
from contextlib import contextmanager
from pathlib import Path
from secrets import token_hex

import pytest
from lab_user import lab_name
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.models.client import NODE_HEADER
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.drills.runs.user import temporary
from langflow_ha.drills.session import logged_in

CAPTURE = Path(__file__).parents[1] / "lib/node_capture.py"
FILE = "/root/packets"
AGENT_PORT = 7950
TCP = 6


def on(node, script):
    code, output = Engine().execute(node.container, "sh", "-ec", script)
    assert code == 0, f"{node.name}: {output}"
    return output


@contextmanager
def captured(lab, directory):
    """Yield the payloads that the nodes received, by sender, receiver and ports. They are there after the block."""
    streams, recorders = defaultdict(bytes), []
    for node in lab.nodes:
        on(node, f"rm -f {FILE} {FILE}.stop")
        command = [*Engine().prefix, "exec", node.container, "python3", "-c", CAPTURE.read_text()]
        recorders.append(subprocess.Popen([*command, FILE, "600"]))
    try:
        for node in lab.nodes:
            on(node, f"timeout 60 sh -c 'until test -e {FILE}; do sleep 0.1; done'")
        yield streams
    finally:
        for node in lab.nodes:
            on(node, f"touch {FILE}.stop")
        assert [recorder.wait(60) for recorder in recorders] == [0] * len(recorders)
    for node in lab.nodes:
        Engine().run("cp", f"{node.container}:{FILE}", str(directory / node.name))
        on(node, f"rm {FILE} {FILE}.stop")
        for packet in map(bytes.fromhex, (directory / node.name).read_text().split()):
            segment = packet[(packet[0] & 15) * 4 :]
            header = (segment[12] >> 4) * 4 if packet[9] == TCP else 0
            streams[packet[12:20], *struct.unpack("!HH", segment[:4])] += segment[header:]


async def day(site, names, text):
    """Log in, save, upload, download and chat on each node. Return the user's credentials."""
    admin = await logged_in(site)
    try:
        async with temporary(admin, admin.http) as user:
            await user.add_flows()
            for name in names:
                user.http.headers[NODE_HEADER] = name
                (await user.describe(user.echo_id, text)).raise_for_status()
                stored = (await user.upload(f"{name}.txt", text.encode())).raise_for_status().json()
                back = await user.http.get(f"/api/v2/files/{stored['id']}", headers=user.bearer)
                assert back.text == text
                assert (await user.run_echo_in_editor(text)).text == text
                assert text in (await user.run_echo(text)).text
            return {"password": user.credentials["password"], "key": user.key, "token": user.token}
    finally:
        await admin.close()


# Its two logins may wait for the rate limit.
@pytest.mark.last
def test_no_secret_and_no_text_crosses_the_network_in_clear(lab, secrets, tmp_path):
    serving = [node for node in lab.nodes if "langflow" in node.groups]
    text, control = f"canary-{token_hex(12)}", f"control-{token_hex(12)}"
    with captured(lab, tmp_path) as streams:
        url = f"http://{lab.nodes[0].address}:{AGENT_PORT}/{control}"
        on(lab.nodes[1], f"curl --silent --max-time 30 {url}")
        values = asyncio.run(day(load_site(lab=lab_name()), [n.name for n in serving], text))

    def ports_with(value):
        return {min(ports) for (_, *ports), data in streams.items() if value.encode() in data}

    assert ports_with(control) == {AGENT_PORT}, "the capture does not see clear text"
    seen = {name: ports_with(value) for name, value in (secrets | values | {"text": text}).items()}
    assert {name: ports for name, ports in seen.items() if ports} == {}
    used = {port for (_, *ports), data in streams.items() if data for port in ports}
    assert 7868 in used
    valkeys = sum("valkey" in node.groups for node in lab.nodes)
    assert 6380 in used or not valkeys
    # Only Sentinels connect to this port, so a single one has no traffic.
    assert 26380 in used or valkeys < 2


def test_other_nodes_cannot_reach_the_ports_without_tls(lab):
    ports = {"langflow": [7860], "valkey": [6379, 26379]}
    tries = [
        f"{node.address}/{port}"
        for node in lab.nodes[1:]
        for group in node.groups
        for port in ports.get(group, [])
    ]
    control = f"{lab.nodes[1].address}/{AGENT_PORT}"
    script = "".join(f"timeout 3 bash -c ': </dev/tcp/{at} && echo {at}' & " for at in tries)
    script += f"timeout 30 bash -c ': </dev/tcp/{control} && echo {control}'; wait"
    assert on(lab.nodes[0], script).split() == [control]
