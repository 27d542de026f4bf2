---
packages: [haproxy, keepalived, postgresql-17, valkey-server]
update_packages: [update_packages.yml, "--extra-vars={{ {'update_packages_only': packages} | to_json }}"]
# No operation here has planned downtime, so no request may fail.
operations:
  - name: "`renew_certificates.yml`: all"
    run: [renew_certificates.yml, --extra-vars=tls_renew_before_days=400]
  - name: "`maintenance.yml`: `on`"
    run: [maintenance.yml, --extra-vars=maintenance_node=n2 maintenance_state=on]
  - name: "`maintenance.yml`: `off`"
    options: [--allow-degraded]
    run: [maintenance.yml, --extra-vars=maintenance_node=n2 maintenance_state=off]
  - name: "`switchover.yml`: the virtual IP"
    run: [switchover.yml, --extra-vars=switchover_what=vip]
  - name: "`switchover.yml`: the Valkey master"
    run: [switchover.yml, --extra-vars=switchover_what=master]
  - name: "`switchover.yml`: the primary"
    run: [switchover.yml, --extra-vars=switchover_what=primary]
  - name: "`update_packages.yml`: HAProxy, Keepalived, PostgreSQL and Valkey"
    first: ["{{ run_script + ['--args=' ~ scenario_directory ~ '/files/newer_packages.sh ' ~ packages | join(' '), 'cluster'] }}"]
    run: "{{ update_packages }}"
  - name: "`update_packages.yml`: a reboot of every node"
    first: [["{{ ansible_playbook_python }}", "{{ scenario_directory }}/lib/bootable.py", "{{ lab }}"]]
    run: "{{ update_packages + ['--extra-vars=update_packages_reboot=always'] }}"
  - name: "`flows.yml`: a new flow"
    first: ["{{ commit_flow }}"]
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  - name: "`flows.yml`: a changed flow"
    first: ["{{ commit_flow + ['pass'] }}"]
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  # The canary creates the file, so the pushed flow then fails to create it.
  - name: "`flows.yml`: a flow that fails after its canary, and is rolled back"
    first: ["{{ commit_flow + ['open(\"/tmp/daytwo\", \"x\").close()'] }}"]
    fails_with: "put back: "
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  - name: "`flows.yml`: `drift`, which finds none"
    run: [flows.yml, "--extra-vars=flows_verb=drift flows_repository={{ flows }}"]
  - name: "`flows.yml`: a rollback to the previous commit"
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }} flows_commit=deployed/{{ lab }}@{1}"]
  - name: "`site.yml`: new settings of HAProxy, PostgreSQL and LangFlow"
    first: [[cp, "{{ scenario_directory }}/files/settings.yml", "{{ inventory }}/group_vars/all/"]]
    run: [site.yml]
  - name: "`rotate_secrets.yml`: `database valkey store superuser`"
    first: [[langflow-ha, secrets, rotate, database, valkey, store, superuser, "--inventory={{ inventory }}"]]
    run: [rotate_secrets.yml]
