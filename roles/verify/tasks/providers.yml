---
# The imports cost over 10 s of CPU. A unit of its own with a low weight: nice has no effect between control groups.
- name: Import the model providers' classes with LangFlow's interpreter
  ansible.builtin.command:
    argv:
      - systemd-run
      - --quiet
      - --wait
      - --collect
      - --pipe
      - --nice=19
      - --property=CPUWeight=10
      - --property=RuntimeMaxSec=900
      - --property=User=langflow
      - --property=EnvironmentFile=/etc/langflow/langflow.env
      - --property=WorkingDirectory=/var/lib/langflow
      - /opt/langflow/current/venv/bin/python
      - -I
      - "-"
    stdin: "{{ lookup('ansible.builtin.file', 'verify_providers.py') }}"
  register: __verify_imports
  changed_when: false
  failed_when: false
  when: not ansible_check_mode

- name: Check that LangFlow can use every model provider
  ansible.builtin.assert:
    that: __verify_imports.rc == 0
    fail_msg: >-
      LangFlow cannot import its model providers (exit code {{ __verify_imports.rc }}):
      {{ (__verify_imports.stdout_lines or __verify_imports.stderr_lines[-3:]) | join('; ') }}.
      If an earlier kit installed this release, run `langflow-ha bundle build` and playbooks/site.yml (docs/upgrade-notes.md).
      Otherwise check the versions that the site's own packages changed (docs/packages.md).
    quiet: true
  when: not ansible_check_mode
