---
argument_specs:
  main:
    short_description: One signed archive that a site without a network deploys from
    options:
      bundle_key:
        description: SSH key that signs the archive (file on the controller), or its public half when an agent or a token has the key.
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
        description: Parts of the site that packages and programs are for. Empty for all but the store of logs and the collector of traces.
        type: list
        elements: str
        default: []
      bundle_langflow_versions:
        description: Releases of LangFlow. Empty for the kit's own.
        type: list
        elements: str
        default: []
      bundle_inventory:
        description: Inventory of a site with Python packages of its own. Empty for stock LangFlow.
        type: str
        default: ""
      bundle_packages:
        description: Further Debian packages, such as `linux-image-amd64` for updates of the nodes' kernel.
        type: list
        elements: str
        default: []
      bundle_debs:
        description: Files on the controller with packages that Debian does not have, such as Grafana's.
        type: list
        elements: str
        default: []
      bundle_output:
        description: The archive's path. Empty for a name below `.artefacts/archives`.
        type: str
        default: ""
      bundle_again:
        description: Whether to make an archive again, with today's packages, when it is there.
        type: bool
        default: false
