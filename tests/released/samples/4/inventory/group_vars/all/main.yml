---
# Settings of the site. Everything that is not set here has the default listed in docs/reference.md.
# Replace each CHANGE_ME; `ansible-playbook -i inventories/standard playbooks/preflight.yml` lists the remaining ones.

# --- name and addresses ---

# Short name of the site, used in the names of services and certificates. It cannot change later.
site_name: langflow

# production when people depend on the site, test otherwise. In production, preflight refuses settings that only suit
# a lab, and drills ask for the site's name before they inject a fault.
site_environment: production

# The virtual IP (VIP) that users connect to, with the prefix length of the balancers' subnet. The address must be unused.
vip_ipv4: 198.18.10.100/24

# The same for IPv6. Leave it empty if the balancers' network has no IPv6.
vip_ipv6: ""

# The name that users type; its DNS record points to the VIP. Empty: users type the address.
vip_fqdn: langflow.example.org

# VRRP router ID, 1 to 255. Change it if another VRRP group in this subnet already uses it.
vip_router_id: 51

# How fast a failed balancer is detected: conservative (adverts every 1 s), balanced (0.3 s) or fast (0.1 s).
vip_timing: balanced

# --- LangFlow ---

# active_active: every LangFlow node serves. active_standby: one serves, the others are warm standbys.
langflow_ha_mode: active_active

# The full version number of the release to run.
langflow_version: 1.13.0

# Start a lost webhook or background run again if its flow has no side effects. Default: listed. See docs/runs.md.
langflow_repeat_policy: without_side_effects

# Sizes, with their defaults. See docs/sizing.md.
# langflow_workers: 1
# langflow_memory_high: 3G
# langflow_memory_max: 4G
# langflow_max_upload_megabytes: 256
# postgresql_max_connections: 300

# Python packages to install with LangFlow: names, extras, or wheels (paths relative to this inventory). After a change run
# `langflow-ha bundle lock`, `langflow-ha bundle build` and site.yml. See docs/packages.md.
# langflow_extra_requirements:
#   - langflow[bundles]
#   - wheels/acme_tools-1.0-py3-none-any.whl
# Private indexes for them. With a password, put the whole variable into the vault.
# langflow_extra_indexes:
#   - {url: "https://packages.example.org/simple", username: langflow, password: …}

# Models for all users; docs/models.md also has shared variables and MCP servers.
# langflow_models:
#   - {provider: OpenAI Compatible, url: "https://models.example.org/v1", api_key: "{{ vault_model_key }}"}
# In-house servers that users enter themselves. LangFlow refuses private addresses and plain HTTP
# unless the host is listed here, by the name or address that the flow's base URL uses.
# langflow_ssrf_allowed_hosts: [models.example.org, 192.0.2.50]
# Only if the API key for such a server comes from langflow_extra_environment; keys that users store need no entry.
# langflow_provider_credential_allowed_hosts: [models.example.org, "http://192.0.2.50:8000"]

# Company networks and web sites: docs/company.md.
# Pages of other web sites that may call the API (a chat widget), or show LangFlow in a frame.
# haproxy_cors_origins: [https://www.example.org]
# haproxy_frame_ancestors: [https://intranet.example.org]
# Proxies in front of the virtual IP that give the client's address, by X-Forwarded-For or by the PROXY protocol.
# haproxy_trusted_proxies: [198.51.100.0/28]
# haproxy_proxy_protocol_networks: [198.51.100.16/28]
# Per client address. Raise it for an office behind one address.
# langflow_logins_per_minute: 5
# An outbound proxy for flows. The cluster's own addresses are exempt.
# langflow_proxy_url: http://proxy.example.org:3128
# langflow_no_proxy_hosts: [.corp.example.org]
# The longest flow run. The timeouts of LangFlow, the balancers and the health agent follow it.
# langflow_run_timeout_seconds: 300
# MCP servers of users, MCP over SSE, packages for uvx and npx, and triggers such as Slack Socket Mode.
# langflow_mcp_servers_locked: false
# langflow_mcp_sse_enabled: true
# langflow_mcp_allowed_packages: [mcp-server-time]
# langflow_listeners_enabled: true
# The S3 service that flows reach with their own keys, if it is not Amazon's.
# langflow_flows_s3_endpoint: https://s3.example.org

