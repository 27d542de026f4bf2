---
# Every start migrates the database, so a version change needs more than a restart. A standby site starts nothing.
- name: Read the standby marker
  ansible.builtin.import_tasks: standby.yml

- name: Read the active LangFlow release
  ansible.builtin.stat:
    path: /opt/langflow/current
  register: __langflow_current

- name: Refuse a LangFlow version change outside an upgrade
  ansible.builtin.assert:
    that: not __langflow_current.stat.exists or __langflow_current.stat.lnk_source | default('') is search('/' ~ langflow_version ~ '-[0-9a-f]+$')
    fail_msg: >-
      langflow_version is {{ langflow_version }}, but this node has {{ __langflow_current.stat.lnk_source | default('') | basename }}: run
      playbooks/upgrade.yml (or upgrade_undo.yml for the previous version), or set langflow_version to the node's version. If a canary runs
      another version than the other nodes (see langflow-ha status), promote or abort it first with those playbooks.
    quiet: true
  when: not __langflow_standby
