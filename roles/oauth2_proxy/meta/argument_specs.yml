---
argument_specs:
  main:
    short_description: oauth2-proxy for single sign-on
    options:
      oauth2_proxy_binary:
        description: oauth2-proxy binary on the controller, built by `langflow-ha bundle build --only sso`.
        type: path
        required: true
      oauth2_proxy_binary_sha256:
        description: SHA-256 of the binary.
        type: str
        required: true
      oauth2_proxy_public_url:
        description: URL of the site, without a path.
        type: str
        required: true
      oauth2_proxy_issuer_url:
        description: Issuer of the OpenID Connect provider.
        type: str
        required: true
      oauth2_proxy_client_id:
        description: The site's client ID at the provider.
        type: str
        required: true
      oauth2_proxy_client_secret:
        description: The site's client secret at the provider.
        type: str
        required: true
        no_log: true
      oauth2_proxy_cookie_key:
        description: Key of 32 characters that encrypts the session cookies.
        type: str
        required: true
        no_log: true
      oauth2_proxy_scopes:
        description: Scopes to request. Add `offline_access` if the provider issues no refresh token without it.
        type: list
        elements: str
        default: [openid, email, profile]
      oauth2_proxy_session_hours:
        description: How long an unused session lasts.
        type: int
        default: 12
      oauth2_proxy_refresh_seconds:
        description: Age at which a session is renewed at the provider. It must be less than the lifetime of an ID token.
        type: int
        default: 60
      oauth2_proxy_check_nonce:
        description: >-
          Whether to send and check a nonce, for a provider that requires one or ignores PKCE. One failed renewal can
          then end a session.
        type: bool
        default: false
      oauth2_proxy_port:
        description: Port on 127.0.0.1.
        type: int
        default: 4180
      oauth2_proxy_outbound_proxy_url:
        description: HTTP proxy for requests to the provider. Empty for none.
        type: str
        default: ""
        no_log: true
      oauth2_proxy_no_proxy_hosts:
        description: Hosts and domains that are reached without that proxy.
        type: list
        elements: str
        default: []
      oauth2_proxy_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
