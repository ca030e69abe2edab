package io.kq.client.batch;

import io.kq.client.metadata.PartitionLeader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The order of one partition: which batch may go next, under which number, and what follows an
 * answer. Knows no clock and no stream; stepped by the {@link Sender} on the loop.
 *
 * <p>How does it keep order and write each batch once? Batches are numbered when they are first
 * sent and stay in a list until they are answered, those under way before those that wait. After
 * any failure nothing more is sent until every attempt under way has ended; then all that is left
 * goes again, in order and under the same numbers, and the broker answers what it has already taken
 * as a duplicate. {@code docs/internals/client.md} has the whole argument, also for batches that
 * fail for good.
 */
final class PartitionSender {

    /** What the rules need from outside. */
    interface Environment {
        /** An attempt's answer is of no interest any more. */
        void forget(ProducerBatch batch);

        void fail(PartitionSender partition, ProducerBatch batch, RejectedException why);

        void acknowledge(PartitionSender partition, ProducerBatch batch, long baseOffset);
    }

    private final String topic;
    private final UUID topicId;
    private final PartitionQueue queue;
    private final ProducerSettings settings;
    private final Environment environment;

    /**
     * Sent at least once and not yet answered for good, in order. Invariant: unless {@link
     * #settling}, the first {@link #sentCount} are under way and the others wait.
     */
    private final List<ProducerBatch> pending = new ArrayList<>();

    /** Attempts under way; all of them to {@link #node}. */
    private int sentCount;

    private @Nullable NodeSender node;

    /** Whether nothing is sent until all attempts under way have ended. */
    private boolean settling;

    /** Who numbers what is sent first from now on; null: to be given by {@link #setIdentity}. */
    private @Nullable ProducerIdentity identity;

    /** Not consulted in a transaction, whose coordinator assigns the epochs. */
    private final ProducerEpochs epochs;

    /**
     * Whether the broker has acknowledged something under {@link #identity}. Until then one batch
     * goes alone: a broker that knows nothing of a producer cannot see that a batch is missing.
     */
    private boolean confirmed;

    /** Counted by {@link #identity}. */
    private int nextSequence;

    /** Counts the batches that were numbered. */
    private long nextOrdinal;

    private final SendRetries retries;

    private final Patience patience;

    private PartitionLeader leader = PartitionLeader.NONE;
    private @Nullable RejectedException lastRefusal;

    PartitionSender(
            String topic,
            UUID topicId,
            PartitionQueue queue,
            ProducerSettings settings,
            ProducerEpochs epochs,
            Environment environment,
            long nowNanos) {
        this.topic = topic;
        this.topicId = topicId;
        this.queue = queue;
        this.settings = settings;
        this.epochs = epochs;
        this.environment = environment;
        this.retries = new SendRetries(settings.idempotent(), nowNanos);
        this.patience = new Patience(settings.deliveryTimeout(), nowNanos);
    }

    String topic() {
        return topic;
    }

    UUID topicId() {
        return topicId;
    }

    TopicPartition id() {
        return new TopicPartition(topic, queue.partition());
    }

    PartitionQueue queue() {
        return queue;
    }

    PartitionLeader leader() {
        return leader;
    }

    /** Whether nothing was sent that is not answered for good. */
    boolean isSettled() {
        return pending.isEmpty();
    }

    /**
     * Makes all that was taken so far ready to go, and has {@code listener} told of the end of each
     * batch of it, however it ends.
     *
     * @return number of these batches
     */
    int whenEachEnds(Runnable listener) {
        List<ProducerBatch> all = new ArrayList<>(pending);
        all.addAll(queue.seal());
        all.forEach(batch -> batch.onEnd(listener));
        return all.size();
    }

    // ---- identity

    /** Whether nothing new can be sent before {@link #setIdentity}. */
    boolean wantsIdentity() {
        return settings.idempotent() && identity == null;
    }

    /** Whether a batch that has its sequence is still without an outcome. */
    boolean hasNumberedBatch() {
        return pending.stream().anyMatch(ProducerBatch::isNumbered);
    }

    void setIdentity(ProducerIdentity given) {
        identity = given;
        confirmed = false;
        nextSequence = 0;
    }

    /** Nothing new is sent until {@link #setIdentity}. */
    void clearIdentity() {
        identity = null;
    }

    // ---- sending

    /**
     * The next batch to send to {@code to}, numbered; null if none may go now.
     *
     * @param partialBeforeNanos a batch that is not full goes only if it was begun before this
     */
    @Nullable ProducerBatch next(NodeSender to, long nowNanos, long partialBeforeNanos) {
        if (sentCount == 0) {
            settling = false;
        }
        if (settling
                || retries.isBackingOff(nowNanos)
                || (sentCount > 0 && node != to)
                || sentCount >= inFlightMax()) {
            return null;
        }
        if (sentCount < pending.size()) {
            ProducerBatch again = pending.get(sentCount);
            return numbered(again) ? sending(again, to) : null;
        }
        if (wantsIdentity() || isOldestNearlyForgotten()) {
            return null;
        }
        ProducerBatch batch = queue.poll(partialBeforeNanos);
        if (batch == null || settings.acks() == AckMode.NONE) {
            return batch;
        }
        pending.add(batch);
        Invariant.check(numbered(batch), "no identity for partition %s", queue.partition());
        return sending(batch, to);
    }

