---
# Renews node certificates at half their life and installs a new edge certificate of your own, without a restart: docs/secrets.md.
# To renew all certificates regardless of expiry: -e tls_renew_before_days=400
- name: "1. Check the inventory"
  ansible.builtin.import_playbook: preflight_inventory.yml

- name: "2. Renew the certificates"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: tls

- name: "3. Reload services with renewed certificates"
  ansible.builtin.import_playbook: _reload_certificates.yml

- name: "4. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: renew_certificates.yml
    other_site_reason: >-
      Each site renews its own certificates. The other site needs this too, unless it is already done.
