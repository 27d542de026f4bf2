"""Exit with 0 if a machine answers at the address in the first argument; otherwise print the reason."""

from __future__ import annotations

import socket
import sys


def main(address: str) -> int:
    """Connect to the HTTPS port. A refusal is an answer too: HAProxy is not installed yet."""
    try:
        socket.create_connection((address, 443), timeout=10).close()
    except ConnectionRefusedError:
        pass
    except OSError as error:
        print(error.strerror or error)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
