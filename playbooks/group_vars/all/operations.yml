---
confirm_site: "{{ __site_name }}"

# --- operations on a pair of sites ---
__standby_marker: /var/lib/langflow-ha-site/standby
# Valid after tasks/find_standby.yml.
__at_standby: "{{ groups['standby_site'] is defined }}"
__standby_refused: "Nothing was changed. {{ __site_name }} is not the writing site (see langflow-ha status)."
# The start of a command that runs a playbook at the other site.
__at_peer: "ansible-playbook -i {{ [__own_inventory, peer_inventory | default('') | expanduser] | path_join | realpath | quote }} playbooks"

# --- verify ---
verify_url: "https://{{ __public_name }}"
verify_vip: "{{ __vip_addresses[0] }}"
verify_balancers: "{{ groups['balancer'] }}"
# verify.yml fills this group, so it has no node that --limit leaves out.
verify_nodes: "{{ groups['verified_in_full'] | default([]) | map('member_name') | list }}"
verify_flow_file: "{{ __project }}/scripts/langflow_ha/drills/data/echo_flow.json"
verify_kit_password: "{{ secret_langflow_secret_key | kit_password }}"
verify_account_nodes: "{{ groups['langflow'] | default([]) }}"
verify_superuser: "{{ __langflow_superuser }}"
verify_superuser_password: "{{ secret_langflow_superuser_password }}"

# --- flows as code ---
# Two sites have one database, so one branch records what was pushed, whichever site writes.
flows_site: "{{ first_writing_site if __paired else __site_name }}"
flows_url: "http://{{ __bracketed }}:7860"
flows_user: "{{ flows_owner | default('') or __langflow_superuser }}"
flows_password: "{{ flows_owner_password if flows_owner | default('') else secret_langflow_superuser_password }}"
flows_signs_token: "{{ not flows_owner | default('') }}"
flows_watched: "{{ flows_schedule_enabled | default(false) | bool }}"
flows_schedule_site: "{{ __site_name }}"
flows_schedule_repository: "{{ flows_repository | default('') }}"
flows_schedule_inventory: "{{ __inventory_source }}"
flows_schedule_playbook: "{{ playbook_dir }}/flows.yml"
flows_schedule_command: "{{ ansible_playbook_python | dirname }}/ansible-playbook"

# --- planned work ---
maintenance_nodes: "{{ groups['cluster'] | default([]) }}"
maintenance_status: "{{ __cluster_status.stdout | from_json }}"
switchover_status: "{{ __cluster_status.stdout | from_json }}"
# How many times a playbook polls, every 5 s, for the cluster to be able to fail over again after a node returns.
__patience: 60
minio_heal_hosts: "{{ groups['minio'] | default([]) }}"
# Components that a package update may restart, in this order. The role's `restart` tasks run if one of the units uses outdated files.
# `await` names the tasks that wait until the component is healthy. `after_absence` replaces them if the component was down.
__parts:
  - {role: etcd, here: "{{ __is.etcd }}", units: [etcd.service], await: await}
  - {role: postgresql, here: "{{ __is.postgresql }}", units: [patroni.service], await: await}
  - role: valkey
    here: "{{ __is.valkey }}"
    units: [valkey-server.service, valkey-sentinel.service, redis-server.service, redis-sentinel.service]
    await: wait
  - {role: minio, here: "{{ __is.minio }}", units: [minio.service], await: wait, after_absence: fill}
  - {role: nfs_server, here: "{{ __is.nfs_server }}", units: [nfs-server.service, nfs-mountd.service]}
  - {role: backend_proxy, here: "{{ __is.langflow }}", units: [backend-proxy.service], await: wait}
  - {role: langflow, here: "{{ __is.langflow }}", units: [langflow.service]}
  - {role: haproxy, here: "{{ __is.balancer }}", units: [haproxy.service]}
  - {role: keepalived, here: "{{ __runs_keepalived }}", units: [keepalived.service], await: await}
  - {role: health_agent, here: true, units: [langflow-ha-agent.service], await: await}
drain_seconds: "{{ health_agent_langflow_graceful_timeout }}"
drain_maintenance_marker: "{{ maintenance_note | default('/var/lib/langflow-ha-out') }}"
# Keepalived is absent, so that the VIP moves at once. LangFlow's own unit orders its proxies and its NFS mount.
__needed_by_runs:
  - [etcd.service, patroni.service, langflow-ha-pooler.service, langflow-ha-failover.service, langflow-ha-site.service]
  - [valkey-server.service, valkey-sentinel.service, redis-server.service, redis-sentinel.service]
  - [minio.service, nfs-server.service, haproxy.service, langflow-ha-sso.service]
  - [langflow-ha-agent.service, langflow-ha-runs.service, langflow-ha-ship.service, langflow-ha-traces.service]
  - "{{ __tenants_here | map(attribute='name') | map('regex_replace', '.+', 'langflow-ha-runs@\\g<0>.service') }}"
drain_backend_units: "{{ __needed_by_runs | flatten }}"
update_packages_status: "{{ __cluster_status.stdout | from_json }}"
update_packages_kit_units: "{{ __parts | map(attribute='units') | flatten }}"
replacement_nodes: "{{ groups['cluster'] | default([]) }}"
replacement_status: "{{ __cluster_status.stdout | from_json }}"
removal_nodes: "{{ groups['removed'] | default([]) }}"
removal_status: "{{ __cluster_status.stdout | from_json }}"

