"""Query a node's Valkey, which is Redis on Debian 12."""

from collections.abc import Callable

VALKEY = "$(ls -d /var/lib/valkey /var/lib/redis 2>/dev/null | head -1)"
"""Shell expression for the data directory."""


def valkey(on: Callable[..., str], node: str, command: str) -> str:
    script = f"""
        etc=/etc/$(basename {VALKEY})
        address=$(sed -n 's/^bind //p' $etc/langflow-ha-start.conf)
        /usr/local/lib/langflow-ha/valkey-ask $etc/langflow-ha.password -h $address {command}"""
    return on(node, script, check=False)
