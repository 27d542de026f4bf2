---
# With `manage_etc_hosts`, cloud-init regenerates the hosts file from its template on every boot.
- name: Look for cloud-init's template of the hosts file
  ansible.builtin.stat:
    path: "{{ __base_hosts_template }}"
  register: __base_cloud_hosts

- name: Write the node names to the hosts file
  # Written in place: a container's hosts file is a mount point, which cannot be replaced.
  ansible.builtin.blockinfile:
    path: "{{ item }}"
    marker: "# {mark} nodes of the cluster"
    block: |
      {% for host in base_hosts %}
      {{ host.address }} {{ host.name | dns_name }}
      {% endfor %}
    unsafe_writes: true
  loop: "{{ [__base_hosts_file] + ([__base_hosts_template] if __base_cloud_hosts.stat.exists else []) }}"
