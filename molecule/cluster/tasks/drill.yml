---
# Runs each of `drills` once.
# Data integrity is checked once for all drills: the restore test in backup.yml runs LangFlow's check-integrity.
- name: Run each drill once
  ansible.builtin.command:
    argv: >-
      {{ ['langflow-ha', 'drill', 'run', '--lab', 'molecule-' ~ scenario, '--repeat', '1', '--integrity', 'never']
         + ['--safety-only', '--load', load | default(1) | string]
         + (drills | map('regex_replace', '^', '--drill=') | list) }}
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
    quiet: true
