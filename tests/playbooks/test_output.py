"""What an operator sees of a playbook run."""

import json
import re
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from tests.support.playbooks import run_playbook
from tests.support.real_ansible import run_play

pytestmark = pytest.mark.playbooks

LOCAL = ("-clocal", f"-eansible_python_interpreter={sys.executable}")
PLAY = """
- {name: HIDDEN play, hosts: HIDDEN_group, gather_facts: false, tasks: [debug: ]}
- name: "Data: deploy"
  hosts: all
  gather_facts: false
  tasks:
    - {name: HIDDEN ok, assert: {that: true}}
    - {name: HIDDEN skip, debug: , when: false}
    - {name: HIDDEN include, include_tasks: more.yml}
    - {name: HIDDEN warning, find: {paths: absent}}
    - {name: Loop, debug: {msg: "about {{ item }}"}, loop: [one, HIDDEN], when: item == 'one'}
    - {name: Verdict, assert: {that: true, success_msg: it is back}}
    - {name: Quiet, debug: {msg: "{{ 'a secret' }}"}, no_log: true}
    - name: Poll
      shell: echo >>count; test $(wc -l <count) = 3
      register: count
      until: count.rc == 0
      delay: 0
      notify: Restart
    - block: [{name: Break, fail: {msg: the reason}}]
      rescue: [meta: noop]
  handlers: [{name: Restart, set_fact: {a: 1}, changed_when: true}]
"""
SHOWN = (
    r"PLAY \[Data: deploy\]",
    "msg: a report",
    "msg: about one",
    "msg: it is back",
    r"\[WARNING\]: Skipped 'absent'",
    r"TASK \[Poll\] \*+\n(.*RETRYING.*\n)*changed: \[n1\]",
    r"RUNNING HANDLER \[Restart\]",
    r"fatal: \[n1\].*\n.*\n +msg: the reason",
    r"n1 +: ok=\d+ +changed=2 ",
)


def output(directory, *options):
    (directory / "more.yml").write_text("- ansible.builtin.debug: {msg: a report}")
    out = run_play(directory, PLAY, "-in1,", *LOCAL, *options, before="", ANSIBLE_FORCE_COLOR="0")
    assert [pattern for pattern in SHOWN if not re.search(pattern, out)] == [], out
    assert "a secret" not in out and "Callback dispatch" not in out
    return out


def test_only_changes_messages_warnings_and_failures_are_shown(tmp_path):
    out = output(tmp_path, "--limit=!misspelled")
    assert "ignoring: misspelled" in out
    assert not re.search("HIDDEN|skipping|included:|RETRYING", out), out
    assert "waiting: [n1] Poll" in out


def test_verbose_shows_the_rest(tmp_path):
    out = output(tmp_path, "-v")
    assert out.count("[HIDDEN") == 5 and out.count("RETRYING") == 2 and "included:" in out, out


def test_the_summary_has_the_url_and_the_verdict(tmp_path):
    answers = [
        {"verdict": {"can_fail_over": True, "except_for": [], "warnings": ["{{ old }} backup"]}},
        {"verdict": {"can_fail_over": False, "because": ["n2 is down"]}},
    ]

    class Page(BaseHTTPRequestHandler):
        def do_GET(self):
            if not answers:
                return
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(answers.pop(0)).encode())

    with HTTPServer(("127.0.0.1", 0), Page) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        values = {"address": "127.0.0.1", "port": server.server_port, "site_url": "https://vip"}
        play = {
            "hosts": "all",
            "gather_facts": False,
            "vars": {f"status_page_{name}": value for name, value in values.items()},
            "tasks": [{"include_role": {"name": "status_page", "tasks_from": "summary"}}] * 3,
        }
        (tmp_path / "play.yml").write_text(json.dumps([play]))
        done = run_playbook(tmp_path / "play.yml", "-in1,n2", *LOCAL)
        server.shutdown()
    assert done.returncode == 0 and "LangFlow: https://vip/\n" in done.stdout, done.stdout
    assert re.findall(r"Can fail over now: (\w+)", done.stdout) == ["yes", "NO", "unknown"]
    assert "Warning: {{ old }} backup" in done.stdout and "n2 is down" in done.stdout
