---
# An unreachable or broken node is reported with the other findings and does not stop the checks.
- name: Gather the node's preflight facts
  preflight_node:
    node:
      components: "{{ preflight_components }}"
      tenants: "{{ preflight_tenants }}"
      balanced_tenants: "{{ preflight_balanced_tenants }}"
      address: "{{ preflight_address }}"
      vip_interface: "{{ preflight_vip_interface }}"
      vips: "{{ preflight_vips }}"
      firewall_rules: "{{ preflight_firewall_rules }}"
      asked_directly: "{{ preflight_asked_directly }}"
      share_server: "{{ preflight_share_server }}"
      share_directory: "{{ preflight_share_directory }}"
      own_disks: "{{ preflight_own_disks }}"
      backup_directory: "{{ preflight_backup_directory }}"
      langflow_version: "{{ preflight_langflow_version }}"
      langflow_requirements: "{{ preflight_langflow_requirements }}"
      langflow_lock_directory: "{{ preflight_langflow_lock_directory }}"
      edge_certificates: "{{ preflight_edge_certificates }}"
      authorities: "{{ preflight_authorities }}"
      os_releases: "{{ preflight_os_releases }}"
      allow_preview_platform: "{{ preflight_allow_preview_platform | bool }}"
      minimum_memory_mb: "{{ preflight_minimum_memory_mb }}"
      minimum_disk_mb: "{{ preflight_minimum_disk_mb }}"
      minimum_free_disk_mb: "{{ preflight_minimum_free_disk_mb }}"
      minimum_cpus: "{{ preflight_minimum_cpus }}"
      maximum_clock_skew_seconds: "{{ preflight_maximum_clock_skew_seconds }}"
  register: __preflight_observed
  check_mode: false
  failed_when: false
  ignore_unreachable: true

- name: Read the node's cluster membership
  preflight_members:
    authority: "{{ preflight_authority_file }}"
    agent: "{{ preflight_agent_file }}"
    etcd_environment: "{{ preflight_etcd_environment_file }}"
    etcd_data: "{{ preflight_etcd_data_dir }}"
    patroni_url: "{{ preflight_patroni_url }}"
    database_data: "{{ preflight_database_dir }}"
    database_version: "{{ preflight_database_version | string }}"
    sentinel_files: "{{ preflight_sentinel_files }}"
    minio_environment: "{{ preflight_minio_environment_file }}"
    minio_drives: "{{ preflight_minio_drives }}"
  register: __preflight_reported
  check_mode: false
  failed_when: false
  ignore_unreachable: true

- name: Find daemons that someone else or an old kit has set up
  preflight_daemons:
    daemons: "{{ preflight_daemons }}"
    claims: /etc/langflow-ha-daemons
  register: __preflight_daemons
  check_mode: false
  failed_when: false
  ignore_unreachable: true

- name: Log in to the external database
  preflight_database:
    host: "{{ preflight_external_database.host }}"
    port: "{{ preflight_external_database.port }}"
    user: "{{ preflight_external_database.user }}"
    password: "{{ preflight_external_database.password }}"
    authorities: "{{ preflight_external_database.authorities }}"
    names: ["{{ preflight_external_database.name }}", "{{ preflight_external_database.vector_name }}"]
  register: __preflight_database
  failed_when: false
  ignore_unreachable: true
  no_log: true
  when: preflight_external_database | length > 0 and 'langflow' in preflight_components

- name: Validate all nodes
  preflight_judge:
    observed: __preflight_observed
    reported: __preflight_reported
    daemons: __preflight_daemons
    probed: __preflight_database
    database: "{{ preflight_external_database | dict2items | rejectattr('key', 'eq', 'password') | items2dict }}"
    dumps: "{{ preflight_dumps }}"
    take_over: "{{ preflight_take_over }}"
    members: "{{ preflight_members }}"
    removed: "{{ preflight_removed }}"
    leaving: "{{ preflight_leaving }}"
    site_name: "{{ preflight_site_name }}"
    skip: "{{ preflight_skip }}"
    manifests: "{{ preflight_artefact_manifests }}"
  run_once: true
