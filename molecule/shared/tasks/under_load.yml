---
# Runs `work` under the drills' clients: its name, a playbook with arguments (`run`), commands without clients that come `first` or `then`,
# options of `drill during`, and the words that it `fails_with` where it should. What clients noticed is added to the table `noticed`.
- name: Make ready
  ansible.builtin.command:
    argv: "{{ preparation }}"
  loop: "{{ work.first | default([]) }}"
  loop_control:
    loop_var: preparation
  changed_when: true

- name: "Run under load: {{ work.name }}"
  ansible.builtin.command:
    argv: >-
      {{ ['langflow-ha', 'drill', 'during', '--lab', lab, '--load', load, '--title', work.name, '--table', noticed]
         + work.options | default([]) + ['--'] + (must_fail if work.fails_with is defined else [])
         + playbook + [project ~ '/playbooks/' ~ work.run[0]] + work.run[1:] }}
  vars:
    must_fail: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/fails_with.py", "{{ work.fails_with }}"]
  register: worked
  changed_when: true
  # 3: it did not begin, for the cluster has not settled, or its first backup is not made yet.
  until: worked.rc != 3
  retries: 20
  delay: 15

- name: Show what clients noticed
  ansible.builtin.debug:
    msg: "{{ worked.stdout_lines[-12:] }}"

- name: Tidy up
  ansible.builtin.command:
    argv: "{{ tidying }}"
  loop: "{{ work.then | default([]) }}"
  loop_control:
    loop_var: tidying
  changed_when: true
