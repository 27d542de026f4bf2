---
# The site is deployed whatever the verdict is, so no answer fails the run.
- name: Read the verdict from the status page
  ansible.builtin.uri:
    url: http://{{ status_page_address }}:{{ status_page_port }}/ha/status.json
    use_proxy: false
    timeout: 10
  register: __status_page_answer
  failed_when: false
  run_once: true

- name: Show the site's URL and verdict
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.template', 'summary.txt.j2') | trim }}"
  run_once: true
