---
# Settings of the site. Everything that is not set here has the default that docs/reference.md names.
# Replace each CHANGE_ME; `ansible-playbook -i inventories/standard playbooks/preflight.yml` says which are left.

# --- name and addresses ---

# Short name of the site, in names of services and certificates. It cannot change later.
site_name: langflow

# production when people depend on the site, test otherwise. In production, preflight refuses settings that only suit
# a laboratory, and drills ask for the site's name before they break anything.
site_environment: production

# The virtual address that users reach, with the prefix length of the balancers' subnet. No machine may have it.
vip_ipv4: 198.18.10.100/24

# The same for IPv6. Leave it empty if the balancers' network has no IPv6.
vip_ipv6: ""

# The name that users type; its DNS record points to the virtual address. Empty: they type the address.
vip_fqdn: langflow.example.org

# Number of the VRRP pair, 1 to 255. Change it if another pair in this subnet has it already.
vip_router_id: 51

# How fast a lost balancer is noticed: conservative (adverts every 1 s), balanced (0.3 s) or fast (0.1 s).
vip_timing: balanced

# --- LangFlow ---

# active_active: every LangFlow node serves. active_standby: one serves, the others are warm.
langflow_ha_mode: active_active

# The release to run, in full.
langflow_version: 1.13.0

# Name of the first user. The password is made with the other secrets: `langflow-ha secrets show superuser`.
langflow_superuser: admin

# Where files live: minio (on the nodes of that group), s3 (an object store that you have) or nfs (a directory that all
# LangFlow nodes share). docs/storage.md compares them and names the further settings of s3 and nfs.
storage_backend: minio

# --- backups ---

# Where backups of database, files, flows and configuration go: directory (on storage of its own, mounted on every
# database node, such as NFS), s3 (a bucket in a store that does not hold LangFlow's files), minio (the cluster's own store), or none.
backup_target: directory

# With directory: where it is mounted, the same on every database node; NFS with the option soft (docs/backup.md).
backup_directory: /srv/langflow-backup

# With s3: URL (https), region and bucket, which has to exist. Its keys go into the vault (`ansible-vault edit`):
# secret_backup_access_key and secret_backup_secret_key.
backup_s3_endpoint: ""  # such as https://s3.example.org
backup_s3_region: us-east-1
backup_s3_bucket: ""

# --- alerts, with hosts in the group monitoring ---

# Who gets them by mail, from whom, and by which server. Empty: they are on the status page only.
alert_mail_to: []  # such as [oncall@example.org]
alert_mail_from: ""  # such as langflow@example.org
alert_smtp_server: ""  # such as mail.example.org:587

# The same by webhook (JSON), and a service outside that calls you when the alerting itself is dead.
alert_webhook_urls: []  # such as [https://alerts.example.org/langflow]
alert_deadman_url: ""  # such as https://hc.example.org/ping/…

# Where you publish the kit's docs/runbooks, with the slash at its end: messages and the status page then link what to do.
alert_runbook_url: docs/runbooks/  # such as https://git.example.org/langflow-ha/docs/runbooks/

# --- logs in one place, on the hosts of the group monitoring ---

# Needs the store, built once here: langflow-ha bundle build --only logs
central_logs: false

# --- traces of requests, there too or in a system of your own ---

# Needs the collector, built once here: langflow-ha bundle build --only traces
traces_enabled: false

# --- who may connect ---

# Networks of the users (ports 80 and 443).
client_networks:
  - 0.0.0.0/0
  - ::/0

# Networks of the administrators (SSH). The machine that runs the playbooks has to be in one of them.
operator_networks:
  - 198.18.0.0/16

# --- certificate that browsers see ---

# Certificate (with its chain below it) and key, as PEM files on this machine, outside this inventory. Empty: one from the site's own CA.
edge_certificate_file: ""  # such as /home/operator/mysite-tls/langflow.crt
edge_private_key_file: ""  # such as /home/operator/mysite-tls/langflow.key

# Further authorities (PEM files on this machine) that the nodes shall trust, such as your company's.
extra_ca_certificates: []

# --- how the nodes reach the world ---

# Debian mirrors: both, or the nodes would get no security updates. Empty: they keep the package sources they have, also after a mirror.
apt_mirror: ""  # such as http://mirror.example.org/debian
apt_security_mirror: ""  # such as http://mirror.example.org/debian-security

# Whether packages come from the archive that this kit was opened from, on a site without a way out: docs/airgap.md.
packages_from_archive: false

# Proxy for package downloads, and what is reached without it. Empty: none.
http_proxy_url: ""  # such as http://proxy.example.org:3128
no_proxy_hosts: []

# Time servers. Empty: those of the distribution.
ntp_servers: []
