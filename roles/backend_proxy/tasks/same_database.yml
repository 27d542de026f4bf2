---
# For playbooks that run without preflight. They deal with an unreachable node themselves.
- name: Read the address of the deployed external database
  ansible.builtin.slurp:
    src: "{{ __backend_proxy_address_file }}"
  register: __backend_proxy_deployed
  failed_when: false
  ignore_unreachable: true

- name: Refuse another database than the deployed one
  ansible.builtin.assert:
    that: __backend_proxy_addresses | difference([__backend_proxy_database_address]) | length == 0
    fail_msg: >-
      Nothing was changed. The inventory names the external database "{{ __backend_proxy_database_address }}", but not
      every LangFlow node is deployed with it. Set the external_database variables back, or run site.yml first.
    quiet: true
  run_once: true # noqa: run-once[task] - it fails for all of them
  vars:
    __backend_proxy_addresses: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__backend_proxy_deployed') | select('reachable')
         | map(attribute='content', default='') | map('b64decode') | map('trim') | list }}
