---
# meta/argument_specs.yml describes these variables and the required ones.
oauth2_proxy_scopes: [openid, email, profile]
oauth2_proxy_session_hours: 12
oauth2_proxy_refresh_seconds: 60
oauth2_proxy_check_nonce: false
oauth2_proxy_port: 4180
oauth2_proxy_outbound_proxy_url: ""
oauth2_proxy_no_proxy_hosts: []
oauth2_proxy_no_log: true
