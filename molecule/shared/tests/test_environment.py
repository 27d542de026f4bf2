"""The running LangFlow of each node has none of the site's secrets in its environment."""

from __future__ import annotations

from typing import Any

from langflow_ha.inside.config.site_secrets import NAMES, STORAGE_PREFIX

testinfra_hosts = ["ansible://langflow"]

# Prints only names, so that a failure shows no secret.
VARIABLES = r"""
for pid in $(pgrep -f '[b]in/langflow run'); do
    echo $pid $(cut -z -s -d= -f1 < /proc/$pid/environ | tr '\0' ' ')
done
"""


def test_no_process_of_langflow_shows_a_secret(host: Any) -> None:
    processes = [line.split() for line in host.check_output(VARIABLES).splitlines()]
    # The launcher, the master and a worker.
    assert sum("LANGFLOW_PORT" in names for names in processes) >= 3
    found = {name for names in processes for name in names}
    assert {name for name in found if name in NAMES or name.startswith(STORAGE_PREFIX)} == set()
