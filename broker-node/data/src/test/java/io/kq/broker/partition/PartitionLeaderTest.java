package io.kq.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderInput;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.leader.ReplicaView;
import io.kq.log.LogConfig;
import io.kq.log.LogConfig.Flush;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PartitionLeaderTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long TIMEOUT = Duration.ofSeconds(30).toNanos();

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final List<String> seen = new ArrayList<>();
    private final Turn turn = new Turn(clock);

    private MemoryLog log = MemoryLog.of(LogConfig.defaults());
    private PartitionLeader leader = leader(IsrView.alone(1, 0), false);

    private PartitionLeader leader(IsrView isr, boolean fsync) {
        LeaderState elected =
                LeaderState.elected(
                        new LeaderTerm(1, 5, log.logEndOffset(), fsync),
                        log.durableEndOffset(),
                        0,
                        isr,
                        clock.nanoTime());
        PartitionLeader made =
                new PartitionLeader(
                        PARTITION,
                        log,
                        NoOtherNodes.outside().core(),
                        elected,
                        (asked, answer) -> {},
                        clock,
                        loop);
        made.isrChanged(isr);
        return made;
    }

    private static IsrView isr(int partitionEpoch, List<Integer> committed, int minimum) {
        List<ReplicaView> replicas =
                List.of(new ReplicaView(1, 0, true), new ReplicaView(2, 0, true));
        return new IsrView(partitionEpoch, committed, replicas, minimum);
    }

    private void useFsync() {
        LogConfig d = LogConfig.defaults();
        log =
                MemoryLog.of(
                        new LogConfig(
                                d.segmentBytes(),
                                d.segmentAge(),
                                d.messageBytesMax(),
                                Flush.FSYNC,
                                d.timestampType(),
                                false));
        leader = leader(IsrView.alone(1, 0), true);
    }

    private AckListener named(String name) {
        return new RecordingAckListener(name, seen);
    }

    private PartitionWatcher watcher() {
        return new PartitionWatcher() {
            @Override
            public void onAdvanced() {
                seen.add("readable to " + leader.reads().readableEnd());
            }

            @Override
            public void onResigned(RejectedException reason) {
                seen.add("resigned " + reason.code());
            }
        };
    }

    private void append(String name, Acks acks) {
        turn.begin();
        leader.append(
                List.of(new PendingAppend(Batches.opaque(10, 100), acks, TIMEOUT, named(name))),
                turn);
        turn.end();
    }

    @Test
    void acknowledgesRecordsThatWereSyncedBeforeTheSyncRequest() {
        useFsync();
        log.setQuick();
        append("a", Acks.ALL);
        assertThat(seen).contains("a@0");
    }

    @Test
    void aLeaderAloneAcknowledgesAtOnceAndThenWakesReaders() {
        leader.readReplica().addWatcher(watcher());
        append("a", Acks.ALL);
        append("b", Acks.LEADER);
        assertThat(seen)
                .containsExactly("a@0", "sent", "readable to 10", "b@10", "sent", "readable to 20");
    }

    @Test
    void appendsInOneTurnWakeConsumersOnce() {
        leader.readReplica().addWatcher(watcher());
        turn.begin();
        leader.append(
                List.of(new PendingAppend(Batches.opaque(10, 1), Acks.ALL, TIMEOUT, named("a"))),
                turn);
        leader.append(
                List.of(new PendingAppend(Batches.opaque(10, 1), Acks.ALL, TIMEOUT, named("b"))),
                turn);
        turn.end();
        assertThat(seen).containsExactly("a@0", "b@10", "sent", "sent", "readable to 20");
    }

    @Test
    void withFsyncAcknowledgesAndExposesOnlySyncedRecords() {
        useFsync();
        leader.readReplica().addWatcher(watcher());
        append("a", Acks.LEADER);
        append("b", Acks.ALL);
        assertThat(seen).isEmpty();
        assertThat(leader.reads().readableEnd()).isZero();
        log.sync();
        assertThat(seen).containsExactly("a@0", "b@10", "sent", "sent", "readable to 20");
        assertThat(log.syncWaiters()).isZero();
    }

    @Test
    void flushChangeTakesEffectImmediately() {
        useFsync();
        leader.flushChanged(false);
        append("a", Acks.ALL);
        leader.flushChanged(true);
        append("b", Acks.ALL);
        assertThat(seen).containsExactly("a@0", "sent");
        log.sync();
        append("c", Acks.LEADER);
        assertThat(seen).containsExactly("a@0", "sent", "b@10", "sent");
        leader.flushChanged(false);
        assertThat(seen).containsExactly("a@0", "sent", "b@10", "sent", "c@20", "sent");
        append("d", Acks.LEADER);
        assertThat(seen).contains("d@30");
    }

    @Test
    void oneSyncCoversAllAppendsSinceThePreviousOne() {
        useFsync();
        append("a", Acks.ALL);
        append("b", Acks.ALL);
        append("c", Acks.ALL);
        assertThat(log.syncWaiters()).isEqualTo(1);
        log.sync();
        assertThat(seen).contains("a@0", "b@10", "c@20");
    }

    @Test
    void failedSyncFailsPendingAppendsWithUnknownOutcome() {
        useFsync();
        append("a", Acks.ALL);
        log.failAppends(ErrorCode.STORAGE_FAULT);
        log.failSync();
        assertThat(seen).containsExactly("a STORAGE_FAULT", "sent");
    }

    @Test
    void committedDuplicateIsAcknowledgedWithItsOriginalOffset() {
        turn.begin();
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.idempotent(3, 9, 0), Acks.ALL, TIMEOUT, named("a"))),
                turn);
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.idempotent(3, 9, 3), Acks.ALL, TIMEOUT, named("b"))),
                turn);
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.idempotent(3, 9, 0), Acks.ALL, TIMEOUT, named("a"))),
                turn);
        turn.end();
        assertThat(seen).startsWith("a@0", "b@3", "a@0 again");
        assertThat(log.logEndOffset()).isEqualTo(6);
    }

    @Test
    void uncommittedDuplicateWaitsLikeTheOriginal() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        turn.begin();
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.idempotent(3, 9, 0), Acks.ALL, TIMEOUT, named("a"))),
                turn);
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.idempotent(3, 9, 0), Acks.ALL, TIMEOUT, named("a"))),
                turn);
        turn.end();
        assertThat(seen).isEmpty();
        leader.isrChanged(isr(1, List.of(1), 1));
        assertThat(seen).containsExactly("a@0", "a@0 again", "sent", "sent");
    }

    @Test
    void acksOneDoesNotWaitForFollowers() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        append("all", Acks.ALL);
        append("leader", Acks.LEADER);
        assertThat(seen).containsExactly("leader@10", "sent");
    }

    @Test
    void acksZeroDoesNotWait() {
        turn.begin();
        leader.append(
                List.of(new PendingAppend(Batches.opaque(10, 100), Acks.NONE, TIMEOUT, null)),
                turn);
        turn.end();
        assertThat(seen).isEmpty();
        assertThat(leader.reads().readableEnd()).isEqualTo(10);
    }

    @Test
    void rejectsWritesBelowMinIsrAndAppendsNothing() {
        leader = leader(isr(0, List.of(1), 2), false);
        for (Acks acks : Acks.values()) {
            RejectedException e =
                    catchThrowableOfType(
                            RejectedException.class,
                            () ->
                                    leader.append(
                                            List.of(
                                                    new PendingAppend(
                                                            Batches.opaque(1, 1),
                                                            acks,
                                                            TIMEOUT,
                                                            named("a"))),
                                            turn));
            assertThat(e.code()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
            assertThat(e.definite()).isTrue();
            assertThat(e.metadata()).containsEntry("isr", "1").containsEntry("min_isr", "2");
        }
        assertThat(log.logEndOffset()).isZero();
    }

    @Test
    void timedOutAppendFailsWithUnknownOutcome() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        turn.begin();
        leader.append(
                List.of(new PendingAppend(Batches.opaque(1, 1), Acks.ALL, TIMEOUT, named("late"))),
                turn);
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.opaque(1, 1), Acks.ALL, TIMEOUT / 2, named("soon"))),
                turn);
        turn.end();
        clock.advance(Duration.ofNanos(TIMEOUT / 2));
        loop.runDue();
        assertThat(seen).containsExactly("soon NOT_ENOUGH_REPLICAS_AFTER_APPEND", "sent");
        clock.advance(Duration.ofNanos(TIMEOUT / 2));
        loop.runDue();
        assertThat(seen).contains("late NOT_ENOUGH_REPLICAS_AFTER_APPEND");
    }

    @Test
    void resigningFailsPendingAppendsAndNotifiesConsumers() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        leader.readReplica().addWatcher(watcher());
        append("a", Acks.ALL);
        leader.resign(new RejectedException(ErrorCode.NOT_LEADER, "moved"));
        leader.resign(new RejectedException(ErrorCode.NO_LEADER, "again"));
        assertThat(seen).containsExactly("a NOT_LEADER", "sent", "resigned NOT_LEADER");
    }

    @Test
    void aHighWatermarkAfterTheLogEndAcknowledgesNothing() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        append("a", Acks.ALL);
        log.truncateTo(0);

        leader.isrChanged(isr(1, List.of(1), 1));

        assertThat(log.breaker().isTripped()).isTrue();
        assertThat(leader.reads().highWatermark()).isZero();
        leader.resign(log.breaker().reason().orElseThrow());
        assertThat(seen).containsExactly("a STORAGE_FAULT", "sent");
    }

    @Test
    void resignedLeaderRejectsAppendsAndReads() {
        leader.resign(new RejectedException(ErrorCode.NOT_LEADER, "moved"));
        assertThat(leader.isLeading()).isFalse();
        RejectedException refused =
                catchThrowableOfType(RejectedException.class, () -> append("a", Acks.ALL));
        assertThat(refused.code()).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(refused.definite()).isTrue();
        assertThat(log.logEndOffset()).isZero();
        assertThat(catchThrowableOfType(RejectedException.class, () -> leader.reads().read(0, 10)))
                .isNotNull();
        assertThat(catchThrowableOfType(RejectedException.class, leader.reads()::latestOffset))
                .isNotNull();
        assertThat(
                        catchThrowableOfType(
                                RejectedException.class,
                                () -> leader.readReplica().addWatcher(watcher())))
                .isNotNull();
    }

    @Test
    void readsEndAtTheHighWatermark() {
        append("a", Acks.ALL);
        leader.isrChanged(isr(1, List.of(1, 2), 1));
        append("b", Acks.ALL);
        try (LogSlice slice = leader.reads().read(0, 1 << 20)) {
            assertThat(slice.nextOffset()).isEqualTo(10);
        }
        try (LogSlice slice = leader.reads().read(15, 1 << 20)) {
            assertThat(slice.sizeBytes()).as("written, not committed: no error").isZero();
        }
        assertThat(leader.reads().latestOffset()).isEqualTo(10);
    }

    @Test
    void offsetsThatDoNotExistAreOutOfRange() {
        append("a", Acks.ALL);
        append("b", Acks.ALL);
        log.removeBefore(10);
        for (long offset : new long[] {-1, 9, 21}) {
            RejectedException e =
                    catchThrowableOfType(
                            RejectedException.class,
                            () -> leader.reads().read(offset, 100).close());
            assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
            assertThat(e.metadata())
                    .containsEntry("log_start", "10")
                    .containsEntry("log_end", "20");
        }
        assertThat(leader.reads().earliestOffset()).isEqualTo(10);
    }

    /** Rule 28: a consumer that believed it would reset its offset, and rewind its group. */
    @Test
    void leaderWithoutControllerDoesNotReportLaterOffsetsOutOfRange() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        append("a", Acks.ALL);
        leader.updateControllerLost(true);
        assertThat(refusalOf(11)).isEqualTo(ErrorCode.QUORUM_LOST);
        assertThat(refusalOf(-1)).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        leader.updateControllerLost(false);
        assertThat(refusalOf(11)).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    /** KIP-320. */
    @Test
    void rejectsConsumersThatKnowANewerLeaderEpoch() {
        leader = leader(isr(0, List.of(1, 2), 1), false);
        int epoch = leader.leaderEpoch();
        leader.reads().checkKnows(epoch);
        assertThat(
                        catchThrowableOfType(
                                        RejectedException.class,
                                        () -> leader.reads().checkKnows(epoch + 1))
                                .code())
                .isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }

    private ErrorCode refusalOf(long offset) {
        return catchThrowableOfType(
                        RejectedException.class, () -> leader.reads().checkOffset(offset))
                .code();
    }

    /** R5. */
    @Test
    void newLeaderIsUnreadableUntilHighWatermarkReachesEpochStart() {
        append("a", Acks.ALL);
        leader = leader(isr(0, List.of(1, 2), 1), false);
        assertThat(leader.reads().readableEnd()).isEqualTo(-1);
        RejectedException e =
                catchThrowableOfType(RejectedException.class, leader.reads()::latestOffset);
        assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);
        assertThat(leader.reads().hasRecordsOrError(5, Isolation.READ_UNCOMMITTED)).isFalse();
        leader.isrChanged(isr(1, List.of(1), 1));
        assertThat(leader.reads().latestOffset()).isEqualTo(10);
    }

    private ReplicaLink follower() {
        return new ReplicaLink() {
            @Override
            public void onTaken(long fromOffset) {
                seen.add("pushed from " + fromOffset);
            }

            @Override
            public void onAppended() {}

            @Override
            public void onWatermarksMoved() {
                seen.add("told " + leader.reads().highWatermark());
            }

            @Override
            public void onDiverged(int epoch, long endOffset) {}

            @Override
            public void onEnded(RejectedException reason) {}
        };
    }

    private void commitWith(int minimum) {
        leader = leader(isr(0, List.of(1, 2), minimum), false);
        leader.subscribe(new ReplicaSubscription(2, 0, 1, 5, 0, -1), follower());
        append("a", Acks.ALL);
        leader.acknowledged(new LeaderInput.Acknowledged(2, 0, 1, 5, 10, 0, false));
    }

    @Test
    void deletionCompletesOnceTheFollowerHasDeletedToo() {
        commitWith(2);
        CompletableFuture<Long> deletion = leader.deleteRecords(6);
        leader.acknowledged(new LeaderInput.Acknowledged(2, 0, 1, 5, 10, 5, false));
        assertThat(deletion).isNotDone();

        leader.acknowledged(new LeaderInput.Acknowledged(2, 0, 1, 5, 10, 6, false));
        assertThat(deletion).isCompletedWithValue(6L);
    }

    @Test
    void aDeletionBelowTheMinimumIsrIsRejectedAndDeletesNothing() {
        commitWith(2);
        leader.isrChanged(isr(1, List.of(1), 2));

        assertThatThrownBy(() -> leader.deleteRecords(6).join())
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS));
        assertThat(log.logStartOffset()).isZero();
    }

    @Test
    void anUnconfirmedDeletionFailsWithAnUnknownOutcome() {
        assertUnconfirmed(() -> leader.isrChanged(isr(1, List.of(1), 2)), "min.insync.replicas");
        assertUnconfirmed(
                () -> leader.resign(new RejectedException(ErrorCode.NOT_LEADER, "moved")),
                "the leader changed");
        assertUnconfirmed(
                () -> {
                    clock.advance(Duration.ofSeconds(10));
                    loop.runDue();
                },
                "within 10 s");
    }

    private void assertUnconfirmed(Runnable event, String cause) {
        log = MemoryLog.of(LogConfig.defaults());
        commitWith(2);
        CompletableFuture<Long> deletion = leader.deleteRecords(6);
        event.run();

        assertThat(deletion).isDone();
        assertThatThrownBy(deletion::join)
                .cause()
                .hasMessageContaining(cause)
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.definite()).isFalse());
    }

    @Test
    void sendsHighWatermarkWithTheNextRecordOrTick() {
        commitWith(1);
        assertThat(seen).containsExactly("pushed from 0", "a@0", "sent");
        leader.tick();
        assertThat(seen).endsWith("told 10");
    }

    /** As the next leader it could not work out the high watermark, and consumers would wait. */
    @Test
    void sendsHighWatermarkImmediatelyAtMinIsr() {
        commitWith(2);
        assertThat(seen).containsExactly("pushed from 0", "a@0", "sent", "told 10");
    }
}