# Name of the first user. The password is generated with the other secrets: `langflow-ha secrets show superuser`.
langflow_superuser: admin

# Where files are stored: minio (on the nodes of that group), s3 (an external object store) or nfs (a directory that all
# LangFlow nodes share). docs/storage.md compares them and lists the additional settings for s3 and nfs.
storage_backend: minio

# --- backups ---

# Where backups of database, files, flows and configuration go: directory (on separate storage, mounted on every
# database node, such as NFS), s3 (a bucket outside the object store of LangFlow's files), minio (the cluster's own MinIO), or none.
backup_target: directory

# With directory: where it is mounted, the same on every database node; NFS with the option soft (docs/backup.md).
backup_directory: /srv/langflow-backup

# With s3: URL (https), region and bucket, which has to exist. Its keys go into the vault (`ansible-vault edit`):
# secret_backup_access_key and secret_backup_secret_key.
backup_s3_endpoint: ""  # such as https://s3.example.org
backup_s3_region: us-east-1
backup_s3_bucket: ""

# --- alerts, with hosts in the group monitoring ---

# Recipients, sender and SMTP server for alert mails. Empty: alerts appear only on the status page.
alert_mail_to: []  # such as [oncall@example.org]
alert_mail_from: ""  # such as langflow@example.org
alert_smtp_server: ""  # such as mail.example.org:587

# alert_mail_to gets every alert. To be paged only for critical ones, use these instead. More receivers: docs/monitoring.md.
alert_critical_mail_to: []  # such as [pager@example.org]
alert_warning_mail_to: []  # such as [team@example.org]

# Webhooks that receive alerts as JSON, and an external dead man's switch that pages you if alerting itself fails.
alert_webhook_urls: []  # such as [https://alerts.example.org/langflow]
alert_deadman_url: ""  # such as https://hc.example.org/ping/…

# Prefix of the alerts' runbook links, with a trailing slash. The default means the copy on the status page.
alert_runbook_url: docs/runbooks/  # such as https://git.example.org/langflow-ha/docs/runbooks/

# --- run history in LangFlow's database ---

# Days after which a run's trace is deleted. 0 keeps all traces, and the database grows with every run.
retention_trace_days: 30
# The same for chat messages, which are users' data.
retention_message_days: 0

# --- central logs, on the hosts of the group monitoring ---

# Build the log store once on the controller: langflow-ha bundle build --only logs
central_logs: false

# --- request traces, on the monitoring hosts or in an external system ---

# Build the collector once on the controller: langflow-ha bundle build --only traces
traces_enabled: false

# --- who may connect ---

# Networks of the users (ports 80 and 443).
client_networks:
  - 0.0.0.0/0
  - ::/0

# Networks of the administrators (SSH). The machine that runs the playbooks has to be in one of them.
operator_networks:
  - 198.18.0.0/16

# Further ports to open on the nodes, as for a monitoring agent.
firewall_extra_rules: []  # such as [{name: zabbix, ports: [10050], sources: [198.18.20.5]}]

# --- certificate that browsers see ---

# Certificate (with its chain below it) and key, as PEM files on the controller, outside this inventory. Empty: one from the site's own CA.
# A PFX file needs no key file. Put its password into the vault as edge_certificate_password.
edge_certificate_file: ""  # such as /home/operator/mysite-tls/langflow.crt
edge_private_key_file: ""  # such as /home/operator/mysite-tls/langflow.key

# Additional CA certificates (PEM files on the controller) for the nodes to trust, such as your company's.
extra_ca_certificates: []

# --- outbound access of the nodes ---

# Debian mirrors. Set both, or the nodes get no security updates. Empty: the nodes keep their current sources, even a mirror set earlier.
apt_mirror: ""  # such as http://mirror.example.org/debian
apt_security_mirror: ""  # such as http://mirror.example.org/debian-security

# For air-gapped sites: install packages from the offline archive that this kit was unpacked from. See docs/airgap.md.
packages_from_archive: false

# Proxy for package downloads, and the hosts that bypass it. Empty: none.
http_proxy_url: ""  # such as http://proxy.example.org:3128
no_proxy_hosts: []

# Time servers. Empty: those of the distribution.
ntp_servers: []
