"""Query a node's Prometheus for metric metadata. Runs on the node as root; standard library only.

Argument: the address that Prometheus listens on. Prints JSON: `told` is each target's metric metadata
(/api/v1/targets/metadata), and `kept` is the job and name of each current series.
"""

from __future__ import annotations

import base64
import json
import ssl
import sys
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

CA = "/etc/langflow-ha/tls/ca.crt"
PASSWORD = Path("/etc/prometheus/password")


def main(address: str) -> None:
    """Query the metadata and the current series, and print both."""
    login = base64.b64encode(f"operator:{PASSWORD.read_text().strip()}".encode()).decode()
    trust = ssl.create_default_context(cafile=CA)
    host = f"[{address}]" if ":" in address else address

    def get(path: str, **parameters: str) -> Any:
        url = f"https://{host}:9090/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        headers = {"Authorization": f"Basic {login}"}
        request = urllib.request.Request(url, headers=headers)
        with urllib.request.urlopen(request, timeout=30, context=trust) as answer:  # noqa: S310
            return json.load(answer)["data"]

    series = get("query", query='group by (job, __name__) ({job!=""})')["result"]
    print(json.dumps({"told": get("targets/metadata"), "kept": [one["metric"] for one in series]}))


if __name__ == "__main__":
    main(sys.argv[1])
