"""delay.py MILLISECONDS PORTS: adds this round-trip time to some loopback TCP ports, until standard input ends.

MILLISECONDS is a number, or a range such as 100:200 from which each packet draws. Packets keep their order.
PORTS is a list of at most 15, such as 9000,9010:9015, where a range counts as two.
Prints "ready" when the delay applies, and the number of delayed packets at the end.
Only for the network namespaces that fault-run.sh and benchmarks/compare.sh create.

Not every kernel has netem, and a relay would copy every byte and hide TCP's windows. Here the packets wait in a
netfilter queue, and this process only tells the kernel when each may go on.
"""

import collections
import contextlib
import os
import random
import select
import socket
import struct
import subprocess
import sys
import time

# From linux/netlink.h and linux/netfilter/nfnetlink_queue.h.
NETLINK_NETFILTER = 12
REQUEST, ACK = 1, 4
MSG_PACKET, MSG_CONFIG, MSG_VERDICT_BATCH = 0x300, 0x302, 0x303
CFG_CMD, CFG_PARAMS, CFG_QUEUE_MAXLEN, CFG_MASK, CFG_FLAGS = 1, 2, 3, 4, 5
PACKET_HDR, VERDICT_HDR = 1, 2
CMD_BIND = 1
COPY_META = 1
FLAG_GSO = 4
ACCEPT = 1

PACKETS_MAX = 100_000
MESSAGE_BYTES_MAX = 4096


def attribute(kind: int, value: bytes) -> bytes:
    return struct.pack("=HH", 4 + len(value), kind) + value + bytes(-len(value) % 4)


def message(kind: int, flags: int, attributes: bytes) -> bytes:
    """The zeros after the netlink header select queue 0."""
    return struct.pack("=IHH12x", 20 + len(attributes), kind, flags) + attributes


def open_queue() -> socket.socket:
    queue = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, NETLINK_NETFILTER)
    queue.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 << 20)
    settings = (
        attribute(CFG_CMD, struct.pack("!B3x", CMD_BIND))
        + attribute(CFG_PARAMS, struct.pack("!IB", 0, COPY_META))
        + attribute(CFG_QUEUE_MAXLEN, struct.pack("!I", PACKETS_MAX))
        # Otherwise the kernel segments large packets before it queues them.
        + attribute(CFG_MASK, struct.pack("!I", FLAG_GSO))
        + attribute(CFG_FLAGS, struct.pack("!I", FLAG_GSO))
    )
    queue.send(message(MSG_CONFIG, REQUEST | ACK, settings))
    (error,) = struct.unpack_from("=16xi", queue.recv(MESSAGE_BYTES_MAX))
    if error:
        sys.exit(f"error: cannot open a netfilter queue: {os.strerror(-error)}")
    return queue


def next_packet_id(queue: socket.socket) -> bytes:
    data = queue.recv(MESSAGE_BYTES_MAX)
    if struct.unpack_from("=4xH16xH", data) != (MSG_PACKET, PACKET_HDR):
        sys.exit(f"error: the netfilter queue sent an unexpected message: {data.hex()}")
    return data[24:28]


def release_up_to(queue: socket.socket, packet_id: bytes) -> None:
    queue.send(message(MSG_VERDICT_BATCH, REQUEST, attribute(VERDICT_HDR, struct.pack("!I", ACCEPT) + packet_id)))


def change_rule(action: str, ports: str) -> None:
    # On input a packet no longer counts against its sender's small queue, as on a wire.
    match = ["-i", "lo", "-p", "tcp", "-m", "multiport", "--ports", ports]
    subprocess.run(["iptables", action, "INPUT", *match, "-j", "NFQUEUE"], check=True)


def delay(queue: socket.socket, seconds_min: float, seconds_max: float, ports: str) -> int:
    """A failure leaves the rule, which then drops the packets: no round can succeed without its delay."""
    waiting: collections.deque[tuple[float, bytes]] = collections.deque()
    count = 0
    inputs = [queue.fileno(), sys.stdin.fileno()]
    change_rule("--append", ports)
    print("ready", flush=True)
    while sys.stdin.fileno() in inputs or waiting or select.select(inputs, [], [], 0)[0]:
        timeout = max(0.0, waiting[0][0] - time.monotonic()) if waiting else None
        readable = select.select(inputs, [], [], timeout)[0]
        now = time.monotonic()
        if queue.fileno() in readable:
            waiting.append((now + random.uniform(seconds_min, seconds_max), next_packet_id(queue)))
            count += 1
        due = b""
        while waiting and waiting[0][0] <= now:
            due = waiting.popleft()[1]
        if due:
            release_up_to(queue, due)
        if sys.stdin.fileno() in readable:
            inputs.remove(sys.stdin.fileno())
            change_rule("--delete", ports)
    return count


def main() -> None:
    if os.environ.get("KQ_PRIVATE_NETWORK") != os.readlink("/proc/self/ns/net"):
        sys.exit("error: a delay needs the network namespace that fault-run.sh or compare.sh creates when it runs as root")
    # Busy brokers would otherwise add their time slices to the delay.
    with contextlib.suppress(PermissionError):
        os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    one_way_seconds = [float(millis) / 2000 for millis in sys.argv[1].split(":")]
    print(delay(open_queue(), min(one_way_seconds), max(one_way_seconds), sys.argv[2]))


if __name__ == "__main__":
    main()
