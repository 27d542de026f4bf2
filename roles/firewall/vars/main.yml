---
__firewall_command: /usr/local/sbin/langflow-ha-firewall
__firewall_wanted: /etc/langflow-ha/firewall-wanted.nft
__firewall_confirmed: /etc/langflow-ha/firewall.nft
# A reboot empties /run, and so ends a trial.
__firewall_trial: /run/langflow-ha-firewall-trial.nft
# ansible_port may belong to a router, and ssh_config may name a port that the inventory does not.
__firewall_ssh_ports: >-
  {{ ([22, ansible_port | default(22)] + __firewall_session.stdout.split()[3:]) | map('int') | unique | sort }}
