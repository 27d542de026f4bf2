---
# Upgrades 1.12.7 to 1.12.8, rolls back, and upgrades again through a canary. There is no migration, so all steps are rolling and no request may fail.
- name: Test rolling upgrades
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../../shared/vars/operator.yml]
  vars:
    canary: [canary.yml, --extra-vars=canary_node=n3 canary_share=25 canary_minutes=2 canary_decide=true]
  tasks:
    - name: Run each rolling step
      ansible.builtin.include_tasks: ../tasks/roll_once.yml
      loop:
        - version: 1.12.8
          first: ["{{ commit_flow }}"]
          run: [upgrade_prepare.yml, "--extra-vars=flows_repository={{ flows }}"]
        - {version: 1.12.8, run: [upgrade.yml]}
        - {version: 1.12.7, run: [upgrade_undo.yml]}
        # Requests in flight fail when the canary crashes.
        - version: 1.12.8
          name: "`canary.yml` to a release that crashes, with automatic rollback"
          first: ["{{ run_script + ['--args=' ~ playbook_dir ~ '/../files/crash_once.sh 1.12.8', 'n3'] }}"]
          # A crash loses the runs that are executing.
          options: [--outage, "30", --no-runs]
          fails_with: LangFlow crashed or hung
          run: "{{ canary }}"
        - {version: 1.12.8, run: "{{ canary }}"}
      loop_control:
        label: "{{ item.run | first }} to {{ item.version }}"
