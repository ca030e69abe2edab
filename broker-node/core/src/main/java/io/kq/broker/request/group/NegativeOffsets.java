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
 * Translates the negative offsets that Kafka's clients commit, for callers that know only real ones
 * (ADR 90). {@link CommittedOffset#EARLIEST} becomes the partition's log start offset, and any
 * other is left out. Any thread; never blocks.
 */
final class NegativeOffsets {

    /** Well below the limit of one lookup. */
    private static final int LOOKUP_PARTITIONS_MAX = 1_000;

    private final GroupPartitions partitions;
    private final LogStarts leaders;
    private final EventLoop timers;

    NegativeOffsets(GroupPartitions partitions, LogStarts leaders, EventLoop timers) {
        this.partitions = partitions;
        this.leaders = leaders;
        this.timers = timers;
    }

    /** The stream, with the offsets of its assignments translated. */
    MemberStream translating(MemberStream stream) {
        return new TranslatingStream(stream, this::logStarts, timers);
    }

    /** For a consumer. Fails with NOT_READY if a leader does not answer. */
    CompletableFuture<List<PartitionOffset>> toResumeFrom(List<PartitionOffset> offsets) {
        return translate(offsets, true);
    }

    /** For a description, which has offset 0 if a leader does not answer. */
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

    /** Without the partitions whose leader does not answer. Never fails. */
    CompletableFuture<Map<TopicIdPartition, Long>> logStarts(Collection<TopicIdPartition> wanted) {
        Map<Integer, List<TopicIdPartition>> byLeader = new HashMap<>();
        for (TopicIdPartition partition : wanted) {
            partitions
                    .leader(partition)
                    .ifPresent(
                            leader ->
                                    byLeader.computeIfAbsent(leader, none -> new ArrayList<>())
                                            .add(partition));
        }
        Map<TopicIdPartition, Long> starts = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        byLeader.forEach(
                (leader, led) -> {
                    for (int from = 0; from < led.size(); from += LOOKUP_PARTITIONS_MAX) {
                        int to = Math.min(led.size(), from + LOOKUP_PARTITIONS_MAX);
                        lookups.add(ask(leader, led.subList(from, to)).thenAccept(starts::putAll));
                    }
                });
        return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> starts);
    }

    private CompletableFuture<Map<TopicIdPartition, Long>> ask(
            int leader, List<TopicIdPartition> led) {
        return leaders.find(leader, partitions.named(led))
                .thenApply(
                        found -> {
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
