---
packages: [haproxy, keepalived, postgresql-17, valkey-server]
update_packages: [update_packages.yml, "--extra-vars={{ {'update_packages_only': packages} | to_json }}"]
# No operation here has planned downtime, so no request may fail. Operations with --allow-degraded start on a cluster that does not match
# its inventory (a departing node may still have a leader role). Operations that may leave the cluster with one node fewer come last.
operations:
  - name: "`site.yml`: other settings of HAProxy, PostgreSQL and LangFlow"
    first: [[cp, "{{ scenario_directory }}/files/settings.yml", "{{ inventory }}/group_vars/all/"]]
    run: [site.yml]
  - name: "`renew_certificates.yml`: all"
    run: [renew_certificates.yml, --extra-vars=tls_renew_before_days=400]
  - name: "`rotate_secrets.yml`: `database valkey store superuser`"
    first: [[langflow-ha, secrets, rotate, database, valkey, store, superuser, "--inventory={{ inventory }}"]]
    run: [rotate_secrets.yml]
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
  - name: "`update_packages.yml`: a boot of every node"
    first: [["{{ ansible_playbook_python }}", "{{ scenario_directory }}/lib/bootable.py", "{{ lab }}"]]
    run: "{{ update_packages + ['--extra-vars=update_packages_reboot=always'] }}"
  - name: "`flows.yml`: a new flow"
    first: ["{{ commit_flow }}"]
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  - name: "`flows.yml`: a changed flow"
    first: ["{{ commit_flow + ['pass'] }}"]
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  # The canary creates the file, so the pushed flow then fails to create it.
  - name: "`flows.yml`: a flow that fails after its canary, and is put back"
    first: ["{{ commit_flow + ['open(\"/tmp/daytwo\", \"x\").close()'] }}"]
    fails_with: "put back: "
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }}"]
  - name: "`flows.yml`: `drift`, which finds none"
    run: [flows.yml, "--extra-vars=flows_verb=drift flows_repository={{ flows }}"]
  - name: "`flows.yml`: back to the commit before"
    run: [flows.yml, "--extra-vars=flows_verb=push flows_repository={{ flows }} flows_commit=deployed/{{ lab }}@{1}"]
  - name: "`site.yml`: one more node"
    first: [[langflow-ha, lab, add, "--name={{ lab }}"]]
    options: [--allow-degraded]
    run: [site.yml]
  - name: "`remove_node.yml`: that node"
    first: ["{{ regroup + ['n4', 'removed'] }}"]
    options: [--allow-degraded]
    run: [remove_node.yml]
    then: [[langflow-ha, lab, remove, n4, "--name={{ lab }}"]]
  - name: "`replace_node.yml`: the first node, lost with its disks"
    first: [[langflow-ha, lab, replace, n1, "--name={{ lab }}"]]
    options: [--allow-degraded]
    run: [replace_node.yml, --extra-vars=replacement_node=n1]
