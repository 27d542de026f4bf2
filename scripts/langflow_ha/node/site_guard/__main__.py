"""Entry point: `python3 -m langflow_ha.node.site_guard`."""

from langflow_ha.node.site_guard.cli import main

raise SystemExit(main())
