---
# Runs each of `drills` once, at a third of the lab's capacity. Acknowledged writes are read back after each.
# LangFlow's check-integrity takes a minute of CPU, and the restore test of the scenario `recovery` runs it.
- name: Wait until the cluster has settled after the playbooks
  ansible.builtin.command:
    argv: [langflow-ha, status, --lab, "molecule-{{ scenario }}", --json]
  register: settled
  changed_when: false
  until: settled.rc == 0
  retries: 60
  delay: 10

- name: Run each drill once
  ansible.builtin.command:
    argv: >-
      {{ ['langflow-ha', 'drill', 'run', '--lab', 'molecule-' ~ scenario, '--repeat', '1', '--integrity', 'never', '--safety-only']
         + ['--load=auto'] + (drills | map('regex_replace', '^', '--drill=') | list) }}
  register: run
  changed_when: true
  # Exit code 1: a drill failed; 3: a drill was skipped because the cluster was unhealthy. The next task reports both.
  failed_when: run.rc not in [0, 1, 3]
  until: run.rc != 3
  retries: 3
  delay: 60

- name: Check that no drill failed or was skipped
  ansible.builtin.assert:
    that: run.rc == 0
    fail_msg: "{{ run.stdout }}"
    success_msg: "{{ run.stdout }}"
