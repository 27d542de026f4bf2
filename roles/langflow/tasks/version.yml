---
# Every start migrates the database, so a version change needs more than a restart.
- name: Read the active LangFlow release
  ansible.builtin.stat:
    path: /opt/langflow/current
  register: __langflow_current

- name: Refuse a LangFlow version change outside an upgrade
  ansible.builtin.assert:
    that: not __langflow_current.stat.exists or __langflow_current.stat.lnk_source | default('') is search('/' ~ langflow_version ~ '-[0-9a-f]+$')
    fail_msg: >-
      langflow_version is {{ langflow_version }}, this node has {{ __langflow_current.stat.lnk_source | default('') | basename }}: run
      playbooks/upgrade.yml (or upgrade_undo.yml, for the version before), or set langflow_version to what the node has. While a canary has
      another version than the rest (langflow-ha status), promote or abort it first, by these.
    quiet: true
