"""Entry point of langflow-ha-site-files."""

from langflow_ha.node.site_files.cli import main

raise SystemExit(main())
