---
# For a node whose LangFlow was stopped permanently. While the host is alive, only its own daemon closes its runs.
- name: Ensure that no background run stays queued on this node
  block:
    # If the daemon is not running, there is nothing to wait for.
    - name: Wait until langflow-ha-runs has settled this node's runs
      ansible.builtin.uri:
        url: http://127.0.0.1:{{ background_runs_http_port }}/status
        status_code: [200, -1]
      register: __background_runs_status
      until: >-
        __background_runs_status.status == -1
        or [__background_runs_status.json.start, __background_runs_status.json.queued_here, __background_runs_status.json.orphans] == ['', 0, 0]
      retries: 30
      delay: 2
      when: not ansible_check_mode
  rescue:
    - name: Report the background runs that remain queued
      ansible.builtin.debug:
        msg: >-
          Runs of this node stay unfinished until the other nodes' background_runs_fallback_seconds have passed:
          {{ __background_runs_status.json | default(__background_runs_status.msg, true) }}
