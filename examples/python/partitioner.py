"""Kafka's default partitioner, so that a key goes to the same partition from every client."""

SEED = 0x9747B28C
MULTIPLIER = 0x5BD1E995


def scramble(word: int) -> int:
    return (word * MULTIPLIER) & 0xFFFFFFFF


def murmur2(key: bytes) -> int:
    whole = len(key) - len(key) % 4
    digest = SEED ^ len(key)
    for at in range(0, whole, 4):
        word = scramble(int.from_bytes(key[at : at + 4], "little"))
        digest = scramble(digest) ^ scramble(word ^ (word >> 24))
    if whole < len(key):
        digest = scramble(digest ^ int.from_bytes(key[whole:], "little"))
    digest = scramble(digest ^ (digest >> 13))
    return digest ^ (digest >> 15)


def partition_of(key: bytes, partitions: int) -> int:
    return (murmur2(key) & 0x7FFFFFFF) % partitions
