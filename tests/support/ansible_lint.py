"""`ansible-lint` with all its checks, but without two kinds of repeated work.

It starts Ansible anew for the syntax check of each playbook and role, and each rule copies every string of every task.
"""

from __future__ import annotations

import subprocess
from types import SimpleNamespace

from ansible.module_utils._internal._datatag import _AnsibleTaggedStr
from ansiblelint import runner
from ansiblelint.__main__ import _run_cli_entrypoint

from tests.support.playbooks import run_playbook


def run(command, **options):
    """Give each syntax check its own fork of an Ansible that has already started."""
    if command[:2] == ["ansible-playbook", "--syntax-check"]:
        return run_playbook(*command[1:], timeout=3600, **options["env"])
    return subprocess.run(command, **options)


if __name__ == "__main__":
    runner.subprocess = SimpleNamespace(**vars(subprocess) | {"run": run})
    # The fork server takes one request at a time.
    runner.threads = lambda: 1
    # These strings and their tags are immutable.
    _AnsibleTaggedStr.__deepcopy__ = lambda self, _memo: self
    _run_cli_entrypoint()
