package io.kq.broker.request.share;

import static io.kq.broker.partition.core.share.AcknowledgeType.ACCEPT;
import static io.kq.broker.partition.core.share.AcknowledgeType.REJECT;
import static io.kq.broker.partition.core.share.AcknowledgeType.RELEASE;
import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.capacity.Store;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareRead;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The request layer over real logs on one node, with a coordinator that the test controls. */
class ShareRequestsTest {

    private static final String GROUP = "workers";
    private static final Duration LONG = Duration.ofMinutes(5);

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TestPolicy policy = new TestPolicy();
    private final RequestContext root = policy.context(TestPolicy.ROOT);

    private final Map<TopicIdPartition, ShareStart> starts = new ConcurrentHashMap<>();
    private Path directory;
    private LoneShareNode node;
    private ShareRequests shares;
    private TopicIdPartition jobs;

    @BeforeEach
    void start(@TempDir Path temporary) {
        directory = temporary;
        metadata.broker(1, 2001, 1);
        metadata.broker(2, 2002, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_3);
        jobs = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        starts.put(jobs, new ShareStart(1, 0));
        startNode();
    }

    private void startNode() {
        node = new LoneShareNode(directory, metadata, starts);
        shares = node.shares;
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void produce(int count) {
        produce(count, 1);
    }

    private void produce(int count, long timestamp) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        for (int i = 0; i < count; i++) {
            batch.append(timestamp, i == 0 ? null : new byte[0], new byte[100]);
        }
        new StateLog(node.leader("jobs"), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
    }

    private CompletableFuture<ShareFetchResult> startFetch(
            RequestContext context, String member, int recordsMax, int bytesMin) {
        return shares.session(new Member(context, GROUP, member))
                .fetch(
                        context,
                        List.of(jobs),
                        new ShareFetchLimits(
                                recordsMax, false, bytesMin, 1 << 20, LONG, false, false));
    }

    private CompletableFuture<ShareFetchResult> startFetch(String member) {
        return startFetch(root, member, 500, 1);
    }

    private static ShareRead read(CompletableFuture<ShareFetchResult> fetch) {
        List<ShareRead> reads = fetch.orTimeout(1, TimeUnit.MINUTES).join().reads();
        reads.forEach(read -> read.slice().close());
        assertThat(reads).hasSize(1);
        return reads.get(0);
    }

    private static void assertAcquired(
            CompletableFuture<ShareFetchResult> fetch, long first, long last, int deliveries) {
        ShareRead read = read(fetch);
        assertThat(read.failure()).isNull();
        assertThat(read.acquired()).containsExactly(new AcquiredRange(first, last, deliveries));
    }

    private Optional<ErrorCode> acknowledge(
            String member, long first, long last, AcknowledgeType type) {
        return shares
                .acknowledge(
                        root,
                        GROUP,
                        member,
                        Map.of(jobs, List.of(new Acknowledgement(first, last, type))))
                .join()
                .values()
                .stream()
                .map(RejectedException::code)
                .findAny();
    }

    private ShareBacklog backlog() {
        return requireNonNull(
                requireNonNull(shares.describe(GROUP, Set.of(jobs)).join().get(jobs)).backlog());
    }

    private long used(Store kind) {
        return requireNonNull(node.stores.read().get(kind)).used();
    }

    @Test
    void aWaitingFetchWakesOnRecordsAReleaseAFreedLimitAndAClosedSession() {
        CompletableFuture<ShareFetchResult> first = startFetch("a");
        produce(100);
        assertAcquired(first, 0, 99, 1);
        produce(5);
        CompletableFuture<ShareFetchResult> second = startFetch("b");
        assertThat(second).isNotDone();
        assertThat(acknowledge("a", 3, 3, RELEASE)).isEmpty();
        assertAcquired(second, 3, 3, 2);
        CompletableFuture<ShareFetchResult> third = startFetch("b");
        assertThat(acknowledge("a", 4, 99, ACCEPT)).isEmpty();
        assertAcquired(third, 100, 104, 1);
        CompletableFuture<ShareFetchResult> fourth = startFetch("b");
        shares.release(new Member(root, GROUP, "a"));
        assertAcquired(fourth, 0, 2, 2);
        assertThat(backlog())
                .isEqualTo(
                        new ShareBacklog(
                                0,
                                105,
                                0,
                                9,
                                9,
                                0,
                                0,
                                new ShareTotals(96, 4, 0, 0, 0),
                                0,
                                Deferred.NONE));
    }

    @Test
    void withKeyOrderALockOutlivesItsLeaderUntilItsMemberHasLeft() {
        metadata.metadataVersion(FeatureLevel.METADATA_0_4);
        metadata.groupConfig(GROUP, "share.ordering", "key");
        produce(3);
        assertAcquired(startFetch("a"), 0, 1, 1);
        metadata.lead("jobs", 0, 1, List.of(1));
        eventually("the next leader", () -> node.leader("jobs").leaderEpoch() == 1);

        assertThat(acknowledge("a", 0, 0, ACCEPT)).isEmpty();
        assertThat(backlog().acquired()).isOne();
        shares.cleanUp();
        assertAcquired(startFetch("b"), 1, 1, 2);

        stop();
        startNode();
        eventually("the inherited lock", () -> backlog().acquired() == 1);
        assertThatThrownBy(() -> shares.release(new Member(root, GROUP, "b", "User:other")))
                .hasMessageContaining("another principal");
        shares.endBackoffs(GROUP, starts).join();
        assertAcquired(startFetch("c"), 1, 1, 2);
    }

    @Test
    @Tag("heavy")
    void anExpiredLockWakesAWaitingFetch() {
        metadata.groupConfig(GROUP, "share.record.lock.duration.ms", "1000");
        produce(1);
        assertAcquired(startFetch("a"), 0, 0, 1);
        assertAcquired(startFetch("b"), 0, 0, 2);
        assertThat(acknowledge("a", 0, 0, ACCEPT)).contains(ErrorCode.INVALID_RECORD_STATE);
    }

    @Test
    void aFetchThatOutwaitedTheLeaseRedeliversOnlyAfterAnotherWrite() {
        // Longer than the lease, even with jitter.
        metadata.groupConfig(GROUP, "share.release.backoff.mode", "fixed");
        metadata.groupConfig(GROUP, "share.release.backoff.ms", "300");
        produce(1);
        assertAcquired(startFetch("a"), 0, 0, 1);
        CompletableFuture<ShareFetchResult> waiting = startFetch("b");
        // Node 2 never fetches, so no write is committed.
        metadata.lead(ShareStateTopic.NAME, 0, 1, List.of(1, 2), List.of(1, 2));
        eventually("the next leader", () -> node.leader(ShareStateTopic.NAME).leaderEpoch() == 1);
        CompletableFuture<?> released =
                shares.acknowledge(
                        root,
                        GROUP,
                        "a",
                        Map.of(jobs, List.of(new Acknowledgement(0, 0, RELEASE))));
        eventually("the acquisition", () -> backlog().totals().redelivered() == 1);
        assertThat(waiting).isNotDone();

        metadata.lead(ShareStateTopic.NAME, 0, 1, List.of(1));
        assertAcquired(waiting, 0, 0, 2);
        released.join();
    }

    @Test
    void aDurationStartsAtTheFirstRecordThatIsYoungEnough() {
        metadata.groupConfig(GROUP, "share.auto.offset.reset", "by_duration:PT1H");
        starts.put(jobs, new ShareStart(1, ShareStart.BY_CONFIG));
        long now = Clock.system().epochMillis();
        produce(3, now - Duration.ofHours(2).toMillis());
        produce(2, now - Duration.ofMinutes(10).toMillis());
        assertAcquired(startFetch("a"), 3, 4, 1);
    }

    @Test
    void aFetchSendsOnlyItsBatchesAndWaitsForItsMinimum() {
        CompletableFuture<ShareFetchResult> fetch = startFetch(root, "a", 3, 1_000);
        produce(2);
        produce(2);
        assertThat(fetch).isNotDone();
        produce(20);
        assertThat(read(fetch).slice().nextOffset()).isEqualTo(4);
        assertThat(read(startFetch("a")).slice().baseOffset()).isEqualTo(4);
    }

    @Test
    void aCancelledOrUnsentFetchCountsNoDelivery() {
        startFetch("a").cancel(false);
        CompletableFuture<Boolean> news =
                shares.session(new Member(root, GROUP, "a"))
                        .awaitRecords(root, List.of(jobs), LONG);
        produce(2);
        assertThat(news.join()).isTrue();
        startFetch("a").join().giveBack();
        assertAcquired(startFetch("b"), 0, 1, 1);
    }

    @Test
    void aRevokedPermissionEndsAWaitingFetchWithoutRecords() {
        policy.allow("ann", AclOperation.READ, Resource.group(GROUP))
                .allow("ann", AclOperation.READ, Resource.topic("jobs"));
        CompletableFuture<ShareFetchResult> fetch = startFetch(policy.context("ann"), "a", 10, 1);
        policy.revoke("ann", AclOperation.READ, Resource.group(GROUP));
        produce(1);
        assertThat(requireNonNull(read(fetch).failure()).code())
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertAcquired(startFetch("b"), 0, 0, 1);
    }

    @Test
    void aMemberOverItsQuotaAcquiresNothing() {
        policy.quota(TestPolicy.ROOT, QuotaKind.CONSUMER_BYTE_RATE, 10);
        produce(50);
        produce(1);
        assertAcquired(startFetch("a"), 0, 49, 1);
        ShareFetchResult throttled = startFetch("a").join();
        assertThat(throttled.reads()).isEmpty();
        assertThat(throttled.throttle()).isPositive();
    }

    @Test
    void sessionsAreLimitedAndAReplacedOneKeepsItsRecords() {
        produce(1);
        ShareSession old = shares.open(root, GROUP, "a");
        assertAcquired(startFetch("a"), 0, 0, 1);
        shares.open(root, GROUP, "b");
        assertThatThrownBy(() -> shares.open(root, GROUP, "c"))
                .hasMessageContainingAll("limit of 2", "group.share.max.share.sessions");
        ShareSession replacement = shares.open(root, GROUP, "a");
        old.close();
        assertThat(acknowledge("a", 0, 0, ACCEPT)).isEmpty();
        replacement.close();
        assertThat(shares.open(root, GROUP, "c").isOpen()).isTrue();
    }

    @Test
    void anotherPrincipalCannotUseAMembersSession() {
        policy.allow("ann", AclOperation.READ, Resource.group(GROUP))
                .allow("ann", AclOperation.READ, Resource.topic("jobs"));
        RequestContext ann = policy.context("ann");
        produce(1);
        assertAcquired(startFetch("a"), 0, 0, 1);
        var reject = Map.of(jobs, List.of(new Acknowledgement(0, 0, REJECT)));
        Member forwarded = new Member(root.asInternal("peer"), GROUP, "a", "User:ann");
        Stream.<ThrowingCallable>of(
                        () -> shares.open(ann, GROUP, "a"),
                        () -> shares.find(ann, GROUP, "a"),
                        () -> shares.acknowledge(ann, GROUP, "a", reject).join(),
                        () -> shares.session(forwarded),
                        () -> shares.release(forwarded))
                .forEach(
                        call -> assertThatThrownBy(call).hasMessageContaining("another principal"));
        assertThat(acknowledge("a", 0, 0, ACCEPT)).isEmpty();
    }

    @Test
    void aNewLeaderContinuesFromTheStoredState() {
        produce(4);
        assertAcquired(startFetch("a"), 0, 3, 1);
        assertThat(acknowledge("a", 0, 1, ACCEPT)).isEmpty();
        CompletableFuture<ShareFetchResult> waiting = startFetch("a");
        metadata.lead("jobs", 0, 2, List.of(1, 2), List.of(1, 2));
        assertThat(requireNonNull(read(waiting).failure()).code()).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(acknowledge("a", 2, 3, ACCEPT)).contains(ErrorCode.NOT_LEADER);
        metadata.lead("jobs", 0, 1, List.of(1));
        eventually("the next leader", () -> node.leader("jobs").leaderEpoch() == 2);
        assertThat(acknowledge("a", 2, 3, ACCEPT)).contains(ErrorCode.INVALID_RECORD_STATE);
        assertAcquired(startFetch("a"), 2, 3, 1);
    }

    @Test
    void aRestartedNodeReadsItsStateAndItsRecordsFromTheDisk() {
        IntStream.range(0, 5).forEach(batch -> produce(4));
        assertAcquired(startFetch(root, "a", 8, 1), 0, 7, 1);
        assertThat(acknowledge("a", 0, 5, ACCEPT)).isEmpty();
        stop();
        startNode();
        assertThat(node.leader("jobs").reads().isHot(6)).isFalse();
        assertAcquired(startFetch(root, "b", 4, 1), 6, 11, 1);
        assertAcquired(startFetch("c"), 12, 19, 1);
    }

    @Test
    void stateBeyondTheEndOfTheLogIsTruncated() {
        produce(2);
        assertAcquired(startFetch("a"), 0, 1, 1);
        ShareKey key = new ShareKey(GROUP, jobs);
        StateOwner owner =
                shares.node()
                        .apply(0, List.of(StateCommand.claim(key, 1, 0)))
                        .join()
                        .get(0)
                        .state()
                        .owner();
        byte[] longer = SnapshotCodec.bytes(ShareSnapshot.startingAt(9, 0));
        shares.node().apply(0, List.of(StateCommand.write(key, owner.at(1), longer))).join();
        metadata.lead("jobs", 0, 1, List.of(1));
        eventually("the next leader", () -> node.leader("jobs").leaderEpoch() == 1);
        produce(10);
        assertAcquired(startFetch("a"), 2, 11, 1);
    }

    @Test
    void withoutAnOffsetAGroupStartsWhereItsFirstFetchFoundTheEnd() {
        starts.put(jobs, new ShareStart(1, ShareStart.BY_CONFIG));
        produce(3);
        assertThat(backlog().startOffset()).isEqualTo(-1);
        CompletableFuture<ShareFetchResult> fetch = startFetch("a");
        produce(2);
        assertAcquired(fetch, 3, 4, 1);
    }

    @Test
    void retentionMovesTheStartOffset() {
        produce(4);
        produce(4);
        assertAcquired(startFetch(root, "a", 1, 1), 0, 3, 1);
        shares.release(new Member(root, GROUP, "a"));
        node.leader("jobs").deleteRecords(6).join();
        assertAcquired(startFetch("a"), 6, 7, 1);
        assertThat(backlog().totals().deleted()).isEqualTo(6);
    }

    @Test
    void aResetAppliesToTheNextMemberAndADeletionRemovesAllState() {
        produce(4);
        assertAcquired(startFetch("a"), 0, 3, 1);
        assertThat(acknowledge("a", 0, 3, ACCEPT)).isEmpty();
        shares.release(new Member(root, GROUP, "a"));
        starts.put(jobs, new ShareStart(2, 1));
        assertThat(backlog().backlog()).isEqualTo(3);
        assertAcquired(startFetch("a"), 1, 3, 1);
        shares.release(new Member(root, GROUP, "a"));
        shares.cleanUp();
        shares.sweep().join();
        assertThat(used(Store.SHARE_STATES)).isPositive();

        starts.clear();
        shares.cleanUp();
        shares.sweep().join();
        assertThat(
                        Stream.of(Store.SHARE_STATES, Store.SHARE_PARTITIONS, Store.SHARE_RECORDS)
                                .map(this::used))
                .containsOnly(0L);
        assertThat(requireNonNull(read(startFetch("a")).failure()).code())
                .isEqualTo(ErrorCode.GROUP_NOT_FOUND);
    }

    @Test
    void theStateOfADeletedTopicIsRemoved() {
        produce(1);
        assertAcquired(startFetch("a"), 0, 0, 1);
        metadata.delete("jobs");
        shares.cleanUp();
        shares.sweep().join();
        assertThat(used(Store.SHARE_STATES)).isZero();
    }

    @Test
    @Tag("heavy")
    void aDeadLetterThatCannotBeWrittenIsReportedKeptAndHoldsUpNoOther() {
        metadata.groupConfig(GROUP, "errors.deadletterqueue.topic.name", "dlq.jobs");
        metadata.groupConfig(GROUP, "errors.deadletterqueue.copy.record.enable", "true");
        metadata.topic(
                "dlq.jobs",
                Map.of("errors.deadletterqueue.group.enable", "true", "cleanup.policy", "compact"),
                1);
        produce(4); // A compacted topic rejects the first, which has no key.
        assertAcquired(startFetch("a"), 0, 3, 1);
        assertThat(acknowledge("a", 0, 3, REJECT)).isEmpty();
        eventually(
                "a reported failure",
                () -> shares.reports().get(0).deadLetterProblem().isPresent());
        eventually("the other dead letters", () -> backlog().totals().deadLettered() == 3);
        assertThat(backlog().archiving()).isEqualTo(1);

        metadata.lead("jobs", 0, 1, List.of(1));
        eventually("the next leader", () -> node.leader("jobs").leaderEpoch() == 1);
        metadata.delete("dlq.jobs");
        metadata.topic("dlq.jobs", Map.of("errors.deadletterqueue.group.enable", "true"), 1);
        shares.cleanUp();
        shares.sweep().join();
        eventually(
                "the last dead letter", () -> node.leader("dlq.jobs").reads().highWatermark() > 0);
        eventually("no unfinished record", () -> backlog().startOffset() == 4);
    }
}
