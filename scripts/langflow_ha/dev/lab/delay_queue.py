"""Hold each packet of a netfilter queue for a fixed time. Arguments: the queue's number, and milliseconds.

The packets stay in the kernel; only their IDs pass through this process.
"""

from __future__ import annotations

import select
import socket
import struct
import sys
import time
from collections import deque

# From linux/netlink.h and linux/netfilter/nfnetlink_queue.h.
NETLINK_NETFILTER, SOL_NETLINK, NO_ENOBUFS, SO_RCVBUFFORCE = 12, 270, 5, 33
REQUEST, ACK = 1, 4
PACKET, CONFIG, VERDICT_BATCH = 0x300, 0x302, 0x303
CFG_CMD, CFG_PARAMS, CFG_MAXLEN, CFG_MASK, CFG_FLAGS = 1, 2, 3, 4, 5
BIND, COPY_META, KEEP_GSO, VERDICT_HEADER, ACCEPT = 1, 1, 4, 2, 1
ID_OFFSET = 24
MAX_PACKETS = 16384


def _message(kind: int, flags: int, queue: int, attributes: dict[int, bytes]) -> bytes:
    body = struct.pack("!xxH", queue)
    for name, value in attributes.items():
        body += struct.pack("=HH", 4 + len(value), name) + value
    return struct.pack("=IHH8x", 16 + len(body), kind, flags) + body


def main(queue: int, milliseconds: int) -> None:
    """Bind the queue, print `ready`, and release its packets in order until the process is killed."""
    kernel = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, NETLINK_NETFILTER)
    kernel.setsockopt(SOL_NETLINK, NO_ENOBUFS, 1)
    kernel.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, MAX_PACKETS * 1024)
    settings = {
        CFG_CMD: struct.pack("!B3x", BIND),
        CFG_PARAMS: struct.pack("!4xB3x", COPY_META),
        CFG_MAXLEN: struct.pack("!I", MAX_PACKETS),
        CFG_MASK: struct.pack("!I", KEEP_GSO),
        CFG_FLAGS: struct.pack("!I", KEEP_GSO),
    }
    kernel.send(_message(CONFIG, REQUEST | ACK, queue, settings))
    if error := struct.unpack_from("=i", kernel.recv(4096), 16)[0]:
        raise OSError(-error, f"cannot bind netfilter queue {queue}")
    print("ready", flush=True)
    waiting: deque[tuple[float, bytes]] = deque()
    while True:
        timeout = max(0.0, waiting[0][0] - time.monotonic()) if waiting else None
        if select.select([kernel], [], [], timeout)[0]:
            data = kernel.recv(4096)
            if struct.unpack_from("=H", data, 4)[0] == PACKET:
                due = time.monotonic() + milliseconds / 1000
                waiting.append((due, data[ID_OFFSET : ID_OFFSET + 4]))
        last = b""
        while waiting and waiting[0][0] <= time.monotonic():
            _, last = waiting.popleft()
        if last:
            verdict = {VERDICT_HEADER: struct.pack("!I", ACCEPT) + last}
            kernel.send(_message(VERDICT_BATCH, REQUEST, queue, verdict))


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
