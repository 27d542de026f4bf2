"""Runs on a lab node, and records the IP packets that it receives: `node_capture.py FILE SECONDS`.

It ends early once FILE.stop exists. Each packet is a line of hex digits.
"""

import contextlib
import socket
import sys
import time
from pathlib import Path

IPV4, SO_RCVBUFFORCE = 0x0800, 33


def main(file: str, seconds: str) -> None:
    end, stop = time.monotonic() + float(seconds), Path(f"{file}.stop")
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(IPV4)) as wire:
        with contextlib.suppress(PermissionError):
            wire.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 2**25)
        wire.settimeout(0.2)
        with Path(file).open("w") as packets:
            while time.monotonic() < end and not stop.exists():
                with contextlib.suppress(TimeoutError):
                    packet, (interface, *_) = wire.recvfrom(2**17)
                    if interface != "lo":
                        print(packet.hex(), file=packets)


if __name__ == "__main__":
    main(*sys.argv[1:])
