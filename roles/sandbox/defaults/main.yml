---
sandbox_mode: disabled
sandbox_allow: []
sandbox_web_services: []
sandbox_local_services: []
sandbox_node_addresses: []
sandbox_denied_addresses: []
sandbox_proxy_port: 3129
sandbox_parent_proxy_url: ""
sandbox_no_parent_hosts: []
sandbox_no_log: true
sandbox_instance: ""
sandbox_listening_ports: []
sandbox_squid_shared: false
