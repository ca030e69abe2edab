package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Sends acknowledgements in order, with one request in flight for each partition. What is submitted
 * meanwhile shares the next request. On the loop.
 */
public final class Acknowledger {

    /** A lost lock, and a retry delay that the cluster does not allow. */
    private static final Set<ErrorCode> OF_ONE_RECORD =
            Set.of(
                    ErrorCode.INVALID_RECORD_STATE,
                    ErrorCode.INVALID_ARGUMENT,
                    ErrorCode.UPGRADE_NEEDED);

    private final EventLoop loop;
    private final Clock clock;
    private final ShareLink link;
    private final Duration timeout;
    private final Map<TopicPartition, Lane> lanes = new HashMap<>();

    /** Retries each acknowledgement for up to {@code timeout}. */
    public Acknowledger(EventLoop loop, Clock clock, ShareLink link, Duration timeout) {
        this.loop = loop;
        this.clock = clock;
        this.link = link;
        this.timeout = timeout;
    }

    CompletableFuture<Void> submit(RecordLock lock, AcknowledgeType type, OptionalInt delayMillis) {
        TopicPartition partition = lock.partition();
        ShareLink.Outcome outcome =
                new ShareLink.Outcome(type, lock.acquired().receipt(), delayMillis);
        Pending pending = new Pending(lock.offset(), outcome, clock.nanoTime() + timeout.toNanos());
        Lane lane = lanes.get(partition);
        if (lane == null) {
            lane = new Lane(partition);
            lanes.put(partition, lane);
            loop.submit(lane::sendNext);
        }
        lane.queue.add(pending);
        return pending.result;
    }

    private static RejectedException rejection(Throwable failure) {
        return failure instanceof RejectedException rejection
                ? rejection
                : new RejectedException(ErrorCode.INTERNAL, "The call failed: " + failure)
                        .indefinite();
    }

    private static final class Pending {
        private final long offset;
        private final ShareLink.Outcome outcome;
        private final long deadlineNanos;
        private final CompletableFuture<Void> result = new CompletableFuture<>();

        /** An attempt ended without an outcome, so a later rejection may be its own effect. */
        private boolean maybeApplied;

        Pending(long offset, ShareLink.Outcome outcome, long deadlineNanos) {
            this.offset = offset;
            this.outcome = outcome;
            this.deadlineNanos = deadlineNanos;
        }

        boolean isRenewal() {
            return outcome.type() == AcknowledgeType.RENEW;
        }

        void fail(RejectedException failure) {
            result.completeExceptionally(maybeApplied ? failure.indefinite() : failure);
        }
    }

    /** One partition, for as long as it has something to send. */
    private final class Lane {
        private final TopicPartition partition;
        private final Deque<Pending> queue = new ArrayDeque<>();

        /** Requests that go before the queue: retries, and the halves of a rejected one. */
        private final Deque<List<Pending>> requests = new ArrayDeque<>();

        private int failures;

        Lane(TopicPartition partition) {
            this.partition = partition;
        }

        void sendNext() {
            List<Pending> request = requests.isEmpty() ? takeQueued() : requests.removeFirst();
            if (request.isEmpty()) {
                lanes.remove(partition);
                return;
            }
            SortedMap<Long, ShareLink.Outcome> byOffset = new TreeMap<>();
            request.forEach(pending -> byOffset.put(pending.offset, pending.outcome));
            var unused =
                    link.acknowledge(partition, byOffset)
                            .whenComplete((done, failure) -> {
                                if (failure == null) {
                                    onStored(request);
                                } else {
                                    onFailed(request, rejection(failure));
                                }
                            });
        }

        /** Renewals travel apart, because a group can forbid them. */
        private List<Pending> takeQueued() {
            Map<Long, Pending> taken = new TreeMap<>();
            boolean renewals = !queue.isEmpty() && queue.getFirst().isRenewal();
            while (!queue.isEmpty()
                    && taken.size() < ShareConfig.RECORDS_LIMIT
                    && queue.getFirst().isRenewal() == renewals
                    && !taken.containsKey(queue.getFirst().offset)) {
                Pending next = queue.removeFirst();
                taken.put(next.offset, next);
            }
            return new ArrayList<>(taken.values());
        }

        private void onStored(List<Pending> request) {
            failures = 0;
            request.forEach(pending -> pending.result.complete(null));
            loop.submit(this::sendNext);
        }

        private void onFailed(List<Pending> request, RejectedException failure) {
            request.forEach(pending -> pending.maybeApplied |= !failure.definite());
            if (Retry.isTransient(failure)) {
                retry(request, failure);
                return;
            }
            if (OF_ONE_RECORD.contains(failure.code()) && request.size() > 1) {
                // A request applies as a whole, and one record must not fail the others.
                int half = request.size() / 2;
                requests.addFirst(request.subList(half, request.size()));
                requests.addFirst(request.subList(0, half));
            } else {
                request.forEach(pending -> pending.fail(failure));
            }
            loop.submit(this::sendNext);
        }

        private void retry(List<Pending> request, RejectedException failure) {
            long nowNanos = clock.nanoTime();
            List<Pending> again = new ArrayList<>();
            for (Pending pending : request) {
                if (nowNanos - pending.deadlineNanos < 0) {
                    again.add(pending);
                } else {
                    pending.fail(failure);
                }
            }
            if (!again.isEmpty()) {
                requests.addFirst(again);
            }
            loop.schedule(Retry.pause(failures++), this::sendNext);
        }
    }
}
