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
 * A member's stream whose assignments have no {@linkplain NegativeOffsets negative offsets}. An
 * assignment waits for one lookup of the log start offsets that it needs. A partition whose leader
 * did not answer is sent as pending, so that the member consumes the others, and the assignment is
 * repeated when the leader answers. Any thread.
 */
final class TranslatingStream implements MemberStream {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final MemberStream stream;
    private final Function<Set<TopicIdPartition>, CompletableFuture<Map<TopicIdPartition, Long>>>
            logStarts;
    private final EventLoop timers;

    /**
     * The number of the latest assignment, the only one that may still be sent. Guarded by this.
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

    /** One assignment. Guarded by the enclosing stream. */
    private final class Translation {
        private final long number;
        private final GroupMember member;
        private final Set<TopicIdPartition> pending;
        private final Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        private final Set<TopicIdPartition> unknown = new HashSet<>();
        private boolean sent;

        Translation(
                long number,
                GroupMember member,
                Map<TopicIdPartition, CommittedOffset> committed,
                Set<TopicIdPartition> pending) {
            this.number = number;
            this.member = member;
            this.pending = pending;
            committed.forEach(
                    (partition, offset) -> {
                        if (offset.offset() >= 0) {
                            offsets.put(partition, offset);
                        } else if (offset.offset() == CommittedOffset.EARLIEST) {
                            // For clients that do not know pending offsets, 0 is the best guess.
                            offsets.put(partition, at(0, offset));
                            unknown.add(partition);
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
                    var unused = logStarts.apply(Set.copyOf(unknown)).thenAccept(this::onFound);
                }
            }
        }

        private void onFound(Map<TopicIdPartition, Long> starts) {
            synchronized (TranslatingStream.this) {
                if (number != latestNumber) {
                    return;
                }
                starts.forEach(
                        (partition, start) ->
                                offsets.computeIfPresent(
                                        partition, (same, offset) -> at(start, offset)));
                if (unknown.removeAll(starts.keySet()) || !sent) {
                    sent = true;
                    Set<TopicIdPartition> waiting = new HashSet<>(pending);
                    waiting.addAll(unknown);
                    stream.assignment(member, Map.copyOf(offsets), waiting);
                }
                if (!unknown.isEmpty()) {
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
