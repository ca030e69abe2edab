package io.kq.mirror.fetch;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.mirror.source.Fetched;
import io.kq.mirror.source.SourceCluster.Route;
import io.kq.mirror.source.SourceConnection.Position;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorPartition.State;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copying of one partition during one leader epoch. Any thread; methods may block on the log.
 */
final class PartitionCopy {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionCopy.class);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    /** A broker of the source may not have heard of a new topic or ACL yet. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final PartitionLeader leader;
    private final LedLog log;
    private final CopyCursor cursor;
    private final SchemaGate gate;
    private final Clock clock;
    private final Set<Long> abortedAt = new TreeSet<>();
    private final Stall stall = new Stall();
    private MirrorLink link;

    /**
     * The latest fetch. The response to any other is dropped: the source's leader has changed
     * since.
     */
    private @Nullable Fetch latest;

    /** Since when the source has hidden or denied the partition. */
    private OptionalLong withheldNanos = OptionalLong.empty();

    /** Since when too few of the source's brokers have confirmed its leader. */
    private OptionalLong unconfirmedNanos = OptionalLong.empty();

    private long fetchCount;
    private long retryNanos;
    private String problem = "";

    /**
     * One partition of a fetch request.
     *
     * @param connection differs for each connection to the source
     * @param behind the source is known to have the offset
     */
    record Fetch(
            PartitionCopy copy,
            long number,
            Object connection,
            Position position,
            long askedMillis,
            boolean behind,
            boolean committedOnly,
            CopiedSchemas schemas) {}

    PartitionCopy(
            LocalBroker localBroker, PartitionLeader leader, MirrorLink link, MirroredTopic topic) {
        this.leader = leader;
        this.log = new LedLog(localBroker, leader);
        this.cursor = new CopyCursor(log, link.salt(), topic.sinceMillis(), topic.firstEpoch());
        this.gate = new SchemaGate(BrokerFetcher.fetchBytesMax(localBroker));
        this.clock = localBroker.clock();
        this.link = link;
        this.retryNanos = clock.nanoTime();
    }

    PartitionLeader leader() {
        return leader;
    }

    /** Follows the metadata. A changed mirror lifts a stop, unless that is stored there too. */
    synchronized void update(MirrorLink now, Optional<String> storedStop, boolean matched) {
        if (matched) {
            cursor.trustTail();
        }
        if (now.generation() > link.generation()) {
            link = now;
            latest = null;
            withheldNanos = OptionalLong.empty();
            stall.clear();
            cursor.resume();
        }
        if (now.generation() == link.generation()) {
            storedStop.ifPresent(cursor::stop);
        }
    }

    /** By the log's own config, which is what admits or rejects an append. */
    private boolean isIn(MirroredTopic.State state) {
        return leader.log().mirror().filter(topic -> topic.state() == state).isPresent();
    }

    private boolean copies() {
        return link.state() == MirrorLink.State.ACTIVE
                && cursor.stopReason().isEmpty()
                && leader.isLeading()
                && isIn(MirroredTopic.State.MIRRORING);
    }

    synchronized boolean hasBacklog() {
        return cursor.hasBacklog(clock.epochMillis());
    }

    boolean awaitsFollowers() {
        return log.awaitsFollowers();
    }

    synchronized OptionalInt awaitedSchemaId() {
        return copies() ? gate.awaitedId() : OptionalInt.empty();
    }

    /** Empty if it should not be fetched now. */
    synchronized Optional<Fetch> begin(Object connection, Route route, CopiedSchemas schemas) {
        if (!copies() || clock.nanoTime() - retryNanos < 0) {
            return Optional.empty();
        }
        if (latest == null
                || !latest.connection().equals(connection)
                || !latest.position().route().equals(route)) {
            cursor.recheck();
            gate.reset();
        }
        if (!gate.tryOpen(schemas, clock.nanoTime())) {
            return Optional.empty();
        }
        try {
            if (log.awaitsUploads()) {
                retry("A disk is filling, so the copy waits for its uploads.");
                return Optional.empty();
            }
            long offset = cursor.fetchOffset();
            latest =
                    new Fetch(
                            this,
                            ++fetchCount,
                            connection,
                            new Position(
                                    leader.partition(), route, offset, gate.fetchBytesMax(offset)),
                            clock.epochMillis(),
                            offset < cursor.sourceEnd(),
                            cursor.isSearching(),
                            schemas);
            return Optional.of(latest);
        } catch (RejectedException e) {
            retry(e.getMessage());
            return Optional.empty();
        }
    }

    void onFetched(Fetch fetch, Fetched fetched) {
        if (fetched.error().isEmpty()) {
            advance(fetch, () -> copy(fetch, fetched));
        } else {
            onError(fetched.error());
        }
    }

    private void copy(Fetch fetch, Fetched fetched) {
        cursor.onFetched(
                fetched,
                batches ->
                        gate.admit(
                                batches,
                                log.endOffset(),
                                fetched.highWatermark(),
                                fetch.schemas(),
                                clock.nanoTime()),
                fetch.askedMillis(),
                clock.epochMillis());
    }

    /** A response had room for the partition's next records, but lacked them. */
    synchronized void onStarved() {
        stall.onFruitlessResponse(clock.nanoTime());
    }

    /** A response had its next records, or no room for them, or the source has none. */
    synchronized void onServed() {
        stall.clear();
    }

    /** It copies from an unconfirmed leader too, but does not count as caught up. */
    synchronized void setConfirmed(boolean confirmed) {
        unconfirmedNanos =
                confirmed
                        ? OptionalLong.empty()
                        : OptionalLong.of(unconfirmedNanos.orElse(clock.nanoTime()));
    }

    /** Takes the name of Kafka's error code. */
    void onError(String error) {
        if (error.equals("TOPIC_AUTHORIZATION_FAILED")) {
            onWithheld("The source denies reading the topic. Allow it, and resume the mirror.");
        } else {
            retry("The source responds with " + error + ".");
        }
    }

    /** Stops if that lasts, so that the group offsets of other topics do not wait for this one. */
    synchronized void onWithheld(String why) {
        long now = clock.nanoTime();
        withheldNanos = OptionalLong.of(withheldNanos.orElse(now));
        retry(why);
        if (now - withheldNanos.getAsLong() > GRACE.toNanos()) {
            stop(why);
        }
    }

    void onOutOfRange(Fetch fetch, long startOffset) {
        advance(fetch, () -> cursor.onOutOfRange(startOffset));
    }

    synchronized void onFailed(Fetch fetch, String why) {
        if (fetch.equals(latest)) {
            retry(why);
        }
    }

    private synchronized void advance(Fetch fetch, Runnable step) {
        if (!fetch.equals(latest) || !copies()) {
            return;
        }
        String skipped = cursor.skipped();
        try {
            withheldNanos = OptionalLong.empty();
            step.run();
            problem = "";
        } catch (RejectedException e) {
            switch (e.code()) {
                case CORRUPT_BATCH, MESSAGE_TOO_LARGE, UNSUPPORTED_COMPRESSION, INVALID_TXN_STATE ->
                        cursor.stop(
                                "Cannot copy offset " + log.endOffset() + ": " + e.getMessage());
                default -> retry(e.getMessage());
            }
        }
        if (!cursor.stopReason().isEmpty()) {
            logStop();
        } else if (!skipped.equals(cursor.skipped())) {
            LOG.warn(
                    "Skipped records mirror={} partition={} reason={}",
                    link.name(),
                    leader.partition(),
                    cursor.skipped());
        }
    }

    /** Pauses briefly, and then compares the logs again. */
    synchronized void retry(String why) {
        problem = why;
        latest = null;
        cursor.recheck();
        retryNanos = clock.nanoTime() + RETRY_PAUSE.toNanos();
    }

    synchronized void stop(String why) {
        if (copies()) {
            cursor.stop(why);
            logStop();
        }
    }

    private void logStop() {
        LOG.error(
                "Failed to continue a copy mirror={} partition={} reason={}",
                link.name(),
                leader.partition(),
                cursor.stopReason());
    }

    /** During a failover, aborts the transactions that the source will never end here. */
    synchronized void abortIfFailingOver() {
        if (isIn(MirroredTopic.State.FAILING_OVER)
                && abortedAt.addAll(log.abortOpenTransactions())) {
            LOG.warn(
                    "Aborted transactions for a failover mirror={} partition={} firstOffsets={}",
                    link.name(),
                    leader.partition(),
                    abortedAt);
        }
    }

    /** Appends hold the same lock, so none is under way when this reports a sealed log. */
    synchronized MirrorPartition status() {
        boolean promoting = isIn(MirroredTopic.State.PROMOTING);
        boolean failingOver = isIn(MirroredTopic.State.FAILING_OVER);
        Watermarks marks = leader.reads().committedWatermarks();
        // This cluster's abort markers take offsets, and must not hide as many missing records.
        long sourceEnd = cursor.sourceEnd() < 0 ? -1 : cursor.sourceEnd() + abortedAt.size();
        MirrorPartition copying =
                new MirrorPartition(
                        leader.partition(),
                        State.COPYING,
                        marks.highWatermark(),
                        marks.lastStableOffset(),
                        sourceEnd,
                        lagMillis(),
                        cursor.skipped());
        boolean committed = marks.highWatermark() == log.endOffset();
        if (failingOver && committed && !log.hasOpenTransaction()) {
            return copying.in(
                    State.SEALED,
                    abortedAt.isEmpty()
                            ? cursor.stopReason()
                            : "Aborted the open transaction(s) at offset(s) " + abortedAt + ".");
        }
        if (!failingOver && !cursor.stopReason().isEmpty()) {
            return copying.in(State.STOPPED, cursor.stopReason());
        }
        if (promoting || failingOver) {
            return promoting && committed
                    ? copying.in(State.SEALED, "")
                    : copying.in(State.RETRYING, "Its last records are not replicated yet.");
        }
        if (link.state() == MirrorLink.State.PAUSED) {
            return copying.in(State.PAUSED, "");
        }
        return obstacle().map(why -> copying.in(State.RETRYING, why)).orElse(copying);
    }

    private Optional<String> obstacle() {
        if (!cursor.isChecked() && !problem.isEmpty()) {
            return Optional.of(problem);
        }
        if (stall.lasts()) {
            return Optional.of(
                    "The source responds without its next records. Check its remote storage and"
                            + " quotas, or raise fetch.max.wait.ms in the mirror's file.");
        }
        if (!cursor.isChecked()) {
            return Optional.of("Its last batches are being compared with the source's.");
        }
        return unconfirmedNanos.isPresent()
                ? Optional.of("Too few of the source's brokers respond to confirm its leader.")
                : gate.obstacle(clock.nanoTime());
    }

    private long lagMillis() {
        try {
            long now = clock.nanoTime();
            return Math.max(
                    cursor.lagMillis(clock.epochMillis()),
                    Duration.ofNanos(now - unconfirmedNanos.orElse(now)).toMillis());
        } catch (RejectedException unreadable) {
            return -1;
        }
    }
}
