"""Succeed if a command fails with the expected message: fails_with.py WORDS COMMAND…."""

from __future__ import annotations

import subprocess
import sys


def main(words: str, *command: str) -> None:
    """Run the command and print its output. Exit with 1 unless it failed as expected."""
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    print(done.stdout)
    # Ansible folds long messages.
    if done.returncode == 0 or words not in " ".join(done.stdout.split()):
        sys.exit(f"It should have failed with '{words}'; its exit code was {done.returncode}")


if __name__ == "__main__":
    main(*sys.argv[1:])
