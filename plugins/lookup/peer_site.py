"""Describe the other site of a pair, from its inventory."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.controller.site import peer

DOCUMENTATION = """
name: peer_site
short_description: Name, VIPs, members and storage of the other site
description:
  - Loads the other site's inventory with the vault passwords of the running playbook.
options:
  _terms:
    description: This site's inventory directory, and its C(peer_inventory).
    required: true
"""

# A task may read the result many times.
_DESCRIBED: dict[Path, dict[str, Any]] = {}


class LookupModule(LookupBase):  # type: ignore[misc]
    """Provide the lookup plugin under the class name that Ansible requires."""

    def run(self, terms: list[str], variables: Any = None, **kwargs: Any) -> list[dict[str, Any]]:
        """Return the description of the other site as the only item."""
        inventory_dir, given = map(str, terms)
        directory = peer.locate(inventory_dir, given)
        if directory not in _DESCRIBED:
            try:
                _DESCRIBED[directory] = peer.describe(peer.load(directory, self._loader))
            except (peer.PeerError, AnsibleError) as error:
                raise AnsibleError(f"peer_inventory = {given}: {error}") from None
        return [_DESCRIBED[directory]]
