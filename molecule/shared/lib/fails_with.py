"""Succeed when a command fails, and for the reason that is meant: fails_with.py WORDS COMMAND…."""

from __future__ import annotations

import subprocess
import sys


def main(words: str, *command: str) -> None:
    """Run it and show what it said; exit with 1 after any other ending."""
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    print(done.stdout)
    # Ansible folds long messages.
    if done.returncode == 0 or words not in " ".join(done.stdout.split()):
        sys.exit(f"It should have failed with '{words}'; its exit code was {done.returncode}")


if __name__ == "__main__":
    main(*sys.argv[1:])