    private ProducerBatch sending(ProducerBatch batch, NodeSender to) {
        node = to;
        sentCount++;
        return batch;
    }

    private int inFlightMax() {
        return settings.idempotent() && !confirmed ? 1 : settings.inFlightMax();
    }

    /**
     * Whether with one batch more the broker might no longer remember the oldest one that is not
     * answered: those between them may have been answered and count all the same.
     */
    private boolean isOldestNearlyForgotten() {
        ProducerBatch oldest = pending.isEmpty() ? null : pending.get(0);
        return oldest != null
                && oldest.isNumbered()
                && nextOrdinal - oldest.ordinal() >= settings.inFlightMax();
    }

    private boolean numbered(ProducerBatch batch) {
        if (!settings.idempotent() || batch.isNumbered()) {
            return true;
        }
        ProducerIdentity writer = identity;
        if (writer == null || isOldestNearlyForgotten()) {
            return false;
        }
        batch.number(writer, nextSequence, nextOrdinal++);
        nextSequence = batch.nextSequence();
        return true;
    }

    // ---- answers

    void accepted(ProducerBatch batch, long baseOffset) {
        attemptEnded(batch, true);
        pending.remove(batch);
        if (!confirmed && batch.isNumberedBy(identity)) {
            confirmIdentity();
        }
        retries.onAcknowledged();
        lastRefusal = null;
        environment.acknowledge(this, batch, baseOffset);
    }

    /** The first batch of an identity goes alone, so no other has its sequence yet. */
    private void confirmIdentity() {
        epochs.onAcknowledged();
        if (epochs.isIdWornOut()) {
            identity = null;
        } else {
            confirmed = true;
        }
    }

    /** The transport has a batch that nobody will answer. */
    void handedOver(ProducerBatch batch) {
        environment.acknowledge(this, batch, -1);
    }

    void refused(ProducerBatch batch, RejectedException why, long nowNanos) {
        boolean willBeRenumbered = batch.isAfterGap();
        attemptEnded(batch, why.definite());
        settling = true;
        lastRefusal = why;
        if (willBeRenumbered) {
            return;
        }
        if (SendRetries.isSequenceError(why.code())) {
            sequenceRefused(batch, why, nowNanos);
        } else if (retries.mayRetry(why)) {
            retries.backOff(why, nowNanos);
        } else if (!splits(batch, why)) {
            failForGood(batch, why);
        }
    }

    /** Resends a batch in parts, so that only the records that the topic rejects fail. */
    private boolean splits(ProducerBatch batch, RejectedException why) {
        String limit = why.metadata().get("limit");
        if (why.code() == ErrorCode.MESSAGE_TOO_LARGE && limit != null) {
            queue.lowerBatchBytesMax(Integer.parseInt(limit));
        }
        BatchParts parts = BatchParts.of(batch, why, settings.isTransactional());
        if (parts == null) {
            return false;
        }
        int index = pending.indexOf(batch);
        pending.remove(index);
        pending.addAll(index, parts.resent());
        if (settings.idempotent() && !settings.isTransactional()) {
            gapFrom(index);
        }
        parts.failed().forEach(part -> environment.fail(this, part.batch(), part.why()));
        return true;
    }

    /**
     * If an earlier batch is unanswered, that one is what is missing: both go again. If not, the
     * broker has lost what it knew of this producer, or a part of the log.
     */
    private void sequenceRefused(ProducerBatch batch, RejectedException why, long nowNanos) {
        retries.backOff(why, nowNanos);
        if (pending.get(0) != batch) {
            return;
        }
        if (batch.maybeWritten()) {
            failForGood(batch, why.indefinite());
        } else if (settings.isTransactional()) {
            failForGood(batch, why);
        } else {
            if (why.code() == ErrorCode.FENCED_PRODUCER_EPOCH) {
                epochs.onSuperseded();
            }
            gapFrom(0);
        }
    }

    /** The stream that carried the attempt is over. */
    void lost(ProducerBatch batch, RejectedException why) {
        lastRefusal = why;
        attemptEnded(batch, false);
        settling = true;
    }

    /** Who leads now. What is under way to another one goes again to this one, and at once. */
    void leaderIs(PartitionLeader now, long nowNanos) {
        boolean isNews = !now.equals(leader);
        boolean moved = now.isKnown() && now.nodeId() != leader.nodeId();
        leader = now;
        queue.setLed(now.isKnown());
        if (isNews && now.isKnown()) {
            retries.onNewLeader(nowNanos);
        }
        if (moved && sentCount > 0) {
            recall();
        }
    }

    private void recall() {
        for (ProducerBatch batch : pending) {
            if (batch.isSent()) {
                environment.forget(batch);
                attemptEnded(batch, false);
            }
        }
    }

    private void attemptEnded(ProducerBatch batch, boolean outcomeIsKnown) {
        Invariant.check(batch.isSent(), "an attempt ended twice, partition %s", queue.partition());
        batch.attemptEnded(outcomeIsKnown);
        sentCount--;
    }

