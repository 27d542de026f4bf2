---
# Variable names and values in general.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: misspelt variable
  set:
    vip_timming: fast
  expect:
    - message: 'vip_timming = fast: no role has a variable of this name'
      fix: did you mean vip_timing? If it is your own, list it in preflight_foreign_variables

- name: a company's own variables
  set:
    company_ntp: x
    keepalived_auth_pass: 1ce24b6e
    redis_password: x
    vault_alert_smtp_password: x
  expect: []

- name: helper that only other variables read, as for secrets from HashiCorp Vault
  set:
    __vault: {secret_valkey_password: …}
  expect: []

- name: secrets of a removed tenant
  set:
    secret_tenant_langflow_superuser_password: Kq7vT2mX9pL4wZr8
    previous_secret_tenant_langflow_database_password: Kq7vT2mX9pL4wZr9
  expect: []

- name: one value for a role's list
  set:
    base_packages: vim
  expect:
    - message: 'base_packages = vim: has to be a list'
      fix: 'write base_packages: [VALUE]'

- name: auto-login asked for
  set:
    langflow_auto_login: true
  expect:
    - message: 'langflow_auto_login = true: this kit has no such variable'
      fix: auto-login gives everyone the superuser's rights. Remove it

- name: value not filled in
  set:
    vip_ipv4: CHANGE_ME
  expect:
    - message: 'vip_ipv4 = CHANGE_ME: the value is still the placeholder'
      fix: fill it in; the comment beside it explains the value

- name: host value not filled in
  hosts:
    n2:
      ansible_host: CHANGE_ME
  expect:
    - message: 'ansible_host of n2 = CHANGE_ME: the value is still the placeholder'
      fix: fill it in; the comment beside it explains the value

- name: unknown timing
  set:
    vip_timing: quick
  expect:
    - message: 'vip_timing = quick: is not one of conservative, balanced, fast'
      fix: 'How fast a lost balancer is noticed: an advert every 1 s (conservative), 0.3 s (balanced) or 0.1 s
        (fast). Faster is more sensitive to a busy hypervisor.'

- name: unknown mode
  set:
    langflow_ha_mode: active_activ
  expect:
    - message: 'langflow_ha_mode = active_activ: is not one of active_active, active_standby'
      fix: did you mean active_active?

- name: one value for a list
  set:
    client_networks: 198.18.0.0/16
    operator_networks: 198.18.10.0/24
    ntp_servers: ntp.example.org
    langflow_ssrf_allowed_hosts: models.example.org
    haproxy_trusted_proxies: 198.18.20.1
    langflow_extra_requirements: docling
  expect: []

- name: list expected
  set:
    client_networks: {office: 198.18.0.0/16}
  expect:
    - message: "client_networks = {'office': '198.18.0.0/16'}: has to be of type list"
      fix: Networks that may use the service (ports 80 and 443).

- name: number expected
  set:
    vip_router_id: fifty-one
  expect:
    - message: 'vip_router_id = fifty-one: has to be of type int'
      fix: VRRP router id, 1 to 255. No other VRRP pair in the balancers' subnet may use it.

- name: truth expected
  set:
    time_sync_enabled: perhaps
  expect:
    - message: 'time_sync_enabled = perhaps: has to be of type bool'
      fix: Whether the kit synchronises the nodes' clocks.

- name: environment that does not exist
  set:
    site_environment: prod
  expect:
    - message: 'site_environment = prod: is not one of production, test'
      fix: did you mean production?

- name: required variable missing
  unset:
    - vip_ipv4
    - vip_fqdn
  expect:
    - message: 'vip_ipv4: is not set and has no default'
      fix: 'set it in group_vars/all/main.yml: Virtual IPv4 address, such as 198.18.10.100/24.
        Free, and in the balancers'' subnet. Only `vip_interface` requires the prefix length.'

- name: site variable differs between hosts
  hosts:
    n2:
      vip_timing: fast
  expect:
    - message: 'vip_timing: differs between the hosts of a site: balanced on n1, n3; fast on n2'
      fix: set it once, in group_vars/all/main.yml
