---
# An overload hook that could not work.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: turned on and nothing else
  set:
    overload_enabled: true
  expect:
    - message: 'overload_enabled = true: no host is in the group monitoring, so no Alertmanager would send alerts'
      fix: put one or two hosts into the group monitoring, or set it to false
    - message: 'group spare = empty: overload_enabled is true, but there is no spare node to add'
      fix: put a prepared machine into it, with its ansible_host, or set overload_enabled to false
    - message: 'overload_url: is not a valid URL for the overload receiver'
      fix: write it like https://controller.example.org:8790/overload
    - message: 'overload_token = 0 characters: could be guessed'
      fix: put a token of 24 or more characters into the vault (openssl rand -hex 24)

- name: a receiver in clear text, a short token, no pause
  add_hosts:
    n4: {ansible_host: 198.18.10.14}
  groups:
    monitoring: [n1]
    spare: [n4]
  set:
    overload_enabled: true
    overload_url: http://controller.example.org:8790/overload
    overload_token: abc
    overload_cooldown_minutes: 0
  expect:
    - message: 'overload_url = http://controller.example.org:8790/overload: is not a valid URL for the overload
        receiver'
      fix: write it like https://controller.example.org:8790/overload
    - message: 'overload_token = 3 characters: could be guessed'
      fix: put a token of 24 or more characters into the vault (openssl rand -hex 24)
    - message: 'overload_cooldown_minutes = 0: without a cooldown, one overload would add all spare nodes in a row'
      fix: set it to the minutes that a new node needs to take effect, such as 60
