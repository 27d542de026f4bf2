---
- name: Read whether this release has passed the provider check
  ansible.builtin.command:
    argv: [test, "{{ verify_providers_record }}", -ef, "{{ __verify_release }}"]
  register: __verify_recorded
  changed_when: false
  failed_when: false
  when: verify_providers_record | length > 0

# The imports cost over 10 s of CPU. They run in a separate unit with a low weight, because nice has no effect between control groups.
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
      - "{{ __verify_release }}/venv/bin/python"
      - -I
      - "{{ __verify_code }}"
      - verify-providers
  register: __verify_imports
  changed_when: false
  failed_when: false
  when: __verify_due

- name: Check that LangFlow can use every model provider
  ansible.builtin.assert:
    that: __verify_imports.rc == 0
    fail_msg: >-
      LangFlow cannot import its model providers (exit code {{ __verify_imports.rc }}):
      {{ (__verify_imports.stdout_lines or __verify_imports.stderr_lines[-3:]) | join('; ') }}.
      If an earlier kit installed this release, run `langflow-ha bundle build` and playbooks/site.yml (docs/upgrade-notes.md).
      Otherwise check the versions that the site's own packages changed (docs/packages.md).
    quiet: true
  when: __verify_due

# The record is only a cache, so the task reports no change.
- name: Record that this release has passed the provider check
  ansible.builtin.command:
    argv: [cp, --no-dereference, --no-target-directory, --remove-destination, "{{ __verify_release }}", "{{ verify_providers_record }}"]
  changed_when: false
  when: __verify_due and verify_providers_record | length > 0
