"""Succeed if this balancer is the active one, or reaches the site. Print "active" or "standby".

    langflow-ha-node verify-route ACTIVE_FILE URL CA_FILE

One attempt checks both, because the election may still be under way.
"""

import ssl
import sys
from pathlib import Path
from urllib.request import urlopen


def main(active_file: str, url: str, ca_file: str) -> None:
    """Exit with the reason if a standby gets no answer from any of the site's addresses."""
    if Path(active_file).exists():
        print("active")
        return
    trust = ssl.create_default_context(cafile=ca_file)
    try:
        urlopen(f"{url}/health_check", timeout=10, context=trust).close()  # noqa: S310 - the site's URL
    except OSError as error:
        sys.exit(f"{url} does not answer through the external load balancer: {error}")
    print("standby")


if __name__ == "__main__":
    main(*sys.argv[1:])
