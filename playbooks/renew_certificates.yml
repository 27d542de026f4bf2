---
# Renews the certificates of the nodes that have few days left, and brings a new one of your own to the balancers, without a restart:
# docs/secrets.md. All at once, whatever is left: -e tls_renew_before_days=400
- name: "1. Preflight of the inventory"
  ansible.builtin.import_playbook: preflight_inventory.yml

- name: "2. Certificates"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: tls

- name: "3. Reload what shows a renewed one"
  ansible.builtin.import_playbook: reload_certificates.yml

- name: "4. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
