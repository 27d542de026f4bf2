"""The callback quick_templates changes how much work templates take, and never their results."""

from __future__ import annotations

import json
import os
import runpy

import pytest
from langflow_ha import ROOT

from tests.support.real_ansible import run_play

pytestmark = pytest.mark.playbooks

PLAY = r"""
- hosts: all
  gather_facts: false
  vars:
    label: "{{ inventory_hostname }}-{{ item | default('none') }}-{{ later | default('unset') }}"
    backslash: "{{ 'a\\nb' | length }}"
    not_a_template: !unsafe "{{ label }}"
    broken: "{{ missing }}"
    numbers: [1]
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    unused: never read
  tasks:
    - set_fact:
        in_a_loop: "{{ in_a_loop | default([]) + [label] }}"
      loop: [1, 2]
    - set_fact:
        later: set
      when: inventory_hostname != 'in a condition'
    - fail:
      when: inventory_hostname == 'in a condition'
    - set_fact: {ansible_nested: {numbers: [1]}, cacheable: true}
    - debug:
      when: ansible_facts.nested.numbers.append(2) is not none
    - block:
        - debug:
            msg: "{{ broken }}"
      rescue:
        - set_fact:
            names_the_variable: "{{ ansible_failed_result.msg is search('missing. is undefined') }}"
    - copy:
        dest: "{{ output }}/{{ inventory_hostname }}.json"
        content: "{{ results | to_json }}"
      vars:
        results:
          loop: "{{ in_a_loop }}"
          after_a_fact: "{{ label }}"
          backslash: ["{{ backslash }}", "{{ lookup('template', 'backslash.j2') }}"]
          syntax: ["{{ lookup('template', 'syntax.j2') }}", "{{ lookup('template', 'other_syntax.j2') }}"]
          included: "{{ lookup('template', 'outer.j2') }}"
          unsafe: "{{ not_a_template }}"
          changed_in_place: ["{% set _ = numbers.append(2) %}{{ numbers }}", "{{ numbers }}"]
          fact: "{{ ansible_facts.nested }}"
          failure: "{{ names_the_variable }}"
"""
FILES = {
    "backslash.j2": r"{{ 'a\nb' | length }}",
    "syntax.j2": "{{ 1 }} << 2 >>",
    "other_syntax.j2": "#jinja2:variable_start_string:'<<',variable_end_string:'>>'\n{{ 1 }} << 2 >>",
    "outer.j2": "{% for local in [1, 2] %}{% include 'inner.j2' %}{% endfor %}",
    "inner.j2": "{{ local }}:{{ label }};",
}
# Logs each compilation and each wrapped variable, also in the workers.
COUNTING = """
import ansible.cli.playbook
from ansible._internal._templating import _jinja_bits as jinja, _lazy_containers as lazy

def logged(function, log, kind=str):
    def call(self, value, *arguments, **options):
        with open(log, "a") as file:
            print(repr(value) if isinstance(value, kind) else "", file=file)
        return function(self, value, *arguments, **options)
    return call

jinja.AnsibleEnvironment._parse = logged(jinja.AnsibleEnvironment._parse, "compiled")
jinja.AnsibleEnvironment._generate = logged(jinja.AnsibleEnvironment._generate, "generated", object)
lazy._LazyValue.__init__ = logged(lazy._LazyValue.__init__, "wrapped")
"""


class Run:
    def __init__(self, directory, before="", **environment):
        for name, text in FILES.items():
            (directory / name).write_text(text)
        options = ["-i", "a,b", "-c", "local", "--forks", "1", "-e", f"output={directory}"]
        run_play(directory, PLAY, *options, before=before + COUNTING, **environment)
        self.results = [json.loads((directory / f"{host}.json").read_text()) for host in "ab"]
        self.compilations_of_label = (directory / "compiled").read_text().count("later | default")
        self.compiled_conditions = (directory / "generated").read_text().count("in a condition")
        self.wraps_of_unused = (directory / "wrapped").read_text().count(repr("never read"))


@pytest.fixture(scope="module")
def stock(tmp_path_factory):
    return Run(tmp_path_factory.mktemp("stock"), ANSIBLE_CALLBACKS_ENABLED="filters_once")


def test_results_equal_those_of_stock_ansible_with_less_work(tmp_path, stock):
    quick = Run(tmp_path)
    assert quick.results == stock.results
    assert quick.results[1]["loop"] == ["b-1-unset", "b-2-unset"]
    assert quick.results[1]["backslash"] == [4, 3]
    assert quick.results[1]["syntax"] == ["1 << 2 >>", "{{ 1 }} 2"]
    assert quick.results[1]["failure"] is True
    assert quick.results[1]["fact"] == {"numbers": [1]}
    assert quick.compilations_of_label == 1 < stock.compilations_of_label
    assert quick.compiled_conditions == 2 < stock.compiled_conditions
    assert quick.wraps_of_unused == 0 < stock.wraps_of_unused


def test_an_untested_ansible_is_not_patched(tmp_path):
    other = Run(tmp_path, before="import ansible.release as r; r.__version__ = '2.31.0'")
    assert other.compilations_of_label > 1 and other.wraps_of_unused > 0


def test_a_half_written_record_is_read_once_it_is_complete():
    shared = runpy.run_path(str(ROOT / "plugins/callback/quick_templates.py"))["SharedCode"]()
    shared.put("key", compile("1 + 1", "", "eval"))
    record = os.pread(shared._file, 4096, 0)
    for length in (2, len(record) - 1):
        os.ftruncate(shared._file, 0)
        os.write(shared._file, record[:length])
        assert shared.get("key") is None
    os.write(shared._file, record[-1:])
    assert shared.get("key") == compile("1 + 1", "", "eval")
