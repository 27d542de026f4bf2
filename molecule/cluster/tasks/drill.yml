---
# Runs `drills` once each.
# What they leave behind is checked once for all of them: backup.yml proves a backup of it, with LangFlow's own check-integrity.
- name: Run each drill once
  ansible.builtin.command:
    argv: >-
      {{ ['langflow-ha', 'drill', 'run', '--lab', 'molecule-' ~ scenario, '--repeat', '1', '--integrity', 'never']
         + ['--safety-only', '--load', load | default(1) | string]
         + (drills | map('regex_replace', '^', '--drill=') | list) }}
  register: run
  changed_when: true
  # 1: one failed; 3: one was skipped, for the cluster was not well at that moment. Both are told below, in words.
  failed_when: run.rc not in [0, 1, 3]
  until: run.rc != 3
  retries: 3
  delay: 60

- name: Refuse a drill that failed or was skipped
  ansible.builtin.assert:
    that: run.rc == 0
    fail_msg: "{{ run.stdout }}"
    quiet: true
