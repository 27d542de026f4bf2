---
- name: Check that the staging copy has a source
  ansible.builtin.assert:
    that: staging_source | length > 0
    fail_msg: Nothing was changed. Name production's inventory, as in -e staging_source=inventories/mysite.
    quiet: true

- name: Ask Patroni whether this node is the primary
  ansible.builtin.uri:
    url: "{{ staging_patroni_url }}/primary"
    ca_path: "{{ staging_tls_ca_file }}"
    status_code: [200, 503]
    timeout: 5
  register: __staging_patroni
  check_mode: false

- name: Check that the staging site has a primary
  ansible.builtin.assert:
    that: ansible_play_hosts | map('extract', hostvars, ['__staging_patroni', 'status']) | select('eq', 200) | list | length == 1
    fail_msg: Nothing was changed. PostgreSQL has no primary here; see langflow-ha status.
    quiet: true

- name: Plan the staging copy
  ansible.builtin.command:
    argv: "{{ __staging_copy + ['--plan'] }}"
    chdir: "{{ __staging_here }}"
  delegate_to: localhost
  become: false
  register: __staging_planned
  changed_when: false
  check_mode: false
  when: __staging_is_primary

- name: Show the plan of the staging copy
  ansible.builtin.debug:
    msg: >-
      {{ __staging_plan.sender }} restores the newest backup of {{ __staging_plan.site }} beside its running database, and sends it here
      {{- ', with the tenants ' ~ __staging_plan.tenants | join(', ') if __staging_plan.tenants else '' }}.
      Then LangFlow stops here, and its databases are kept as (name)_replaced_(time).
      {{- ' This site lacks the tenants ' ~ __staging_plan.skipped | join(', ') ~ ', which are not copied.' if __staging_plan.skipped else '' }}
  changed_when: ansible_check_mode
  when: __staging_is_primary

- name: Prompt for confirmation of the staging copy
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: staging_confirm
    confirm_question: The copy replaces the data of the site {{ staging_site_name }}.

- name: Load production's backup into staged databases
  ansible.builtin.command:
    argv: "{{ __staging_copy }}"
    chdir: "{{ __staging_here }}"
  delegate_to: localhost
  become: false
  register: __staging_loaded
  changed_when: true
  when: __staging_is_primary and not ansible_check_mode
