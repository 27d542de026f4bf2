---
argument_specs:
  main:
    short_description: Build a signed archive for deploying an air-gapped site
    options:
      bundle_key:
        description: SSH key file on the controller that signs the archive. Give the public key if an agent or a hardware token holds the private key.
        type: str
        default: ""
      bundle_command:
        description: The command `langflow-ha` on the controller.
        type: str
        required: true
      bundle_systems:
        description: Operating systems of the nodes (debian13, debian12).
        type: list
        elements: str
        default: [debian13]
      bundle_controller_systems:
        description: Operating systems of the machine on the site that will run the playbooks.
        type: list
        elements: str
        default: [debian13]
      bundle_components:
        description: Components to include packages and binaries for. Empty means all except the log store, the trace collector, DNS, the sandbox and PgBouncer.
        type: list
        elements: str
        default: []
      bundle_langflow_versions:
        description: LangFlow releases to include. Empty means the kit's default.
        type: list
        elements: str
        default: []
      bundle_inventory:
        description: Inventory of a site that has extra Python packages. Empty means stock LangFlow.
        type: str
        default: ""
      bundle_packages:
        description: Additional Debian packages, such as `linux-image-amd64` for kernel updates.
        type: list
        elements: str
        default: []
      bundle_debs:
        description: Files on the controller with packages that Debian does not have, such as Grafana's.
        type: list
        elements: str
        default: []
      bundle_output:
        description: Path of the archive. Empty means a generated name in `.artefacts/archives`.
        type: str
        default: ""
      bundle_again:
        description: Whether to rebuild an existing archive with the current packages.
        type: bool
        default: false
