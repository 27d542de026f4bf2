"""The callback `templates_once` saves work, and changes no result."""

import re

import pytest

from tests.support.real_ansible import run_play

pytestmark = pytest.mark.playbooks

HOSTS = ("-i", "a,b", "-c", "local")
TEMPLATES = {
    "main.j2": "{% import 'macro.j2' as m with context %}{% for own in [1, 2] %}{% include 'part.j2' %}{% endfor %} {{ m.f() }}",
    "macro.j2": "{% macro f() %}{{ nested.name }}{% endmacro %}",
    "part.j2": "{{ own }}{{ greeting }}",
    "lines.j2": "{% if true %}\nx{% endif %}",
    "marks.j2": "#jinja2:variable_start_string:'[%', variable_end_string:'%]'\n{{ own }}[% own %]",
    "slash.j2": r"{{ 'a\tb' }}",
}
PLAY = r"""
- hosts: all
  gather_facts: false
  vars:
    own: "{{ inventory_hostname }}"
    greeting: "hi {{ own }}"
    nested: {name: "{{ greeting }}", absent: "{{ nothing }}"}
    text: !unsafe "{{ own }}"
    numbers: [1]
    length: "{{ numbers | length }}"
    fresh: "{{ 1000000000 | random }}"
    again: "{{ fresh }}"
    slash: "{{ 'a\\tb' }}"
    circle: "{{ circle }}"
  tasks:
    - {debug: {msg: "{{ greeting }}"}, when: own == 'a'}
    - set_fact: {own: "new {{ inventory_hostname }}"}
    - {debug: {msg: "{{ greeting }}"}, when: own == 'a'}
    - debug:
        msg:
          - "{{ greeting }}"
          - "{{ text }}"
          - "{{ nested.absent | default('none') }} {{ nothing is defined }}"
          - "{{ numbers.append(2) }} {{ numbers }} {{ length }}"
          - "{{ fresh == fresh }} {{ fresh == again }}"
          - "{{ hostvars.b.own }} {{ lookup('vars', 'greeting') }}"
          - "{{ lookup('template', 'main.j2') }}"
          - "{{ lookup('template', 'lines.j2') }}|{{ lookup('template', 'lines.j2', trim_blocks=false) }}"
          - "{{ lookup('template', 'marks.j2') }}"
          - "{{ slash | length }} {{ lookup('template', 'slash.j2') | length }}"
    - {debug: {msg: "{{ item }}"}, loop: [1, 2]}
    # These must fail, and the test compares their messages.
    - {block: [debug: {msg: "{{ nested.absent }}"}], rescue: [meta: noop]}
    - {block: [debug: {msg: "{{ circle }}"}], rescue: [meta: noop]}
    - {block: [debug: {msg: "{{ own | no_such_filter }}"}], rescue: [meta: noop]}
"""
# Reports the work of every process.
COUNT = """
import os, jinja2.compiler
from ansible._internal._templating._lazy_containers import _LazyValue
work = os.open("work", os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_APPEND)
def note(owner, name, text):
    original = getattr(owner, name)
    setattr(owner, name, lambda *given: (os.write(work, f"{text(*given)}\\n".encode()), original(*given))[1])
note(jinja2.compiler.CodeGenerator, "visit_Name", lambda _, node, __: f"compiled {node.name}")
note(_LazyValue, "__init__", lambda _, value: f"wrapped {value}" if isinstance(value, str) else "")
"""


def run(directory, play, callbacks, before=""):
    settings = {"ANSIBLE_CALLBACKS_ENABLED": callbacks, "ANSIBLE_STDOUT_CALLBACK": "default"}
    said = run_play(directory, play, *HOSTS, "-f", "1", before=before, **settings)
    # Python adds where its stack happened to end.
    return re.sub(r"(recursion depth exceeded).*", r"\1", said)


def test_results_and_errors_are_those_of_plain_ansible(tmp_path):
    for name, text in TEMPLATES.items():
        (tmp_path / name).write_text(text)
    plain = run(tmp_path, PLAY, "filters_once")
    assert "hi new b" in plain and "rescued=3" in plain
    assert run(tmp_path, PLAY, "templates_once") == plain


@pytest.mark.parametrize(("release", "once"), [("", True), ("2.31.0", False)])
def test_a_template_is_compiled_once_and_unread_variables_are_not_wrapped(tmp_path, release, once):
    play = """
- hosts: all
  gather_facts: false
  vars: {unread: never read, inner: 1, outer: "{{ inner }}"}
  tasks: [debug: {msg: "{{ outer }}"}, debug: {msg: "{{ outer }}"}]
"""
    before = COUNT + (release and f"import ansible.release as r; r.__version__ = {release!r}")
    run(tmp_path, play, "templates_once", before)
    work = (tmp_path / "work").read_text().splitlines()
    assert work.count("compiled inner") == (1 if once else 4)
    assert ("wrapped never read" not in work) == once
