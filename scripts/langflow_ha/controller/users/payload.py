"""What the commands and the playbooks send to a node to change LangFlow's accounts."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from langflow_ha.controller.site.node_program import operator
from langflow_ha.node import archive


def program(users: Sequence[Mapping[str, object]], verb: str) -> str:
    """Return the input for `langflow-admin script -`. It has the passwords, and the code, because drills also use earlier kits' sites."""
    request = {"verb": verb, "users": [dict(user) for user in users], "operator": operator()}
    return archive.as_source("users", json.dumps(request))
