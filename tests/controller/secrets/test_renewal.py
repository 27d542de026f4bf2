"""The role `tls` on a local directory: the pending steps of a renewal are remembered until they are done."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


def _make_ca(directory: Path) -> dict[str, str]:
    files = [directory / name for name in ("key", "crt")]
    subprocess.run(
        [
            *("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"),
            *("-nodes", "-subj", "/CN=authority", "-days", "900"),
            *("-addext", "basicConstraints=critical,CA:true"),
            *("-keyout", str(files[0]), "-out", str(files[1])),
        ],
        check=True,
        capture_output=True,
    )
    key, certificate = (file.read_text() for file in files)
    return {"tls_ca_private_key": key, "tls_ca_certificate": certificate}


def _play(directory: Path, *options: str, prove: bool = False, renew_before_days: int = 30) -> str:
    """Run the role without its machine-wide tasks, and return its output."""
    marker = "{{ 'marked' if groups['renewed'] is defined else 'left alone' }}"
    verify_task = {"ansible.builtin.include_role": {"name": "tls", "tasks_from": "prove"}}
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "roles": ["tls"],
        "post_tasks": [
            {"ansible.builtin.debug": {"msg": marker}},
            *([verify_task] if prove else []),
        ],
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    extra = {
        **json.loads((directory / "authority").read_text()),
        "ansible_python_interpreter": sys.executable,
        "tls_directory": str(directory),
        "tls_group": "root",
        "tls_node_name": "n1",
        "tls_subject_alt_names": ["DNS:n1"],
        "tls_renewal_marks": ["renewed"],
        "tls_renew_before_days": renew_before_days,
        "tls_edge_enabled": True,
        "tls_edge_certificate_file": str(directory / "crt"),
        "tls_edge_private_key_file": str(directory / "key"),
        # Check mode sets this in a task before the first one that runs here.
        "__tls_library": {"stat": {"exists": True}},
    }
    (directory / "extra.json").write_text(json.dumps(extra))
    done = run_playbook(
        f"--extra-vars=@{directory}/extra.json",
        "--start-at-task=Make the private key of the node",
        *options,
        directory / "play.yml",
    )
    assert done.returncode == 0, said(done)
    return said(done)


@pytest.mark.slow
def test_an_interrupted_renewal_is_completed_by_a_later_run(tmp_path: Path) -> None:
    (tmp_path / "authority").write_text(json.dumps(_make_ca(tmp_path)))
    assert "msg: left alone" in _play(tmp_path), (
        "a new node's services read the first certificate at startup"
    )
    first = (tmp_path / "node.crt").read_text()
    assert "msg: marked" in _play(tmp_path, renew_before_days=400)
    renewed = (tmp_path / "node.crt").read_text()
    assert renewed != first
    assert "msg: marked" in _play(tmp_path, prove=True)
    assert (tmp_path / "node.crt").read_text() == renewed
    assert "msg: left alone" in _play(tmp_path)
    # The balancer serves a certificate from another issuer.
    (tmp_path / "crt").write_text(renewed)
    assert "msg: marked" in _play(tmp_path)


@pytest.mark.slow
def test_check_mode_reports_a_due_renewal_without_renewing(tmp_path: Path) -> None:
    (tmp_path / "authority").write_text(json.dumps(_make_ca(tmp_path)))
    _play(tmp_path)
    first = (tmp_path / "node.crt").read_text()
    assert "changed=0" in _play(tmp_path, "--check")
    assert "changed=0" not in _play(tmp_path, "--check", renew_before_days=400)
    assert (tmp_path / "node.crt").read_text() == first


def _with_heading_and_crlf(certificate: str) -> str:
    """Add a heading and Windows line endings, as some CAs do."""
    return f"subject=CN = authority\n{certificate}".replace("\n", "\r\n")


def test_served_certificate_check_tolerates_a_heading_and_crlf(tmp_path: Path) -> None:
    authority = _make_ca(tmp_path)
    (tmp_path / "authority").write_text(json.dumps(authority))
    server = subprocess.Popen(
        [
            *("openssl", "s_server", "-www", "-accept", "127.0.0.1:0"),
            *("-cert", tmp_path / "crt", "-key", tmp_path / "key"),
        ],
        stdout=subprocess.PIPE,
        text=True,
    )
    with server:
        assert server.stdout
        port = next(line for line in server.stdout if line.startswith("ACCEPT")).split(":")[-1]
        (tmp_path / "other").mkdir()
        other = _make_ca(tmp_path / "other")["tls_ca_certificate"]
        shown = authority["tls_ca_certificate"]
        codes = [
            _verify_served(tmp_path, _with_heading_and_crlf(text), int(port))
            for text in (shown, other)
        ]
        server.terminate()
    assert codes == [0, 2]


def _verify_served(directory: Path, certificate: str, port: int) -> int:
    (directory / "edge.pem").write_text(certificate, newline="")
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "tasks": [{"ansible.builtin.include_role": {"name": "tls", "tasks_from": "prove"}}],
        "vars": {
            **json.loads((directory / "authority").read_text()),
            "tls_node_name": "n1",
            "tls_directory": str(directory),
            "tls_address": "127.0.0.1",
            "tls_shown_at": [{"port": port, "file": "edge.pem"}],
            "tls_shown_within_seconds": 3,
        },
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    return run_playbook(directory / "play.yml").returncode
