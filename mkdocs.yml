---
# The handbook: `make docs` builds it into .cache/handbook; `make lint` builds it too, and refuses dead links and anchors.
site_name: LangFlow in high availability
docs_dir: docs
site_dir: .cache/handbook
use_directory_urls: false # can be read from a directory, without a server
theme:
  name: material
  font: false # nothing is fetched from elsewhere
  features: [navigation.sections, navigation.top, search.highlight, content.code.copy]
plugins: [search]
hooks: [scripts/langflow_ha/dev/docs/hooks.py]
markdown_extensions:
  - admonition
  - attr_list
  - pymdownx.superfences
  - tables
  - toc:
      permalink: true
strict: true
validation:
  nav:
    omitted_files: warn
    not_found: warn
    absolute_links: warn
  links:
    not_found: warn
    anchors: warn
    absolute_links: warn
    unrecognized_links: warn
# Reached from the pages that they belong to.
not_in_nav: |
  /runbooks/
  /roles/
nav:
  - Start: index.md
  - First day: first-day.md
  - Concepts:
      - Architecture: architecture.md
      - Runs: runs.md
      - Careless flows: containment.md
      - Planned VIP moves: vip-moves.md
      - Changes to upstream programs: patches.md
      - Fast database failover: fast-failover.md
      - Admission control and request limits: traffic.md
      - Models and starter flows: models.md
      - Company networks and web sites: company.md
      - File storage: storage.md
      - Ports: ports.md
      - Sizing: sizing.md
      - Limits: limits.md
      - Debian testing and Ubuntu: previews.md
  - Guides:
      - Everyday tickets: tickets.md
      - Accounts and the first login: users.md
      - Sharing projects and flows: sharing.md
      - Teams and the company's directory: teams.md
      - Operations: operations.md
      - Adding, replacing and removing nodes: nodes.md
      - Adding a spare node on overload: overload.md
      - Monitoring: monitoring.md
      - Logs: logs.md
      - Traces: traces.md
      - Automatic repairs: repairs.md
      - Backup and restore: backup.md
      - Upgrading LangFlow: upgrade.md
      - The flow report: flow-report.md
      - Documents: documents.md
      - Databases in flows: data.md
      - Python packages and model providers: packages.md
      - Updating Debian packages: updates.md
      - Migrate a single-node LangFlow: adopt.md
      - Secrets and certificates: secrets.md
      - Flows as code: flows.md
      - Installing the kit: install.md
      - In your own Ansible project: collection.md
      - Your company's inventory: inventory.md
      - On your PostgreSQL: external-database.md
      - Behind your load balancer: external-balancer.md
      - Air-gapped sites: airgap.md
      - Two sites: sites.md
      - Pools: pools.md
      - Gateway: gateway.md
      - Sandbox: sandbox.md
      - Tenants: tenants.md
      - Drills: drills.md
  - Playbooks:
      - Overview: playbooks/index.md
      - preflight.yml: playbooks/preflight.md
      - site.yml: playbooks/site.md
      - settings.yml: playbooks/settings.md
      - bundle.yml: playbooks/bundle.md
      - packages.yml: playbooks/packages.md
      - verify.yml: playbooks/verify.md
      - maintenance.yml: playbooks/maintenance.md
      - switchover.yml: playbooks/switchover.md
      - replace_node.yml: playbooks/replace_node.md
      - remove_node.yml: playbooks/remove_node.md
      - remove_tenant.yml: playbooks/remove_tenant.md
      - upgrade_prepare.yml: playbooks/upgrade_prepare.md
      - canary.yml: playbooks/canary.md
      - upgrade.yml: playbooks/upgrade.md
      - upgrade_undo.yml: playbooks/upgrade_undo.md
      - update_packages.yml: playbooks/update_packages.md
      - rotate_secrets.yml: playbooks/rotate_secrets.md
      - rotate_langflow_key.yml: playbooks/rotate_langflow_key.md
      - renew_certificates.yml: playbooks/renew_certificates.md
      - flows.yml: playbooks/flows.md
      - flows_schedule.yml: playbooks/flows_schedule.md
      - restore.yml: playbooks/restore.md
      - restore_tenant.yml: playbooks/restore_tenant.md
      - staging_copy.yml: playbooks/staging_copy.md
      - verify_backup.yml: playbooks/verify_backup.md
      - adopt.yml: playbooks/adopt.md
      - adopt_undo.yml: playbooks/adopt_undo.md
      - drill.yml: playbooks/drill.md
      - certificate_schedule.yml: playbooks/certificate_schedule.md
      - drill_schedule.yml: playbooks/drill_schedule.md
      - overload.yml: playbooks/overload.md
      - site_switchover.yml: playbooks/site_switchover.md
      - site_failover.yml: playbooks/site_failover.md
      - site_rejoin.yml: playbooks/site_rejoin.md
      - witness.yml: playbooks/witness.md
      - dns.yml: playbooks/dns.md
  - Reference:
      - Benchmarks: benchmarks.md
      - Variables: reference.md
      - Metrics: metrics.md
      - Upgrading the kit: upgrade-notes.md
      - Changelog: changelog.md
