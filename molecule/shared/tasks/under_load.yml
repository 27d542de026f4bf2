---
# Runs `work` under the drill load and adds the client impact to the table `noticed`. Keys of `work`: `name`, `run` (a playbook with arguments),
# `first` and `then` (commands run without load), `options` (for `drill during`) and `fails_with` (the text of an expected failure).
- name: Run the preparation commands
  ansible.builtin.command:
    argv: "{{ preparation }}"
  loop: "{{ work.first | default([]) }}"
  loop_control:
    loop_var: preparation
  changed_when: true

- name: "Run under load: {{ work.name }}"
  ansible.builtin.command:
    argv: >-
      {{ ['langflow-ha', 'drill', 'during', '--lab', lab, '--load', load, '--title', work.name, '--table', noticed]
         + ['--runs']
         + work.options | default([]) + ['--'] + (must_fail if work.fails_with is defined else [])
         + playbook + [project ~ '/playbooks/' ~ work.run[0]] + work.run[1:] }}
  vars:
    must_fail: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/fails_with.py", "{{ work.fails_with }}"]
  register: worked
  changed_when: true
  # Exit code 3: not started, because the cluster has not settled or has no backup yet.
  until: worked.rc != 3
  retries: 20
  delay: 15

- name: Show the client impact
  ansible.builtin.debug:
    msg: "{{ worked.stdout_lines[-12:] }}"

- name: Run the cleanup commands
  ansible.builtin.command:
    argv: "{{ tidying }}"
  loop: "{{ work.then | default([]) }}"
  loop_control:
    loop_var: tidying
  changed_when: true
