---
__etcd_peer_url: "https://{{ etcd_address | url_host }}:{{ etcd_peer_port }}"
__etcd_client_url: "https://{{ etcd_address | url_host }}:{{ etcd_client_port }}"
__etcd_all_peers: >-
  {% for member in etcd_members -%}
  {{ member.name }}=https://{{ member.address | url_host }}:{{ etcd_peer_port }}{{ '' if loop.last else ',' }}{% endfor %}
__etcd_all_clients: >-
  {% for member in etcd_members -%}
  https://{{ member.address | url_host }}:{{ etcd_client_port }}{{ '' if loop.last else ',' }}{% endfor %}

__etcd_client_environment:
  ETCDCTL_API: "3"
  ETCDCTL_CACERT: "{{ etcd_tls_ca_file }}"
  ETCDCTL_CERT: "{{ etcd_tls_certificate_file }}"
  ETCDCTL_KEY: "{{ etcd_tls_key_file }}"
__etcd_own_environment: "{{ __etcd_client_environment | combine({'ETCDCTL_ENDPOINTS': __etcd_client_url}) }}"
__etcd_all_members_environment: "{{ __etcd_client_environment | combine({'ETCDCTL_ENDPOINTS': __etcd_all_clients}) }}"
__etcd_other_members_environment: >-
  {{ __etcd_client_environment
     | combine({'ETCDCTL_ENDPOINTS': __etcd_all_clients | split(',') | reject('eq', __etcd_client_url) | join(',')}) }}
