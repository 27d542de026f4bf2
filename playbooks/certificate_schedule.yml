---
# Installs or stops a weekly timer on the controller that runs renew_certificates.yml (certificate_schedule_enabled): docs/secrets.md.
#   ansible-playbook -i inventories/mysite playbooks/certificate_schedule.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Schedule: configure the timer that renews certificates"
  hosts: localhost
  connection: local
  gather_facts: false
  become: true
  roles:
    - role: certificate_schedule
