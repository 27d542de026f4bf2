---
# An excluded node would keep running its old version on the new schema. A dead node may be excluded, because its schema guard blocks a later start.
- name: Refuse a run that excludes a reachable LangFlow node
  ansible.builtin.assert:
    that: __upgrade_omitted | length == 0
    fail_msg: "{{ __upgrade_omitted | join(', ') }} would be left out: run this playbook without --limit. Only an unreachable node may be left out."
    quiet: true
  run_once: true
  vars:
    # A canary is compared with all the others.
    __upgrade_dead: "{{ [] if upgrade_only_node else upgrade_status.nodes | selectattr('error') | map(attribute='name') | list }}"
    __upgrade_omitted: "{{ upgrade_nodes | difference(ansible_play_hosts_all + __upgrade_dead) }}"

- name: Read the node's current LangFlow release
  ansible.builtin.stat:
    path: "{{ __upgrade_link }}"
  register: __upgrade_current

- name: Refuse a node without LangFlow
  ansible.builtin.assert:
    that: __upgrade_current.stat.lnk_source is defined
    fail_msg: "{{ __upgrade_link }} is not a link to a release, so LangFlow is not deployed on this node. Run playbooks/site.yml."
    quiet: true

# After an interrupted run, some nodes already have the new version but are stopped or drained.
- name: Check whether LangFlow is running
  ansible.builtin.command:
    argv: [systemctl, is-active, langflow.service]
  register: __upgrade_active
  failed_when: false
  changed_when: false
  check_mode: false

- name: Check which of the node's tenants are running
  ansible.builtin.command:
    argv: [systemctl, is-active, "langflow@{{ item }}.service"]
  loop: "{{ upgrade_tenants | map(attribute='name') | list }}"
  register: __upgrade_tenant_units
  failed_when: false
  changed_when: false
  check_mode: false

# The link changes during the upgrade.
- name: Store the current release for a rollback
  ansible.builtin.set_fact:
    __upgrade_from_version: "{{ __upgrade_current.stat.lnk_source | basename | regex_replace('-[0-9a-f]+$', '') }}"
    __upgrade_done: >-
      {{ __upgrade_current.stat.lnk_source is search('/' ~ upgrade_version ~ '-[0-9a-f]+$') and not __upgrade_out }}
    __upgrade_partly_drained: "{{ __upgrade_drained and not __upgrade_out }}"
    __upgrade_running_tenants: "{{ __upgrade_tenant_units.results | rejectattr('rc') | map(attribute='item') | list }}"
    __upgrade_back_to: "{{ __upgrade_current.stat.lnk_source }}"

- name: Read the revision of the schema
  ansible.builtin.command:
    argv: ["{{ upgrade_admin }}", schema]
  register: __upgrade_schema
  changed_when: false
  check_mode: false
  run_once: true

- name: Check whether the node owns the VIP
  ansible.builtin.command:
    argv: [ip, -o, address, show, to, "{{ upgrade_vip }}"]
  register: __upgrade_held
  changed_when: false
  check_mode: false
  when: upgrade_vip | length > 0
