"""Read certificate and key files on the controller as PEM."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.controller.site.pem import LockedError, as_pem

DOCUMENTATION = """
name: pem
short_description: Certificates and keys as unencrypted PEM
description:
  - Reads PEM, DER, PKCS7 and PFX files, also if ansible-vault has encrypted them.
options:
  _terms:
    description: Paths on the controller.
    required: true
  password:
    description: Password of PFX files and encrypted keys, which may be empty. Without it, keys are left out.
"""


class LookupModule(LookupBase):  # type: ignore[misc]
    """Provide the lookup plugin under the class name that Ansible requires."""

    def run(self, terms: list[str], variables: Any = None, **kwargs: Any) -> list[str]:
        """Return the text of each file."""
        password = str(kwargs["password"]) if "password" in kwargs else None
        texts = []
        for term in terms:
            path = self.find_file_in_search_path(variables, "files", term, ignore_missing=True)
            if not path:
                raise AnsibleError(f"{term}: there is no such file on the controller")
            # The loader's public methods read only text, or write the decrypted key to disk.
            data, _ = self._loader._get_file_contents(path)
            try:
                texts.append(as_pem(bytes(data), password))
            except LockedError as error:
                raise AnsibleError(f"{term} {error}") from None
        return texts
