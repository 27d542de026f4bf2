"""Print the firing alerts as JSON, for `langflow-ha status`. Only a node that serves the page can ask for them."""

import asyncio
import json
from dataclasses import asdict

from langflow_ha.node.status_page import config
from langflow_ha.node.status_page.gather import ask_alertmanagers

if __name__ == "__main__":
    print(json.dumps(asdict(asyncio.run(ask_alertmanagers(config.load(config.DEFAULT_PATH))))))
