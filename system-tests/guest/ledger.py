#!/usr/bin/env python3
"""Writes numbered records with kcat, notes each acknowledgement in a ledger file, and checks a topic against that file.

    ledger.py FILE start                               note that a new writer follows
    ledger.py FILE write TOPIC PARTITIONS -- KCAT...   write until `stop`
    ledger.py FILE await PARTITIONS EVENT              wait until each partition acknowledges a record sent from now on
    ledger.py FILE stop                                end the writer; fail unless all its records were acknowledged
    ledger.py FILE verify TOPIC -- KCAT...             read the topic, and compare it with the ledger

KCAT is a command that runs kcat with the cluster's address, possibly through ssh or kubectl.
"""

import itertools
import json
import re
import signal
import subprocess
import sys
import threading
import time
import zlib
from collections import Counter, deque
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path

PATIENCE_SECONDS = 900
SECONDS_PER_RECORD = 0.5
RECORD_BYTES = 1100  # kcat reads its input in blocks of 1 KiB
UNKNOWN_OFFSET = -1001  # librdkafka reports this if it learns only from a retry or a later response that a write succeeded
DELIVERED = re.compile(r"Message delivered to partition (\d+) \(offset (-?\d+)\)")


def options(*settings: str) -> list[str]:
    # An emulated node can need minutes for its first Kafka request.
    patient = ("api.version.request.timeout.ms=120000", "socket.connection.setup.timeout.ms=150000")
    return [word for setting in (*patient, *settings) for word in ("-X", setting)]


@dataclass(frozen=True)
class Record:
    number: int
    partition: int
    offset: int


@dataclass
class Ledger:
    """The file's contents. It has one event a line: the time, a kind and numbers."""

    sent: dict[int, float] = field(default_factory=dict)
    acknowledged: list[Record] = field(default_factory=list)
    # These describe the latest writer.
    unacknowledged: set[int] = field(default_factory=set)
    longest_wait: float = 0
    stopping: bool = False
    exit_code: int | None = None

    @staticmethod
    def read(file: Path) -> "Ledger":
        ledger = Ledger()
        text = file.read_text() if file.exists() else ""
        for line in text.split("\n")[:-1]:
            at, kind, *numbers = line.split()
            ledger.apply(float(at), kind, [int(number) for number in numbers])
        return ledger

    def apply(self, at: float, kind: str, numbers: list[int]) -> None:
        if kind == "started":
            self.unacknowledged, self.longest_wait, self.stopping, self.exit_code = set(), 0, False, None
        elif kind == "sent":
            self.sent[numbers[0]] = at
            self.unacknowledged.add(numbers[0])
        elif kind == "acknowledged":
            self.acknowledged.append(Record(*numbers))
            self.unacknowledged.remove(numbers[0])
            self.longest_wait = max(self.longest_wait, at - self.sent[numbers[0]])
        elif kind == "stopping":
            self.stopping = True
        elif kind == "exited":
            self.exit_code = numbers[0]


def note(file: Path, kind: str, *numbers: int) -> None:
    with file.open("a") as out:
        out.write(" ".join([f"{time.time():.3f}", kind, *map(str, numbers)]) + "\n")


def key_for(partition: int, partitions: int) -> str:
    """Returns a key that librdkafka's `consistent` partitioner maps to the partition."""
    return next(key for key in map(str, itertools.count()) if zlib.crc32(key.encode()) % partitions == partition)


def note_deliveries(file: Path, reports: Iterable[bytes], in_flight: list[deque[int]]) -> None:
    """A report names no record, but an idempotent producer reports a partition's records in order, until one fails."""
    failed = False
    for report in map(bytes.decode, reports):
        delivered = DELIVERED.search(report)
        failed = failed or "Delivery failed" in report
        if delivered and not failed:
            partition, offset = map(int, delivered.groups())
            note(file, "acknowledged", in_flight[partition].popleft(), partition, offset)
        else:
            print(time.strftime("%T"), report, end="", flush=True)


