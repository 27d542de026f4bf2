---
- name: Report the pending secret rotation
  ansible.builtin.debug:
    msg: >-
      {{ (['Accepted beside the new values until the end: '
           ~ __rotate_secrets_both | sort | map('regex_replace', '_former$', '') | join(', ')] if __rotate_secrets_both else [])
         + (__rotate_secrets_pauses | map('regex_replace', '^', 'With a pause: ') | list)
         or ['The vault has no former value: what differs from the nodes is changed there, by `langflow-ha secrets rotate` nothing is under way.'] }}