    // ---- waiting

    /** Since when the oldest record waits that is not acknowledged; empty: none does. */
    OptionalLong waitingSinceNanos() {
        return pending.isEmpty()
                ? queue.oldestNanos()
                : OptionalLong.of(pending.get(0).createdNanos());
    }

    /** {@link Gathering#heldUpNanos} */
    long heldUpNanos(long nowNanos) {
        long ageNanos = nowNanos - waitingSinceNanos().orElse(nowNanos);
        return Gathering.heldUpNanos(ageNanos, sentCount > 0);
    }

    /** What keeps the records that wait from being written, as far as it was met. */
    RejectedException obstacle() {
        if (!leader.isKnown()) {
            return new RejectedException(ErrorCode.NO_LEADER, "the partition has no leader");
        }
        return Objects.requireNonNullElseGet(
                lastRefusal,
                () -> Obstacles.waitingFor(leader.nodeId(), sentCount > 0, wantsIdentity()));
    }

    // ---- failing for good

    /** The leader reads nothing now, as the client is over its quota. */
    void throttled(long nowNanos, RejectedException why) {
        patience.beginAnew(nowNanos);
        lastRefusal = why;
    }

    /** Gives up what is older than the delivery timeout. */
    void expire(long nowNanos) {
        if (!patience.mayHaveEnded(nowNanos)) {
            return;
        }
        long oldestNanos = patience.oldestNanos(nowNanos);
        Supplier<RejectedException> why = () -> patience.timedOut(leader.isKnown(), lastRefusal);
        while (!pending.isEmpty() && pending.get(0).createdNanos() - oldestNanos <= 0) {
            ProducerBatch expired = pending.get(0);
            if (settings.idempotent() && !confirmed && expired.maybeWritten()) {
                // Each such batch uses up an epoch, and they must last through a long outage.
                retries.backOff(why.get(), nowNanos);
            }
            failForGood(expired, why.get());
        }
        failWaiting(oldestNanos, why);
    }

    private void failWaiting(long createdBeforeNanos, Supplier<RejectedException> why) {
        ProducerBatch waiting = queue.pollExpired(createdBeforeNanos);
        while (waiting != null) {
            environment.fail(this, waiting, why.get());
            waiting = queue.pollExpired(createdBeforeNanos);
        }
    }

    /** Nobody gives this producer numbers: what waits for them fails. */
    void numbersRefused(RejectedException why, long nowNanos) {
        List.copyOf(pending).stream()
                .filter(batch -> !batch.isSent() && pending.contains(batch))
                .forEach(batch -> failForGood(batch, why));
        failWaiting(nowNanos, () -> why);
    }

    /**
     * The batch fails. With idempotence its number stays empty, so what was numbered after it can
     * never be taken as it is: it is numbered anew, in a higher epoch, for a late copy of an old
     * attempt must neither fit into the new numbers nor follow them. If this batch may have been
     * written all the same, so may those after it whose outcome is unknown: sending them again
     * could write them twice, so they fail with it.
     */
    private void failForGood(ProducerBatch batch, RejectedException why) {
        boolean unknown = batch.maybeWritten() || !why.definite();
        int index = pending.indexOf(batch);
        List<ProducerBatch> failed = new ArrayList<>();
        failed.add(batch);
        if (settings.idempotent() && unknown) {
            epochs.onGivenUp();
            for (ProducerBatch later : pending.subList(index + 1, pending.size())) {
                if (later.maybeWritten()) {
                    failed.add(later);
                }
            }
        }
        boolean wasLast = index == pending.size() - 1;
        for (ProducerBatch each : failed) {
            if (each.isSent()) {
                environment.forget(each);
                attemptEnded(each, false);
            }
        }
        pending.removeAll(failed);
        if (batch.isNumbered()) {
            if (wasLast && !unknown && batch.isNumberedBy(identity)) {
                nextSequence = batch.sequence();
            } else {
                gapFrom(index);
            }
        }
        failed.forEach(each -> environment.fail(this, each, unknown ? why.indefinite() : why));
    }

    private void gapFrom(int index) {
        for (ProducerBatch later : pending.subList(index, pending.size())) {
            later.gapBefore();
        }
        identity = null;
        confirmed = false;
        settling = true;
    }

    /** The partition is no more, or the producer: everything fails. */
    void abandon(RejectedException why) {
        failPending(why);
        queue.close().forEach(batch -> environment.fail(this, batch, why));
    }

    /** Everything fails, but the partition takes new records. */
    void discard(RejectedException why, long nowNanos) {
        failPending(why);
        failWaiting(nowNanos, () -> why);
    }

    private void failPending(RejectedException why) {
        List<ProducerBatch> all = List.copyOf(pending);
        pending.clear();
        for (ProducerBatch batch : all) {
            boolean unknown = batch.maybeWritten();
            if (unknown) {
                epochs.onGivenUp();
            }
            if (batch.isSent()) {
                environment.forget(batch);
                attemptEnded(batch, false);
            }
            environment.fail(this, batch, unknown ? why.indefinite() : why);
        }
    }
}
