---
# The files of this directory map the inventory's groups and site variables (docs/reference.md) to role variables, so that roles need no group names.
# Operators can also set role variables that are not wired here. Values here follow from the topology and override the inventory's
# `all` group on purpose. So never define an operator's variable here: read it with `default()`.
# Whatever is defined here is listed as internal in the reference, and preflight warns an inventory that sets it.

# The kit's root directory; in a site directory, playbooks/ is a link into it. A playbook outside playbooks/ must set this itself.
__project: "{{ playbook_dir | realpath | dirname }}"
# An installed kit keeps artefacts and records outside site-packages. `langflow_ha.DATA` follows the same rule.
__installed: "{{ __project | basename == 'langflow_ha_kit' }}"
__data: >-
  {{ ['~', lookup('ansible.builtin.env', 'LANGFLOW_HA_DATA') or '.local/share/langflow-ha'] | map('expanduser') | path_join
     if __installed else __project }}
# For units on the controller, which may run as another user. They start in the parent of playbooks/, which is not the
# operator's project if that imported the playbook from the collection.
__controller_environment: >-
  {{ {'LANGFLOW_HA_DATA': __data}
     | combine({'ANSIBLE_CONFIG': ansible_config_file} if ansible_config_file and playbook_dir | dirname == __project else {})
     if __installed else {} }}

# --- site defaults that several roles need ---
__site_name: "{{ site_name | default('langflow') }}"
__langflow_version: "{{ langflow_version | default('1.13.0') }}"
__langflow_superuser: "{{ langflow_superuser | default('admin') }}"
__shared_files_owner_id: "{{ shared_files_owner_id | default(860) }}"
__nfs_exported_directory: "{{ nfs_exported_directory | default('/srv/nfs/langflow') }}"
__trace_sample_percent: "{{ trace_sample_percent | default(1.0) }}"
__packages_from_archive: "{{ packages_from_archive | default(false) }}"

# --- the topology ---
# The nodes know each other by member name, and playbooks know them by inventory name. The two differ for a name that a daemon would refuse.
__name: "{{ inventory_hostname | member_name }}"
__given_address: "{{ cluster_address | default('') or ansible_host | default(inventory_hostname) }}"
__address: "{{ inventory_hostname | node_address(__given_address, inventory_dir | default('')) }}"
# site.yml and preflight.yml keep the value as a fact: otherwise every task of every host would read the variables of all hosts.
__members: "{{ __members_of_inventory }}"
__members_of_inventory:
  cluster: "{{ groups['cluster'] | default([]) | cluster_members(hostvars) }}"
  balancer: "{{ groups['balancer'] | default([]) | cluster_members(hostvars) }}"
  langflow: "{{ groups['langflow'] | default([]) | cluster_members(hostvars) }}"
  etcd: "{{ groups['etcd'] | default([]) | cluster_members(hostvars) }}"
  postgresql: "{{ groups['postgresql'] | default([]) | cluster_members(hostvars) }}"
  valkey: "{{ groups['valkey'] | default([]) | cluster_members(hostvars) }}"
  minio: "{{ (groups['minio'] | default([]) if __storage == 'minio' else []) | cluster_members(hostvars) }}"
  nfs_server: "{{ (groups['nfs_server'] | default([]) if __storage == 'nfs' else []) | cluster_members(hostvars) }}"
  monitoring: "{{ groups['monitoring'] | default([]) | cluster_members(hostvars) }}"
# Hosts to be removed (playbooks/remove_node.yml). They are in no other group, so that no role treats them as members.
__removed: "{{ groups['removed'] | default([]) | cluster_members(hostvars) }}"
__monitored: "{{ __members.monitoring | length > 0 }}"
__bracketed: "{{ __address | url_host }}"
__storage: "{{ storage_backend | default('minio') }}"
__backup_target: "{{ backup_target | default('none') }}"
__vips: "{{ ([vip_ipv4] + external_balancer_further_addresses | default([]) | as_list + [vip_ipv6 | default('')]) | select | list }}"
__vip_addresses: "{{ __vips | map('split', '/') | map('first') | list }}"
__public_name: "{{ (vip_fqdn | default('', true)).removesuffix('.') or __vip_addresses[0] }}"
__artefacts: "{{ __data }}/.artefacts"
__operators: "{{ operator_networks | default(['0.0.0.0/0', '::/0']) | as_list }}"

# --- runs with --tags or --skip-tags ---
__tags: [base, tls, firewall, etcd, postgresql, valkey, minio, nfs, langflow, haproxy, keepalived, health, backup, monitoring]
# Tools such as Molecule skip tags of their own, which leave nothing out.
__all_tags: "{{ 'all' in ansible_run_tags and not ansible_skip_tags | intersect(__tags + ['tagged', 'untagged']) }}"
__secret_names: "{{ query('ansible.builtin.varnames', '^(secret_.+|database_login)$') | reject('search', '_former$') | sort }}"
# The secrets that rotate_secrets.yml does not deploy.
__unrotated_secret_names: >-
  {{ __secret_names | select('match', 'secret_(tenant_.+|backup_passphrase|tls_ca_key|sso_cookie_key|langflow_(token|secret)_key)$') | list }}
# What several components must agree on.
shared_settings_values:
  members: "{{ __members }}"
  virtual IP: "{{ __vips + [__public_name] + (['external'] if __external_balancer else []) }}"
  storage: "{{ [__storage, __backup_target] + (['pgbouncer'] if __pgbouncer else []) }}"
  upload limit: "{{ langflow_max_upload_megabytes | default(langflow_default_upload_megabytes) }}"
  fast failover: "{{ __fast_failover }}"
  TLS between nodes: true
  central logs and traces: "{{ [__central_logs, __traces] }}"
  # The sandbox gives LangFlow a Valkey login of its own.
  sandbox: "{{ __sandboxed }}"
  # One digest for each playbook that deploys secrets. No digest covers one secret alone, which could be weak.
  secrets: "{{ query('ansible.builtin.vars', *__secret_names | reject('in', __unrotated_secret_names)) | join(' ') | hash('sha256') }}"
  secret key of LangFlow: "{{ (secret_langflow_secret_key | default('') ~ secret_tls_ca_key | default('')) | hash('sha256') }}"
  other secrets: "{{ query('ansible.builtin.vars', *__unrotated_secret_names | reject('eq', 'secret_langflow_secret_key')) | join(' ') | hash('sha256') }}"
