---
# Single sign-on (docs/gateway.md).
__sso: "{{ sso_issuer_url | default('') | length > 0 }}"
__sso_web_services: "{{ [sso_jwks_url] if __sso else [] }}"

# LangFlow verifies each ID token itself, so no header of the balancers can name a user.
langflow_sso_environment: "{{ __sso_environment if __sso else {} }}"
__sso_environment:
  LANGFLOW_EXTERNAL_AUTH_ENABLED: "true"
  LANGFLOW_EXTERNAL_AUTH_ISSUER: "{{ sso_issuer_url | default('') }}"
  LANGFLOW_EXTERNAL_AUTH_JWKS_URL: "{{ sso_jwks_url | default('') }}"
  LANGFLOW_EXTERNAL_AUTH_AUDIENCE: "{{ sso_client_id | default('') }}"
  LANGFLOW_EXTERNAL_AUTH_ALGORITHMS: RS256,ES256
  LANGFLOW_EXTERNAL_AUTH_SUBJECT_CLAIM: "{{ sso_subject_claim | default('sub') }}"
  LANGFLOW_HA_GROUPS_CLAIM: "{{ sso_groups_claim | default('groups') }}"
  LANGFLOW_HA_ADMIN_GROUP: "{{ sso_admin_group | default('') }}"

haproxy_sso_issuer: "{{ sso_issuer_url | default('') }}"
haproxy_sso_public_url: "{{ langflow_public_url }}"
haproxy_sso_port: "{{ oauth2_proxy_port | default(4180) }}"
haproxy_sso_login_key: "{{ oauth2_proxy_cookie_key }}"

__oauth2_proxy_version: >-
  {{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/controller/bundle/pins.json') | from_json).oauth2_proxy.version }}
oauth2_proxy_binary: "{{ __artefacts }}/oauth2-proxy-{{ __oauth2_proxy_version }}-linux-amd64"
oauth2_proxy_binary_sha256: "{{ lookup('ansible.builtin.file', oauth2_proxy_binary ~ '.sha256').split()[0] if __sso else '' }}"
oauth2_proxy_public_url: "{{ langflow_public_url }}"
oauth2_proxy_issuer_url: "{{ sso_issuer_url | default('') }}"
oauth2_proxy_client_id: "{{ sso_client_id | default('') }}"
oauth2_proxy_client_secret: "{{ sso_client_secret | default('') }}"
oauth2_proxy_cookie_key: "{{ secret_sso_cookie_key if __sso else '' }}"
# The balancers reach the provider the way that LangFlow does.
oauth2_proxy_outbound_proxy_url: "{{ __langflow_proxy_url }}"
oauth2_proxy_no_proxy_hosts: "{{ __langflow_no_proxy_hosts | as_list }}"
