---
# A pair of sites rotates secrets in three runs: the writing site deploys them, the standby site deploys them and revokes its previous values,
# and the writing site revokes its own and cleans the vault. A lost record only repeats a run.
- name: Read the checksum of the shared vault
  ansible.builtin.stat:
    path: "{{ __own_inventory }}/group_vars/all/vault.yml"
    follow: true
  register: __rotation_vault

- name: Check whether the other site has the new secrets
  ansible.builtin.stat:
    path: "{{ __rotation_records }}/{{ __peer.name }}"
  register: __rotation_peer

- name: Refuse to rotate secrets at the standby site first
  ansible.builtin.fail:
    msg: >-
      {{ __standby_refused }} Database passwords replicate from the writing site, so the rotation starts there.
      Run `{{ __at_peer }}/rotate_secrets.yml` on this controller, then this playbook again.
  when: __at_standby and not __rotation_peer.stat.exists
