---
# --- the site guard, and the playbooks that move the writing role ---
site_guard_enabled: "{{ __paired }}"
site_guard_node_name: "{{ __name }}"
site_guard_address: "{{ __address }}"
site_guard_site:
  name: "{{ __site_name }}"
  etcd: "{{ __members.etcd | map(attribute='address') }}"
  databases: "{{ __members.postgresql | map(attribute='address') }}"
  langflows: "{{ __members.langflow | map(attribute='name') }}"
site_guard_peer:
  name: "{{ __peer.name }}"
  etcd: "{{ __peer.members.etcd | map(attribute='address') }}"
  databases: "{{ __peer.members.postgresql | map(attribute='address') }}"
  langflows: "{{ __peer.members.langflow | map(attribute='name') }}"
site_guard_witness: "{{ __witness | map(attribute='address') }}"
site_guard_first_writer: "{{ first_writing_site | default('') }}"
site_guard_data_directory: "{{ backup_database_directory }}"
site_guard_database_version: "{{ backup_database_version }}"
site_change_command: "{{ __controller_command }}"
site_change_inventory: "{{ __inventory_source }}"
site_change_confirmed: "{{ site_confirm | default('') }}"

# --- the witness ---
__witness_firewall: >-
  {{ [{'name': 'ssh', 'protocol': 'tcp', 'ports': [22, ansible_port | default(22) | int] | unique, 'sources': __operators},
      {'name': 'site guards', 'protocol': 'tcp', 'ports': [2379], 'sources': (site_guard_site.databases + site_guard_peer.databases) | sort}]
     + ([{'protocol': 'tcp'}, {'protocol': 'udp'}] | map('combine', {'name': 'dns', 'ports': [53], 'sources': ['0.0.0.0/0', '::/0']})
        if __powerdns and 'dns' in group_names else []) }}
