"""Transactions with confluent-kafka, whose librdkafka adds partitions and groups explicitly.

BOOTSTRAP CASE TOPIC runs one case on an empty topic with three partitions, and prints the committed values.
"""

import sys
from collections.abc import Callable

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Producer,
    TopicPartition,
)

PARTITIONS = range(3)
TIMEOUT_SECONDS = 60
brokers, case, topic = sys.argv[1:]


def expect(what: str, actual: object, expected: object) -> None:
    if actual != expected:
        sys.exit(f"{what}: expected {expected}, got {actual}")


def new_producer() -> Producer:
    producer = Producer({"bootstrap.servers": brokers, "transactional.id": topic})
    producer.init_transactions(TIMEOUT_SECONDS)
    return producer


def new_consumer(isolation: str = "read_committed") -> Consumer:
    return Consumer(
        {
            "bootstrap.servers": brokers,
            "group.id": topic,
            "isolation.level": isolation,
            "enable.auto.commit": False,
            "enable.partition.eof": True,
        }
    )


def begin(producer: Producer, tag: str) -> list[str]:
    """Opens a transaction with one record in each partition, and returns their values."""
    producer.begin_transaction()
    values = [f"{tag}-{partition}" for partition in PARTITIONS]
    for partition, value in zip(PARTITIONS, values):
        producer.produce(topic, value=value, partition=partition)
    expect("unsent records", producer.flush(TIMEOUT_SECONDS), 0)
    return values


def expect_records(isolation: str, values: list[str]) -> None:
    consumer = new_consumer(isolation)
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in PARTITIONS])
    read: list[str] = []
    unfinished = set(PARTITIONS)
    while unfinished:
        record = consumer.poll(1)
        if record is None:
            continue
        if record.error() is None:
            read.append(record.value().decode())
        elif record.error().code() == KafkaError._PARTITION_EOF:
            unfinished.discard(record.partition())
        else:
            raise KafkaException(record.error())
    consumer.close()
    expect(isolation, sorted(read), sorted(values))


def commit() -> list[str]:
    producer = new_producer()
    first = begin(producer, "first")
    producer.commit_transaction(TIMEOUT_SECONDS)
    second = begin(producer, "second")
    expect_records("read_committed", first)
    expect_records("read_uncommitted", first + second)
    producer.commit_transaction(TIMEOUT_SECONDS)
    return first + second


def abort() -> list[str]:
    producer = new_producer()
    aborted = begin(producer, "aborted")
    producer.abort_transaction(TIMEOUT_SECONDS)
    committed = begin(producer, "committed")
    producer.commit_transaction(TIMEOUT_SECONDS)
    expect_records("read_uncommitted", aborted + committed)
    return committed


def fencing() -> list[str]:
    old = new_producer()
    begin(old, "old")
    new = new_producer()
    committed = begin(new, "new")
    try:
        old.commit_transaction(TIMEOUT_SECONDS)
    except KafkaException as failure:
        expect("the old producer's error", failure.args[0].code(), KafkaError._FENCED)
    else:
        sys.exit("a fenced producer committed")
    new.commit_transaction(TIMEOUT_SECONDS)
    return committed


def offsets() -> list[str]:
    producer = new_producer()
    consumer = new_consumer()

    def expect_offset(offset: int) -> None:
        found = consumer.committed([TopicPartition(topic, 0)], TIMEOUT_SECONDS)
        expect("the group's offset", found[0].offset, offset)

    def send_offset(offset: int) -> None:
        position = [TopicPartition(topic, 0, offset)]
        producer.send_offsets_to_transaction(position, consumer.consumer_group_metadata(), TIMEOUT_SECONDS)

    committed = begin(producer, "committed")
    send_offset(1)
    producer.commit_transaction(TIMEOUT_SECONDS)
    expect_offset(1)
    begin(producer, "aborted")
    send_offset(2)
    producer.abort_transaction(TIMEOUT_SECONDS)
    expect_offset(1)
    consumer.close()
    return committed


CASES: dict[str, Callable[[], list[str]]] = {"commit": commit, "abort": abort, "fencing": fencing, "offsets": offsets}

committed_values = CASES[case]()
expect_records("read_committed", committed_values)
print(*committed_values, sep="\n")