def write(file: Path, topic: str, partitions: int, kcat: list[str]) -> None:
    first = len(Ledger.read(file).sent) + 1
    settings = options("enable.idempotence=true", "partitioner=consistent", f"message.timeout.ms={PATIENCE_SECONDS}000")
    command = [*kcat, "-P", "-E", "-vv", "-m", "120", "-t", topic, "-K:", *settings]
    producer = subprocess.Popen(command, stdin=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0)
    assert producer.stdin
    signal.signal(signal.SIGTERM, lambda *_: producer.kill())
    in_flight: list[deque[int]] = [deque() for _ in range(partitions)]
    reader = threading.Thread(target=note_deliveries, args=(file, producer.stderr, in_flight), daemon=True)
    reader.start()
    for number in itertools.count(first):
        if Ledger.read(file).stopping:
            break
        partition = number % partitions
        note(file, "sent", number)
        in_flight[partition].append(number)
        try:
            producer.stdin.write(f"{key_for(partition, partitions)}:{number:<{RECORD_BYTES}}\n".encode())
        except BrokenPipeError:
            break
        time.sleep(SECONDS_PER_RECORD)
    producer.stdin.close()
    exit_code = producer.wait()
    reader.join(10)
    note(file, "exited", exit_code)


def await_acknowledgements(file: Path, partitions: int, event: str) -> None:
    start = time.time()
    while time.time() < start + PATIENCE_SECONDS:
        time.sleep(2)
        ledger = Ledger.read(file)
        later = [record for record in ledger.acknowledged if ledger.sent[record.number] > start]
        if len({record.partition for record in later}) == partitions:
            print(f"Each partition has acknowledged a record sent after {event}; {len(ledger.acknowledged)} so far.")
            return
        if ledger.exit_code is not None:
            sys.exit(f"error: the writer has ended with exit code {ledger.exit_code}")
    sys.exit(f"error: some partition has acknowledged no record sent after {event}")


def stop(file: Path) -> None:
    note(file, "stopping")
    deadline = time.time() + PATIENCE_SECONDS
    while (ledger := Ledger.read(file)).exit_code is None and time.time() < deadline:
        time.sleep(1)
    if ledger.exit_code != 0 or ledger.unacknowledged:
        sys.exit(f"error: {len(ledger.unacknowledged)} records were not acknowledged; kcat's exit code: {ledger.exit_code}")
    print(f"No write failed. The slowest took {ledger.longest_wait:.0f} s.")


def count_faults(ledger: Ledger, read: list[Record]) -> dict[str, int]:
    """Compares the ledger with the records of a topic, which are in the order of each partition's offsets."""
    by_partition = sorted(read, key=lambda record: record.partition)
    present = {*read, *(replace(record, offset=UNKNOWN_OFFSET) for record in read)}
    return {
        "lost": len(set(ledger.acknowledged) - present),
        "duplicated": sum(count - 1 for count in Counter(record.number for record in read).values()),
        "reordered": sum(a.partition == b.partition and a.number > b.number for a, b in itertools.pairwise(by_partition)),
        "never sent": sum(record.number not in ledger.sent for record in read),
    }


def read_whole(command: list[str]) -> bytes:
    """`kubectl exec` can cut off a large output and still exit with 0. kcat itself ends every line."""
    for _ in range(3):
        output = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, timeout=PATIENCE_SECONDS, check=True).stdout
        if not output or output.endswith(b"\n"):
            return output
        print(f"kcat's output was cut off after {len(output)} bytes.")
    sys.exit("error: no read returned kcat's whole output")


def verify(file: Path, topic: str, kcat: list[str]) -> None:
    ledger = Ledger.read(file)
    command = [*kcat, "-C", "-E", "-e", "-q", "-J", "-m", "120", "-o", "beginning", "-t", topic, *options("check.crcs=true")]
    messages = map(json.loads, read_whole(command).splitlines())
    read = [Record(int(message["payload"]), message["partition"], message["offset"]) for message in messages]
    faults = count_faults(ledger, read)
    summary = ", ".join(f"{count} {fault}" for fault, count in faults.items())
    print(f"{len(ledger.acknowledged)} acknowledged, {len(read)} read: {summary}.")
    if not ledger.acknowledged or any(faults.values()):
        sys.exit(f"error: {topic} does not match {file}")


def main() -> None:
    match sys.argv[1:]:
        case [file, "start"]:
            note(Path(file), "started")
        case [file, "write", topic, partitions, "--", *kcat]:
            write(Path(file), topic, int(partitions), kcat)
        case [file, "await", partitions, event]:
            await_acknowledgements(Path(file), int(partitions), event)
        case [file, "stop"]:
            stop(Path(file))
        case [file, "verify", topic, "--", *kcat]:
            verify(Path(file), topic, kcat)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
