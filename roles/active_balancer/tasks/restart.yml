---
- name: Check whether this balancer is active
  ansible.builtin.stat:
    path: "{{ active_balancer_file }}"
    get_checksum: false
  register: __active_balancer_marker

- name: Make another balancer active
  when: __active_balancer_marker.stat.exists
  block:
    - name: Ask the health agent to resign
      ansible.builtin.copy:
        content: ""
        dest: "{{ active_balancer_file }}.resign"
        mode: "0644"

    - name: Wait until another balancer has taken over
      ansible.builtin.wait_for:
        path: "{{ active_balancer_file }}"
        state: absent
        timeout: 30
        msg: "No other balancer took over, so {{ inventory_hostname }} stays active: see langflow-ha status."
      when: not ansible_check_mode

  always:
    - name: Withdraw the resignation
      ansible.builtin.file:
        path: "{{ active_balancer_file }}.resign"
        state: absent
