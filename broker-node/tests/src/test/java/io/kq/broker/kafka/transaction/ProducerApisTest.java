package io.kq.broker.kafka.transaction;

import static io.kq.kafka.shaded.common.protocol.Errors.CLUSTER_AUTHORIZATION_FAILED;
import static io.kq.kafka.shaded.common.protocol.Errors.CONCURRENT_TRANSACTIONS;
import static io.kq.kafka.shaded.common.protocol.Errors.COORDINATOR_LOAD_IN_PROGRESS;
import static io.kq.kafka.shaded.common.protocol.Errors.COORDINATOR_NOT_AVAILABLE;
import static io.kq.kafka.shaded.common.protocol.Errors.GROUP_AUTHORIZATION_FAILED;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_GROUP_ID;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_PRODUCER_EPOCH;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_PRODUCER_ID_MAPPING;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_REQUEST;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_TRANSACTION_TIMEOUT;
import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_TXN_STATE;
import static io.kq.kafka.shaded.common.protocol.Errors.NOT_COORDINATOR;
import static io.kq.kafka.shaded.common.protocol.Errors.OPERATION_NOT_ATTEMPTED;
import static io.kq.kafka.shaded.common.protocol.Errors.PRODUCER_FENCED;
import static io.kq.kafka.shaded.common.protocol.Errors.TOPIC_AUTHORIZATION_FAILED;
import static io.kq.kafka.shaded.common.protocol.Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
import static io.kq.kafka.shaded.common.protocol.Errors.UNKNOWN_TOPIC_OR_PARTITION;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.kafka.testing.TransactionMessages;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.broker.request.log.ProducerIds;
import io.kq.broker.request.transaction.ClusterPorts;
import io.kq.kafka.shaded.common.message.EndTxnResponseData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingWork;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** The requests of a transactional producer to its coordinator, at every version. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProducerApisTest {

    private final TransactionNode node = new TransactionNode();
    private final TransactionWire wire = node.wire();

    @AfterAll
    void stop() {
        node.close();
    }

    /** The request needs the permission on its transactional id, and the id's coordinator. */
    private void assertGuarded(ApiMessage request, int version) {
        node.wire("nobody").fail(request, version, TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        node.elsewhere().fail(request, version, NOT_COORDINATOR);
    }

    private static Errors fenced(int version, int firstWithProducerFenced) {
        return version >= firstWithProducerFenced ? PRODUCER_FENCED : INVALID_PRODUCER_EPOCH;
    }

    @TestFactory
    Stream<DynamicTest> findsTheCoordinator() {
        return wire.everyVersion(
                ApiKeys.FIND_COORDINATOR,
                (version, id) -> {
                    // Version 0 has no key type.
                    int sent = Math.max(1, version);
                    ApiMessage request = TransactionMessages.findCoordinator(id, sent);
                    assertThat(
                                    node.elsewhere()
                                            .call(request, sent, FindCoordinatorResponseData.class)
                                            .toString())
                            .contains("broker-0");
                    node.wire("nobody").fail(request, sent, TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
                    wire.fail(TransactionMessages.findCoordinator("", sent), sent, INVALID_REQUEST);
                });
    }

    @TestFactory
    Stream<DynamicTest> initializesAndFences() {
        return wire.everyVersion(
                ApiKeys.INIT_PRODUCER_ID,
                (version, id) -> {
                    assertGuarded(TransactionMessages.init(id), version);
                    for (String invalid : List.of("", "a\nb", "x".repeat(1_001))) {
                        wire.fail(TransactionMessages.init(invalid), version, INVALID_REQUEST);
                    }
                    for (int timeout : List.of(-1, 0, TransactionNode.TIMEOUT_MILLIS_MAX + 1)) {
                        wire.fail(
                                TransactionMessages.init(id).setTransactionTimeoutMs(timeout),
                                version,
                                INVALID_TRANSACTION_TIMEOUT);
                    }
                    TransactionMessages zombie = wire.open(id);

                    InitProducerIdResponseData next =
                            wire.call(
                                    TransactionMessages.init(id),
                                    version,
                                    InitProducerIdResponseData.class);

                    assertThat(next.producerId()).isEqualTo(zombie.producerId());
                    assertThat(next.producerEpoch()).isEqualTo((short) 2);
                    assertThat(node.lastMarkers.values())
                            .contains(
                                    new TransactionMarker(
                                            zombie.producerId(), (short) 1, false, 1));
                    assertThat(node.policy.auditLines())
                            .anyMatch(line ->
                                    line.contains("transactional_id:" + id)
                                            && line.contains("change"));
                    if (version >= 3) {
                        InitProducerIdRequestData recover =
                                TransactionMessages.init(id).setProducerId(zombie.producerId());
                        wire.fail(recover, version, INVALID_REQUEST);
                        wire.fail(
                                recover.setProducerEpoch(zombie.epoch()),
                                version,
                                fenced(version, 4));
                        wire.succeed(recover.setProducerEpoch(next.producerEpoch()), version);
                    }
                });
    }

    @TestFactory
    Stream<DynamicTest> givesIdsToIdempotentProducers() {
        return wire.everyVersion(
                ApiKeys.INIT_PRODUCER_ID,
                (version, id) -> {
                    InitProducerIdRequestData idempotent = TransactionMessages.init(null);
                    ProducerIds working = node.producerIds;
                    node.producerIds =
                            () ->
                                    failedFuture(
                                            new RejectedException(
                                                    ErrorCode.NOT_CONTROLLER, "none"));
                    wire.fail(idempotent, version, COORDINATOR_LOAD_IN_PROGRESS);
                    wire.fail(
                            TransactionMessages.init(id + "-new"),
                            version,
                            COORDINATOR_NOT_AVAILABLE);
                    node.producerIds =
                            () ->
                                    failedFuture(
                                            new RejectedException(
                                                    ErrorCode.PERMISSION_DENIED, "no"));
                    wire.fail(idempotent, version, CLUSTER_AUTHORIZATION_FAILED);

                    node.producerIds = () -> completedFuture(77L);
                    if (version >= 3) {
                        wire.fail(idempotent.setProducerId(5), version, INVALID_REQUEST);
                        idempotent.setProducerEpoch((short) 9);
                    }
                    assertThat(wire.call(idempotent, version, InitProducerIdResponseData.class))
                            .isEqualTo(new InitProducerIdResponseData().setProducerId(77));
                    node.producerIds = working;
                });
    }

    @TestFactory
    Stream<DynamicTest> addsAllPartitionsOrNone() {
        return wire.everyVersion(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                (version, id) -> {
                    TransactionMessages producer = wire.init(id);
                    assertGuarded(producer.addPartitions("a"), version);
                    node.policy
                            .allow(id, AclOperation.WRITE, Resource.transactionalId(id))
                            .allow(id, AclOperation.WRITE, Resource.topic("a"));
                    node.wire(id)
                            .fail(
                                    producer.addPartitions("a", "b"),
                                    version,
                                    OPERATION_NOT_ATTEMPTED,
                                    TOPIC_AUTHORIZATION_FAILED);
                    wire.fail(
                            producer.addPartitions("a", "absent"),
                            version,
                            OPERATION_NOT_ATTEMPTED,
                            UNKNOWN_TOPIC_OR_PARTITION);
                    wire.fail(
                            new TransactionMessages(id, -5, (short) 0).addPartitions("a"),
                            version,
                            INVALID_PRODUCER_ID_MAPPING);
                    assertThat(wire.describe(producer).transactionState()).isEqualTo("Empty");

                    wire.succeed(producer.addPartitions("a", "b"), version);
                    assertThat(wire.describe(producer).topics()).hasSize(2);

                    wire.init(id);
                    wire.fail(producer.addPartitions("a"), version, fenced(version, 2));
                });
    }

    @TestFactory
    Stream<DynamicTest> addsAGroup() {
        return wire.everyVersion(
                ApiKeys.ADD_OFFSETS_TO_TXN,
                (version, id) -> {
                    TransactionMessages producer = wire.init(id);
                    assertGuarded(producer.addGroup(id), version);
                    node.policy.allow(id, AclOperation.WRITE, Resource.transactionalId(id));
                    node.wire(id).fail(producer.addGroup(id), version, GROUP_AUTHORIZATION_FAILED);
                    wire.fail(producer.addGroup(""), version, INVALID_GROUP_ID);

                    wire.succeed(producer.addGroup(id), version);
                    assertThat(node.requests().admin().describe(wire.context(), id).join().groups())
                            .containsExactly(id);

                    wire.init(id);
                    wire.fail(producer.addGroup(id), version, fenced(version, 2));
                });
    }

    @TestFactory
    Stream<DynamicTest> endsATransaction() {
        return wire.everyVersion(
                ApiKeys.END_TXN,
                (version, id) -> {
                    Errors notOpen = version >= 5 ? CONCURRENT_TRANSACTIONS : INVALID_TXN_STATE;
                    wire.fail(wire.init(id).end(true), version, notOpen);
                    TransactionMessages producer = wire.open(id);
                    assertGuarded(producer.end(true), version);

                    EndTxnResponseData response =
                            wire.call(producer.end(true), version, EndTxnResponseData.class);

                    short epoch = (short) (version >= 5 ? producer.epoch() + 1 : producer.epoch());
                    assertThat(response)
                            .isEqualTo(
                                    version >= 5
                                            ? new EndTxnResponseData()
                                                    .setProducerId(producer.producerId())
                                                    .setProducerEpoch(epoch)
                                            : new EndTxnResponseData());
                    wire.awaitState(producer, "CompleteCommit");
                    assertThat(node.lastMarkers.values())
                            .contains(new TransactionMarker(producer.producerId(), epoch, true, 1));
                    assertThat(wire.call(producer.end(true), version, EndTxnResponseData.class))
                            .isEqualTo(response);
                    wire.fail(producer.end(false), version, INVALID_TXN_STATE);
                    wire.init(id);
                    wire.fail(producer.end(true), version, fenced(version, 2));
                });
    }

    @Test
    void aCommitThatOvertakesItsRecordsMayBeRepeatedOnce() {
        HandlerDriver connection = wire.driver(ApiKeys.END_TXN.id);
        Function<TransactionMessages, Errors> commit =
                producer ->
                        Errors.forCode(
                                connection
                                        .call(producer.end(true), 5, EndTxnResponseData.class)
                                        .errorCode());
        TransactionMessages overtaking = wire.init("overtaking");
        assertThat(commit.apply(overtaking)).isEqualTo(CONCURRENT_TRANSACTIONS);
        wire.succeed(overtaking.addPartitions("a"), 3);
        assertThat(commit.apply(overtaking)).isEqualTo(Errors.NONE);

        TransactionMessages empty = wire.init("overtaking");
        assertThat(commit.apply(empty)).isEqualTo(CONCURRENT_TRANSACTIONS);
        assertThat(commit.apply(empty)).isEqualTo(INVALID_TXN_STATE);
    }

    @Test
    void aLeaderEnlistsOnlyPartitionsOfTopicsThatItKnows() {
        TransactionMessages producer = wire.init("enlisting");
        Function<TopicIdPartition, CompletableFuture<Integer>> enlist =
                partition ->
                        node.router.enlist(
                                producer.id(),
                                producer.producerId(),
                                producer.epoch(),
                                partition,
                                false,
                                false);

        assertThat(enlist.apply(new TopicIdPartition(InMemoryGroups.A, 1)).join()).isEqualTo(1);
        assertThatThrownBy(enlist.apply(new TopicIdPartition(new UUID(9, 9), 0))::join)
                .hasMessageContaining("does not exist");
    }

    @Test
    void aTopicCountsAsDeletedOnlyInMetadataThatWouldHaveIt() {
        ClusterPorts ports =
                new ClusterPorts(
                        node.router,
                        (partition, marker, epochBumped) -> completedFuture(null),
                        node.producerIds,
                        new PendingWork(Clock.system()));
        long index = node.shard.image().index();

        assertThat(ports.isDeleted(new UUID(9, 9), index)).isTrue();
        assertThat(ports.isDeleted(new UUID(9, 9), index + 1)).isFalse();
        assertThat(ports.isDeleted(InMemoryGroups.A, index)).isFalse();
    }
}
