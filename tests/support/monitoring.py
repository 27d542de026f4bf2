"""Renders the files of the monitoring roles."""

from __future__ import annotations

from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT

ADDRESS = "198.18.79.11"
# The hash of the password "secret".
HASH = {"stdout": "$2b$10$73cb3858a687a8494ca33uX66JNFn6YJO3Zm2uS9rvNTnYCZbVMnW"}
_LOADER = DataLoader()


def rendered(role: str, template: str, **changes: Any) -> str:
    base = ROOT / "roles" / role
    own = base / "vars/main.yml"
    values = {
        **_LOADER.load_from_file(str(base / "defaults/main.yml"), trusted_as_template=True),
        **(_LOADER.load_from_file(str(own), trusted_as_template=True) if own.exists() else {}),
        "ansible_managed": "managed",
        f"__{role}_host": ADDRESS,
        f"__{role}_hash": HASH,
        f"{role}_site": "blue",
        f"{role}_node_name": "n1",
        f"{role}_password": "secret",
        **changes,
    }
    text = trust_as_template((base / f"templates/{template}.j2").read_text("utf-8"))
    return str(Templar(_LOADER, values).template(text, escape_backslashes=False))
