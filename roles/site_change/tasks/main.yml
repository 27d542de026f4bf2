---
- name: Plan and run the site change
  ansible.builtin.import_tasks: run.yml
  environment:
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') or '' }}"
  vars:
    __site_change_words: ["{{ site_change_command }}", sites, "{{ site_change_action }}", --inventory, "{{ site_change_inventory }}"]
    __site_change_plan: "{{ __site_change_planned.stdout | from_json }}"
