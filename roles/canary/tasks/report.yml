---
# Parameters: canary_version, canary_former_version.
- name: Show the commands to promote or abort the canary
  ansible.builtin.debug:
    msg:
      - >-
        {{ canary_node }} is a canary: LangFlow {{ canary_version }} with {{ canary_share }} % of the requests. The other nodes run
        {{ canary_former_version }}. Verdict: {{ __canary_verdict }}.
      - "promote: ansible-playbook -i {{ canary_inventory }} playbooks/upgrade.yml"
      - >-
        abort: ansible-playbook -i {{ canary_inventory }} playbooks/upgrade_undo.yml -e langflow_version={{ canary_former_version }}
        (and set langflow_version back in the inventory)
      - "compare again: langflow-ha canary --inventory {{ canary_inventory }} --minutes 60"

- name: Fail if the automatic canary decision was inconclusive
  ansible.builtin.assert:
    that: not canary_decide | bool or __canary_verdict == 'promote'
    fail_msg: >-
      canary_decide is set and the verdict is {{ __canary_verdict }}: {{ canary_node }} stays a canary. Promote or abort it with the commands
      above, or run this playbook again to compare for another {{ canary_minutes }} minutes.
    quiet: true
