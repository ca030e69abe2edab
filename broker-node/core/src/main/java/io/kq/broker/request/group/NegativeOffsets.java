package io.kq.broker.request.group;

import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.EventLoop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Translates the negative offsets that Kafka clients can commit, for callers that accept only real
 * offsets (ADR 90). {@link CommittedOffset#EARLIEST} becomes the partition's log start offset, and
 * any other negative offset is omitted. Any thread may call it, and it never blocks.
 */
final class NegativeOffsets {

    /** The most partitions in one request to a leader, well below what a leader accepts. */
    private static final int LOOKUP_PARTITIONS_MAX = 1_000;

    private final GroupPartitions partitions;
    private final LogStarts leaders;
    private final EventLoop timers;

    NegativeOffsets(GroupPartitions partitions, LogStarts leaders, EventLoop timers) {
        this.partitions = partitions;
        this.leaders = leaders;
        this.timers = timers;
    }

    /** Wraps a member's stream so that the offsets in its assignments are translated. */
    MemberStream translating(MemberStream stream) {
        return new TranslatingStream(stream, this::logStarts, timers);
    }

    /** Translates offsets for a consumer. Fails with NOT_READY if a leader does not respond. */
    CompletableFuture<List<PartitionOffset>> toResumeFrom(List<PartitionOffset> offsets) {
        return translate(offsets, true);
    }

    /** Translates offsets for a description, which shows 0 if a leader does not respond. */
    CompletableFuture<List<PartitionOffset>> toShow(List<PartitionOffset> offsets) {
        return translate(offsets, false);
    }

    private CompletableFuture<List<PartitionOffset>> translate(
            List<PartitionOffset> offsets, boolean exact) {
        List<TopicIdPartition> earliest =
                offsets.stream()
                        .filter(offset -> offset.offset() == CommittedOffset.EARLIEST)
                        .map(NegativeOffsets::partitionOf)
                        .toList();
        return logStarts(earliest).thenApply(starts -> replace(offsets, starts, exact));
    }

    private static List<PartitionOffset> replace(
            List<PartitionOffset> offsets, Map<TopicIdPartition, Long> starts, boolean exact) {
        List<PartitionOffset> translated = new ArrayList<>(offsets.size());
        for (PartitionOffset offset : offsets) {
            if (offset.offset() >= 0) {
                translated.add(offset);
            } else if (offset.offset() == CommittedOffset.EARLIEST) {
                Long start = starts.get(partitionOf(offset));
                if (start == null && exact) {
                    throw unknownStart(offset.partition());
                }
                translated.add(offset.at(start == null ? 0 : start));
            }
        }
        return translated;
    }

    private static TopicIdPartition partitionOf(PartitionOffset committed) {
        return new TopicIdPartition(
                committed.topicId().orElseThrow(), committed.partition().partition());
    }

    static RejectedException unknownStart(NamedPartition partition) {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "The earliest offset of "
                        + partition
                        + " is unknown, because its leader is not available.");
    }

    /** Looks up log start offsets, and omits those whose leader does not respond. Never fails. */
    CompletableFuture<Map<TopicIdPartition, Long>> logStarts(Collection<TopicIdPartition> wanted) {
        Map<Integer, List<TopicIdPartition>> byLeader = new HashMap<>();
        for (TopicIdPartition partition : wanted) {
            partitions
                    .leader(partition)
                    .ifPresent(leader ->
                            byLeader.computeIfAbsent(leader, none -> new ArrayList<>())
                                    .add(partition));
        }
        Map<TopicIdPartition, Long> starts = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        byLeader.forEach((leader, led) -> {
            for (int from = 0; from < led.size(); from += LOOKUP_PARTITIONS_MAX) {
                int to = Math.min(led.size(), from + LOOKUP_PARTITIONS_MAX);
                lookups.add(
                        lookUpAtLeader(leader, led.subList(from, to)).thenAccept(starts::putAll));
            }
        });
        return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> starts);
    }

    private CompletableFuture<Map<TopicIdPartition, Long>> lookUpAtLeader(
            int leader, List<TopicIdPartition> led) {
        return leaders.find(leader, partitions.named(led))
                .thenApply(found -> {
                    Map<TopicIdPartition, Long> starts = new HashMap<>();
                    for (TopicIdPartition partition : led) {
                        partitions
                                .named(partition)
                                .map(found::get)
                                .ifPresent(start -> starts.put(partition, start));
                    }
                    return starts;
                });
    }
}
