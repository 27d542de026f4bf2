---
- name: Report the pending secret rotation
  ansible.builtin.debug:
    msg: >-
      {{ (['Previous values that stay valid until the rotation ends: '
           ~ __rotate_secrets_both | sort | map('regex_replace', '_former$', '') | join(', ')] if __rotate_secrets_both else [])
         + (__rotate_secrets_pauses | map('regex_replace', '^', 'With downtime: ') | list)
         or ['The vault has no previous value, so `langflow-ha secrets rotate` has no rotation pending. Secrets that differ from the vault are updated on the nodes.'] }}
