"""What all rigs of a test session share. CONTRIBUTING.md describes the variables."""

import os
from contextlib import contextmanager

from langflow_ha.controller.bundle.langflow import VERSION

RELEASE = os.environ.get("RIG_RELEASE") or VERSION
KIT = os.environ.get("RIG_KIT", "")
CHOICE = RELEASE, KIT, os.environ.get("RIG_WITHOUT", "").split()


@contextmanager
def showing_log(node):
    start = node.log.stat().st_size
    yield
    lines = node.log.read_bytes()[start:].decode(errors="replace").splitlines()
    text = "\n".join(line[:600] for line in lines if '"level": "info"' not in line)
    print(text[-8000:])
