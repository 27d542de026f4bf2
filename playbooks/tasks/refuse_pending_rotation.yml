---
# LangFlow would get secrets that the servers may not accept yet, and would fail to start.
- name: Refuse to run during a secret rotation
  ansible.builtin.assert:
    that: rotate_secrets_former | length == 0
    fail_msg: >-
      Nothing was changed. New secrets are not on all nodes yet ({{ rotate_secrets_former | map('regex_replace', '_former$', '') | join(', ') }}).
      Finish the rotation first: `langflow-ha secrets rotate` names the playbook to run.
    quiet: true
  run_once: true
