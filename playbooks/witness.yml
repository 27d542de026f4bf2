---
# Deploys the witness of two sites and arms automatic failover: docs/sites.md. Run site.yml with both inventories first.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Witness: deploy a single etcd that both sites reach"
  hosts: witness
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  # The same from either inventory.
  vars:
    base_hosts: "{{ __witness }}"
    tls_subject_alt_names: ["DNS:{{ __name | dns_name }}", "IP:{{ __address }}", "IP:127.0.0.1"]
    etcd_members: "{{ __witness }}"
    etcd_cluster_token: witness
    etcd_metrics_urls: ["http://127.0.0.1:2381"]
    firewall_rules: "{{ __witness_firewall }}"
  roles:
    - role: base
    - role: tls
    - role: firewall
    - role: etcd

- name: "Witness: restart etcd if its configuration changed"
  hosts: witness:&restart_etcd
  become: true
  gather_facts: false
  tasks:
    - name: Restart the witness's etcd
      systemd_unit:
        name: etcd.service
        state: restarted
        daemon_reload: true

- name: "Witness: remove the programs of an earlier release"
  hosts: witness
  become: true
  gather_facts: false
  tasks:
    - name: Remove the programs of an earlier release
      ansible.builtin.include_role:
        name: node_code
        tasks_from: retire

- name: "Witness: arm automatic failover"
  hosts: localhost
  gather_facts: false
  roles:
    - {role: site_change, site_change_action: arm}
