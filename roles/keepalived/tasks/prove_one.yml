---
- name: Test the VIP on {{ __keepalived_holder }}
  block:
    # The address expires by itself if the run is interrupted.
    - name: Add the VIP to {{ __keepalived_holder }}
      ansible.builtin.shell:
        cmd: |
          set -eo pipefail
          interface={{ keepalived_interface | quote }}
          [ -n "$interface" ] || interface=$(ip -oneline address show to {{ keepalived_address | quote }}/32 | awk '{ print $2; exit }')
          ip address add {{ __keepalived_vip_address | quote }}/32 dev "$interface" valid_lft 120 preferred_lft 120
        executable: /bin/bash
      changed_when: true
      when: inventory_hostname == __keepalived_holder

    - name: Connect to the VIP on {{ __keepalived_holder }}
      ansible.builtin.command:
        argv: [/usr/local/bin/langflow-ha-node, vip-answers, "{{ __keepalived_vip_address }}"]
      register: __keepalived_answer
      changed_when: false
      failed_when: false
      when: inventory_hostname != __keepalived_holder

  always:
    # A remaining neighbour entry would make the next preflight report that another machine has the VIP.
    - name: Remove the VIP and its neighbour entries after the test of {{ __keepalived_holder }}
      ansible.builtin.command:
        argv: [ip, "{{ 'address' if inventory_hostname == __keepalived_holder else 'neighbour' }}", flush, to, "{{ __keepalived_vip_address }}/32"]
      changed_when: true

- name: Require that the network delivers the VIP to {{ __keepalived_holder }}
  ansible.builtin.fail:
    msg: >-
      vip_ipv4 = {{ keepalived_vip_ipv4 }}: {{ inventory_hostname }} got no answer while {{ __keepalived_holder }} had this address
      ({{ __keepalived_answer.stdout | trim }}). The network probably lets each machine use only its own address. Allow the VIP on every
      balancer's port: port security or allowed address pairs in OpenStack, the IP filter in Proxmox, SpoofGuard in NSX. Public clouds move
      an address only through their API, which the kit does not use. See docs/inventory.md, or
      docs/external-balancer.md for a site without a VIP.
  when: inventory_hostname != __keepalived_holder and __keepalived_answer.rc != 0
