package io.kq.broker.request.group;

import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Wraps a gRPC member's stream, and replaces the negative committed offsets in its assignments.
 * Kafka clients can commit such offsets, but gRPC clients accept only real ones. {@link
 * CommittedOffset#EARLIEST} becomes the partition's log start offset, and other negative offsets
 * are omitted.
 *
 * <p>An assignment is delayed for one lookup of the log start offsets. If a leader does not
 * respond, its partitions are marked as pending, which tells the member not to consume them yet.
 * The lookup is retried, and the assignment is sent again when it succeeds. Any thread may call it.
 */
final class TranslatingStream implements MemberStream {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final MemberStream stream;
    private final Function<Set<TopicIdPartition>, CompletableFuture<Map<TopicIdPartition, Long>>>
            logStarts;
    private final EventLoop timers;

    /**
     * Numbers the assignments. Only the latest may be sent, so the lookups of older ones are
     * abandoned. Guarded by this.
     */
    private long latestNumber;

    TranslatingStream(
            MemberStream stream,
            Function<Set<TopicIdPartition>, CompletableFuture<Map<TopicIdPartition, Long>>>
                    logStarts,
            EventLoop timers) {
        this.stream = stream;
        this.logStarts = logStarts;
        this.timers = timers;
    }

    @Override
    public synchronized void assignment(
            GroupMember member,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending) {
        latestNumber++;
        if (committed.values().stream().allMatch(offset -> offset.offset() >= 0)) {
            stream.assignment(member, committed, pending);
        } else {
            new Translation(latestNumber, member, committed, pending).lookUp();
        }
    }

    /** The lookups for one assignment. Guarded by the enclosing stream. */
    private final class Translation {
        private final long number;
        private final GroupMember member;
        private final Set<TopicIdPartition> pending;
        private final Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        private final Set<TopicIdPartition> unresolved = new HashSet<>();
        private boolean sent;

        Translation(
                long number,
                GroupMember member,
                Map<TopicIdPartition, CommittedOffset> committed,
                Set<TopicIdPartition> pending) {
            this.number = number;
            this.member = member;
            this.pending = pending;
            committed.forEach((partition, offset) -> {
                if (offset.offset() >= 0) {
                    offsets.put(partition, offset);
                } else if (offset.offset() == CommittedOffset.EARLIEST) {
                    // A placeholder until the lookup succeeds. Older clients ignore the
                    // pending flag and start from it.
                    offsets.put(partition, at(0, offset));
                    unresolved.add(partition);
                }
            });
        }

        private static CommittedOffset at(long start, CommittedOffset offset) {
            return new CommittedOffset(
                    start, PartitionOffset.UNKNOWN, offset.metadata(), offset.atMillis());
        }

        void lookUp() {
            synchronized (TranslatingStream.this) {
                if (number == latestNumber && (!sent || stream.isOpen())) {
                    var _ = logStarts.apply(Set.copyOf(unresolved)).thenAccept(this::onFound);
                }
            }
        }

        private void onFound(Map<TopicIdPartition, Long> starts) {
            synchronized (TranslatingStream.this) {
                if (number != latestNumber) {
                    return;
                }
                starts.forEach((partition, start) ->
                        offsets.computeIfPresent(partition, (same, offset) -> at(start, offset)));
                if (unresolved.removeAll(starts.keySet()) || !sent) {
                    sent = true;
                    Set<TopicIdPartition> waiting = new HashSet<>(pending);
                    waiting.addAll(unresolved);
                    stream.assignment(member, Map.copyOf(offsets), waiting);
                }
                if (!unresolved.isEmpty()) {
                    timers.schedule(RETRY_INTERVAL, this::lookUp);
                }
            }
        }
    }

    @Override
    public boolean isOpen() {
        return stream.isOpen();
    }

    @Override
    public void joined(GroupMember member) {
        stream.joined(member);
    }

    @Override
    public void alive() {
        stream.alive();
    }

    @Override
    public void fenced(RejectedException why) {
        synchronized (this) {
            latestNumber++;
        }
        stream.fenced(why);
    }
}