# Monitoring nodes that answered and have not been lost since. __watcher prefers one that is not in maintenance.
__watchers: >-
  {{ (__cluster_status.stdout | from_json).nodes | rejectattr('error') | map(attribute='name')
     | select('in', groups['monitoring'] | default([])) | reject('in', ansible_play_hosts_all | difference(ansible_play_hosts)) | list }}
__watcher: "{{ (__watchers | reject('eq', maintenance_node | default('')) | list + __watchers) | first | default('') }}"
# Alerts on user-visible symptoms are never silenced, except during planned LangFlow downtime.
__of_a_missing_node: 'alertname=~"LangflowFailoverImpossible|LangflowStoreDegraded|LangflowQueueUnreplicated|LangflowTenantWithoutStandby"'
__of_a_restart: 'alertname=~"LangflowHealthCheckFailing|LangflowTargetDown|LangflowUnitFailed|LangflowFailoverImpossible|LangflowTenantWithoutStandby"'
__of_a_stop: 'alertname=~"LangflowApiTimeout|LangflowErrorBudgetBurn|LangflowExporterBlind|LangflowTenantDown|LangflowPoolEmpty"'
# A test site's single editor or worker may be drained.
__of_a_drained_pool: "{{ [['alertname=\"LangflowPoolEmpty\"', 'severity=\"warning\"']] if __pools else [] }}"
__silences:
  maintenance:
    name: "maintenance of {{ maintenance_node }}"
    matchers: >-
      {{ [['node="%s"' % (maintenance_node | member_name)], [__of_a_missing_node]] + __of_a_drained_pool }}
    duration: 4h
  switchover:
    name: switchover
    matchers: [["{{ __of_a_restart }}"]]
    duration: 10m
  upgrade:
    name: upgrade
    matchers: "{{ [[__of_a_restart]] + __of_a_drained_pool }}"
    duration: 2h
  # Short, in case the controller dies before it lifts the silence: a site that is down must alert soon.
  upgrade_stop:
    name: stop for an upgrade
    matchers: [["{{ __of_a_stop }}"]]
    duration: 30m

# --- secret rotation ---
rotate_secrets_former: "{{ query('ansible.builtin.varnames', '^(secret_.+|database_login)_former$') }}"
rotate_secrets_pauses:
  secret_minio_root_password_former: >-
    the MinIO members authenticate to each other with the root password and must restart together, so files are unavailable for some seconds
  secret_langflow_secret_key_former: LangFlow stops on all nodes while its stored secrets are re-encrypted, and all users must sign in again
rotate_secrets_elsewhere: [secret_langflow_secret_key_former]
rotate_secrets_status: "{{ __cluster_status.stdout | from_json }}"
rotate_secrets_command: "{{ __controller_command }}"
rotate_secrets_inventory: "{{ __inventory_source }}"
# A pair shares one vault. This directory has a file for each site that runs with this state of the vault (tasks/rotation_order.yml).
__rotation_records: >-
  {{ __artefacts }}/rotations/{{ [hostvars['localhost'].__rotation_vault.stat.checksum | default(''), rotate_secrets_former | sort,
                                  [__site_name, __peer.name] | sort] | to_json | hash('sha256') }}
__rotation_peer_done: "{{ hostvars['localhost'].__rotation_peer.stat.exists or 'peer' in rotate_secrets_accept | default([]) | as_list }}"
# Whether this run may revoke the previous values. A standby site that was promoted would need the previous database login.
__rotation_revokes: "{{ not __paired or __rotation_peer_done }}"
__rotation_ends: "{{ __rotation_revokes and not __at_standby }}"
langflow_key_secret_key: "{{ secret_langflow_secret_key }}"
langflow_key_former_secret_key: "{{ secret_langflow_secret_key_former | default('') }}"

# --- drills: they run on the controller ---
__controller_command: "{{ ansible_playbook_python | dirname }}/langflow-ha"
drill_command: "{{ __controller_command }}"
drill_inventory: "{{ __inventory_source }}"
drill_schedule_command: "{{ __controller_command }}"
drill_schedule_environment: "{{ __controller_environment }}"
drill_schedule_inventory: "{{ __inventory_source }}"
overload_command: "{{ __controller_command }}"
overload_environment: "{{ __controller_environment }}"
overload_inventory: "{{ __inventory_source }}"
overload_preflight: "{{ playbook_dir }}/preflight.yml"
overload_playbook: "{{ playbook_dir }}/site.yml"
overload_spares: "{{ groups['spare'] | default([]) }}"
overload_ca_certificate: "{{ tls_ca_certificate }}"
overload_ca_private_key: "{{ secret_tls_ca_key }}"
drill_schedule_paired: "{{ __paired }}"
drill_schedule_site: "{{ __site_name }}"
drill_schedule_vip: "{{ vip_ipv4 | split('/') | first }}"

# --- certificate renewal on a timer ---
certificate_schedule_site: "{{ __site_name }}"
certificate_schedule_inventory: "{{ __inventory_source }}"
certificate_schedule_playbook: "{{ playbook_dir }}/renew_certificates.yml"
certificate_schedule_command: "{{ ansible_playbook_python | dirname }}/ansible-playbook"
certificate_schedule_environment: "{{ __controller_environment }}"

# The kit's commands take one inventory. If Ansible has several, this is the one that lists the nodes.
__inventory_source: >-
  {{ ansible_inventory_sources | first if ansible_inventory_sources | length == 1
     else ansible_inventory_sources | select('in', hostvars[groups['cluster'] | first]['inventory_file']) | first }}
