---
argument_specs:
  main:
    short_description: Certificates of a node
    options: &options
      tls_directory:
        description: Where certificates and keys live on the node.
        type: path
        default: /etc/langflow-ha/tls
      tls_group:
        description: Members may read the private key. Daemons get it as a supplementary group of their unit.
        type: str
        default: langflow-ha-tls
      tls_node_name:
        description: Common name of the node's certificate.
        type: str
        required: true
      tls_ca_certificate:
        description: The site's certificate authority, PEM.
        type: str
        required: true
      tls_ca_private_key:
        description: Private key of the CA, PEM. It never leaves the controller.
        type: str
        required: true
        no_log: true
      tls_subject_alt_names:
        description: Subject alternative names of the certificate, as `DNS:name` and `IP:address`.
        type: list
        elements: str
        default: []
      tls_validity_days:
        description: Days that a new certificate is valid.
        type: int
        default: 397
      tls_renew_before_days:
        description: A certificate with fewer days left is renewed by the next run. The default is half of its life.
        type: int
        default: "{{ tls_validity_days | int // 2 }}"
      tls_tenants:
        description: Further host names of the edge, each with name, host, certificate_file and private_key_file.
        type: list
        elements: dict
        default: []
      tls_removed_tenants:
        description: Names of tenants whose certificate and key are deleted from the node.
        type: list
        elements: str
        default: []
      tls_edge_enabled:
        description: Whether this node also needs the certificate that users see.
        type: bool
        default: false
      tls_edge_certificate_file:
        description: Edge certificate chain on the controller. Empty uses the node's certificate.
        type: str
        default: ""
      tls_edge_private_key_file:
        description: Private key on the controller that belongs to `tls_edge_certificate_file`.
        type: str
        default: ""
      tls_edge_password:
        description: Password of the PFX files and encrypted keys of the edge and the tenants.
        type: str
        default: ""
        no_log: true
      tls_renewal_marks:
        description: Groups that a node joins after a certificate renewal, so that later plays reload the affected daemons.
        type: list
        elements: str
        default: []
      tls_address:
        description: Address of the node, for C(tls_shown_at).
        type: str
        default: ""
      tls_shown_at:
        description: Ports that serve a certificate, which C(tasks_from=prove) checks.
        type: list
        elements: dict
        default: []
        options:
          port:
            description: TCP port.
            type: int
            required: true
          starttls:
            description: STARTTLS protocol, as named by C(openssl s_client -starttls).
            type: str
          file:
            description: Certificate file in C(tls_directory). The default is C(node.crt).
            type: str
      tls_shown_within_seconds:
        description: How long a daemon may take to load a new certificate. MinIO checks once a minute.
        type: int
        default: 120
      tls_no_log:
        description: Whether tasks that handle keys hide their output. Switch off only to debug.
        type: bool
        default: true
  prove:
    short_description: Wait until every daemon serves the installed certificate
    options: *options
  exclusive:
    short_description: Record that the other nodes reach this one only with TLS
    options: {}
