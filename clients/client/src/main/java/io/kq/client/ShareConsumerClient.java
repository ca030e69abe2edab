package io.kq.client;

import io.kq.client.rpc.ClientLoop;
import io.kq.client.rpc.share.MemberCalls;
import io.kq.client.share.AcknowledgeType;
import io.kq.client.share.Acknowledger;
import io.kq.client.share.HeldRecords;
import io.kq.client.share.Receiver;
import io.kq.client.share.RecordLock;
import io.kq.client.share.ShareConfig;
import io.kq.client.share.ShareLink;
import io.kq.client.share.ShareMembership;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the application's threads with the parts of a share consumer, which are on its loop. */
final class ShareConsumerClient implements KqShareConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(ShareConsumerClient.class);

    private final ShareConfig config;
    private final ClusterAccess cluster;
    private final ClientLoop loop;
    private final MemberCalls calls;
    private final ShareMembership membership;
    private final HeldRecords held;
    private final Receiver receiver;

    private final Set<CompletableFuture<Void>> unanswered = ConcurrentHashMap.newKeySet();
    private final AtomicReference<RejectedException> uncommittedFailure = new AtomicReference<>();
    private final AtomicReference<CompletableFuture<List<RecordLock>>> polling =
            new AtomicReference<>();
    private final AtomicBoolean wakeupAsked = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable RejectedException bug;

    ShareConsumerClient(ClientConfig client, ShareConfig config) {
        Clock clock = Clock.system();
        this.config = config;
        cluster = new ClusterAccess(() -> ClientLoop.ofReader(this::onBug), client);
        loop = cluster.loop();
        calls =
                new MemberCalls(
                        cluster.unary(),
                        cluster.view(),
                        cluster.routes(),
                        config,
                        RandomSource.secure());
        membership = new ShareMembership(loop, clock, calls, config);
        Acknowledger acknowledger = new Acknowledger(loop, clock, calls, client.requestTimeout());
        held = new HeldRecords(loop, clock, membership, acknowledger, config.autoRenew());
        receiver = new Receiver(loop, clock, calls, membership, held);
    }

    private void onBug(String where, Throwable cause) {
        LOG.error("The share consumer failed where={}", where, cause);
        RejectedException failure =
                new RejectedException(
                        ErrorCode.INTERNAL, "The consumer failed: " + cause, false, Map.of());
        bug = failure;
        failPoll(failure);
        uncommittedFailure.set(failure);
        unanswered.forEach(answer -> answer.complete(null));
    }

    private void failPoll(RejectedException failure) {
        CompletableFuture<List<RecordLock>> waiting = polling.get();
        if (waiting != null) {
            waiting.completeExceptionally(failure);
        }
    }

    @Override
    public List<Delivery> poll(Duration timeout) {
        return poll(config.recordsMax(), timeout);
    }

    @Override
    public List<Delivery> poll(int recordsMax, Duration timeout) {
        ShareConfig.requireRecordsMax(recordsMax);
        Duration wait = Waits.bounded("timeout", timeout);
        cluster.requireOtherThread();
        CompletableFuture<List<RecordLock>> result = new CompletableFuture<>();
        if (!polling.compareAndSet(null, result)) {
            throw new IllegalStateException("Another thread is polling this share consumer.");
        }
        try {
            requireUsable();
            if (wakeupAsked.get()) {
                return List.of();
            }
            loop.submit(() -> receiver.poll(recordsMax, wait, result));
            return await(loop.awaited(result)).stream().<Delivery>map(Held::new).toList();
        } finally {
            polling.set(null);
            wakeupAsked.set(false);
        }
    }

    private void requireUsable() {
        RejectedException failure = closed.get() ? ConsumerClient.isClosed() : bug;
        if (failure != null) {
            throw failure;
        }
    }

    private List<RecordLock> await(CompletableFuture<List<RecordLock>> result) {
        try {
            return result.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            result.complete(List.of());
        } catch (ExecutionException failed) {
            // Unwrapped below.
        }
        return cluster.await(result);
    }

    @Override
    public void commit() {
        cluster.await(allAnswered());
        RejectedException failure = uncommittedFailure.getAndSet(null);
        if (failure != null) {
            throw failure;
        }
    }

    private CompletableFuture<?> allAnswered() {
        return CompletableFuture.allOf(unanswered.toArray(CompletableFuture[]::new));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private CompletableFuture<Void> submit(
            RecordLock lock, AcknowledgeType type, OptionalInt delayMillis) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Void> result = new CompletableFuture<>();
        unanswered.add(answered);
        var unused =
                loop.awaited(stored)
                        .whenComplete((done, failure) -> {
                            if (failure instanceof RejectedException rejection) {
                                uncommittedFailure.compareAndSet(null, rejection);
                            }
                            unanswered.remove(answered);
                            complete(result, failure);
                            answered.complete(null);
                        });
        loop.submit(() -> {
            var unusedResult =
                    held.acknowledge(lock, type, delayMillis)
                            .whenComplete((done, failure) -> complete(stored, failure));
        });
        return result;
    }

    private static void complete(CompletableFuture<Void> future, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(null);
        } else {
            future.completeExceptionally(failure);
        }
    }

    @Override
    public Optional<RejectedException> trouble() {
        return receiver.trouble();
    }

    @Override
    public void wakeup() {
        wakeupAsked.set(true);
        CompletableFuture<List<RecordLock>> waiting = polling.get();
        if (waiting != null) {
            waiting.complete(List.of());
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        failPoll(ConsumerClient.isClosed());
        loop.submit(receiver::stop);
        try {
            if (!loop.isCurrent()) {
                leave();
            }
        } finally {
            cluster.close(membership::stop);
        }
    }

    private void leave() {
        try {
            commit();
        } catch (RejectedException failure) {
            LOG.warn("Failed to acknowledge records group={}", config.groupId(), failure);
        }
        loop.submit(membership::stop);
        try {
            if (membership.hasJoined()) {
                cluster.await(calls.leave());
            }
        } catch (RejectedException failure) {
            LOG.warn(
                    "Failed to leave the share group; its records are released when their locks"
                            + " expire group={}",
                    config.groupId(),
                    failure);
        }
    }

    private final class Held implements Delivery {
        private final RecordLock lock;
        private final ConsumerRecord record;
        private final AtomicBoolean settled = new AtomicBoolean();

        @SuppressWarnings("NullAway") // the class file does not say that the arrays may be null
        Held(RecordLock lock) {
            ShareLink.Acquired acquired = lock.acquired();
            BatchRecord read = acquired.record();
            this.lock = lock;
            this.record =
                    new ConsumerRecord(
                            acquired.partition().topic(),
                            acquired.partition().partition(),
                            read.offset(),
                            read.timestampMillis(),
                            acquired.logAppendTime(),
                            read.key(),
                            read.value(),
                            read.headers().stream()
                                    .map(header -> new RecordHeader(header.key(), header.value()))
                                    .toList());
        }

        @Override
        public ConsumerRecord record() {
            return record;
        }

        @Override
        public int deliveryCount() {
            return lock.acquired().deliveryCount();
        }

        @Override
        public Duration lockDuration() {
            return lock.duration();
        }

        @Override
        public CompletableFuture<Void> acknowledge(AcknowledgeType type) {
            return send(type, OptionalInt.empty());
        }

        @Override
        public CompletableFuture<Void> retryAfter(Duration delay) {
            if (delay.isNegative() || delay.compareTo(Duration.ofDays(1)) > 0) {
                throw new IllegalArgumentException(
                        "The retry delay " + delay + " is not between 0 and a day.");
            }
            return send(AcknowledgeType.RELEASE, OptionalInt.of((int) delay.toMillis()));
        }

        private CompletableFuture<Void> send(AcknowledgeType type, OptionalInt delayMillis) {
            if (!settled.compareAndSet(false, type != AcknowledgeType.RENEW)) {
                throw new IllegalStateException(this + " has already been settled.");
            }
            return submit(lock, type, delayMillis);
        }

        @Override
        public String toString() {
            return lock.acquired().partition() + " at offset " + record.offset();
        }
    }
}
