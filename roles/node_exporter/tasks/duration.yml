---
# Not reported as a change, because the duration differs on every run.
- name: Write the deployment duration metric
  ansible.builtin.copy:
    content: |
      # HELP langflow_ha_site_run_seconds Duration of the last complete run of site.yml.
      # TYPE langflow_ha_site_run_seconds gauge
      langflow_ha_site_run_seconds {{ (now().timestamp() - node_exporter_run_began) | int }}
    dest: "{{ node_exporter_textfile_directory }}/langflow_ha_site.prom"
    mode: "0644"
  changed_when: false
  when: not ansible_check_mode
