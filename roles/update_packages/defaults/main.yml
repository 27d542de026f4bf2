---
update_packages_yes: ""
# all (apt upgrade, which removes nothing), full (may remove packages) or security.
update_packages_scope: all
# Update only these packages and their dependencies.
update_packages_only: []
# auto (if a new kernel or a package requires it), always or never.
update_packages_reboot: auto
update_packages_reboot_timeout: 900
update_packages_accept: []
update_packages_note: /var/lib/langflow-ha-out
# Services that their own role restarts and waits for. Other services are restarted directly.
update_packages_kit_units: []
# These services break their dependents when restarted, act only at boot, or are jobs that end by themselves.
update_packages_never_restart:
  - ^(systemd-manager|systemd-logind|dbus|getty@|serial-getty@|user@|elogind|emergency|rescue)
  - ^(networking|ifup@|NetworkManager|wpa_supplicant|openvpn|strongswan|tinc|frr|bird)
  - ^(apt-daily|unattended-upgrades|rc-local|docker|containerd|libvirt|langflow-ha-backup|langflow-ha-retention|langflow-ha-store-scrub)
  - (?<!\.service)$
