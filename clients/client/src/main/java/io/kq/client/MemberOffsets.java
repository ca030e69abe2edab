package io.kq.client;

import io.kq.client.group.GroupOffset;
import io.kq.client.group.GroupSession;
import io.kq.client.group.MemberAssignment;
import io.kq.client.metadata.ClusterSnapshot;
import io.kq.client.rpc.group.GroupCalls;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The offsets of the partitions that a group member reads. On the polling thread. */
final class MemberOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(GroupConsumerClient.class);

    private final String groupId;
    private final ConsumerClient reader;
    private final GroupSession session;

    /** The first position of each partition that is read. */
    private final Map<TopicPartition, Long> started = new HashMap<>();

    /** Committed or being committed. Any thread removes an offset whose commit fails. */
    private final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();

    MemberOffsets(String groupId, ConsumerClient reader, GroupSession session) {
        this.groupId = groupId;
        this.reader = reader;
        this.session = session;
    }

    /** The consumer has started a partition of {@code assignment}. */
    void onStarted(TopicPartition partition, MemberAssignment assignment) {
        started.put(partition, reader.position(partition));
        assignment
                .partitions()
                .getOrDefault(partition, Optional.empty())
                .ifPresent(at -> committed.put(partition, at.offset()));
    }

    void onStopped(Set<TopicPartition> partitions) {
        started.keySet().removeAll(partitions);
        committed.keySet().removeAll(partitions);
    }

    /** All positions, with their leader epochs. */
    Map<TopicPartition, GroupOffset> positions() {
        Map<TopicPartition, GroupOffset> positions = new HashMap<>();
        for (TopicPartition partition : started.keySet()) {
            positions.put(
                    partition, withEpoch(partition, GroupOffset.of(reader.position(partition))));
        }
        return positions;
    }

    private GroupOffset withEpoch(TopicPartition partition, GroupOffset offset) {
        return offset.orIn(reader.leaderEpoch(partition, offset.offset()));
    }

    /** Commits the positions that differ from the last commit. Logs a failure, and never fails. */
    CompletableFuture<Void> commitChanged(Set<TopicPartition> partitions, MemberAssignment by) {
        Map<TopicPartition, GroupOffset> changed = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long position = reader.position(partition);
            Long known = committed.get(partition);
            if (known == null || known != position) {
                changed.put(partition, GroupOffset.of(position));
            }
        }
        return commit(changed, by)
                .handle((done, failure) -> {
                    if (failure != null) {
                        LOG.warn(
                                "Offset commit failed group={} offsets={} cause={}",
                                groupId,
                                changed,
                                failure.getMessage());
                    }
                    return null;
                });
    }

    CompletableFuture<Void> commit(Map<TopicPartition, GroupOffset> wanted, MemberAssignment by) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Map<TopicPartition, GroupOffset> offsets = new HashMap<>(wanted);
        for (TopicPartition partition : started.keySet()) {
            offsets.computeIfPresent(
                    partition,
                    (same, offset) -> {
                        committed.put(partition, offset.offset());
                        return withEpoch(partition, offset);
                    });
        }
        CompletableFuture<Void> done = reader.cluster().loop().awaited(session.commit(offsets, by));
        var unused =
                done.whenComplete((safe, failure) -> {
                    if (failure != null) {
                        offsets.forEach(
                                (partition, at) -> committed.remove(partition, at.offset()));
                    }
                });
        return done;
    }

    /** See {@link KqGroupConsumer#committed(Set)}. */
    Map<TopicPartition, GroupOffset> fetchCommitted(Set<TopicPartition> partitions) {
        try {
            return fetchStable(partitions);
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.GROUP_NOT_FOUND) {
                return Map.of();
            }
            throw e;
        }
    }

    private Map<TopicPartition, GroupOffset> fetchStable(Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return Map.of(); // an empty request asks for all of the group's
        }
        ClusterAccess cluster = reader.cluster();
        return cluster.await(new GroupCalls(cluster.unary()).stableOffsets(groupId, partitions));
    }

    /** See {@link KqGroupConsumer#seekToCommitted}. */
    void seekToCommitted() {
        ClusterAccess cluster = reader.cluster();
        // A deleted topic would fail the request, and the next poll drops its partitions.
        ClusterSnapshot known = cluster.view().snapshot();
        Set<TopicPartition> partitions = new HashSet<>(started.keySet());
        partitions.removeIf(partition -> known.topic(partition.topic()) == null);
        Map<TopicPartition, Long> offsets = new HashMap<>(started);
        fetchStable(partitions).forEach((partition, at) -> offsets.put(partition, at.offset()));
        offsets.keySet().retainAll(partitions);
        offsets.forEach(
                (partition, offset) -> reader.seek(partition, KqConsumer.Position.offset(offset)));
    }
}
