package io.kq.broker.kafka.transaction;

import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_REGULAR_EXPRESSION;
import static io.kq.kafka.shaded.common.protocol.Errors.NOT_COORDINATOR;
import static io.kq.kafka.shaded.common.protocol.Errors.PRODUCER_FENCED;
import static io.kq.kafka.shaded.common.protocol.Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
import static io.kq.kafka.shaded.common.protocol.Errors.TRANSACTIONAL_ID_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.TransactionMessages;
import io.kq.broker.request.Resource;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.kafka.shaded.common.message.ListTransactionsRequestData;
import io.kq.kafka.shaded.common.message.ListTransactionsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.AclOperation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Describing, listing and aborting transactions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionAdminApisTest {

    private final TransactionNode node = new TransactionNode();
    private final TransactionWire wire = node.wire();

    @AfterAll
    void stop() {
        node.close();
    }

    private static List<String> list(
            TransactionWire from, ListTransactionsRequestData request, int version, String prefix) {
        return from
                .call(request, version, ListTransactionsResponseData.class)
                .transactionStates()
                .stream()
                .filter(one -> one.transactionalId().startsWith(prefix))
                .map(one ->
                        one.transactionalId().substring(prefix.length())
                                + " "
                                + one.transactionState())
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> describesWhatTheCallerMaySee() {
        return wire.everyVersion(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                (version, id) -> {
                    wire.fail(
                            new TransactionMessages(id, 0, (short) 0).describe(),
                            version,
                            TRANSACTIONAL_ID_NOT_FOUND);
                    TransactionMessages producer = wire.open(id);
                    wire.succeed(producer.addPartitions("b"), 3);
                    node.elsewhere().fail(producer.describe(), version, NOT_COORDINATOR);
                    node.wire(id)
                            .fail(
                                    producer.describe(),
                                    version,
                                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
                    node.policy
                            .allow(id, AclOperation.DESCRIBE, Resource.transactionalId(id))
                            .allow(id, AclOperation.DESCRIBE, Resource.topic("b"));

                    var state = node.wire(id).describe(producer);

                    assertThat(state.transactionState()).isEqualTo("Ongoing");
                    assertThat(state.producerId()).isEqualTo(producer.producerId());
                    assertThat(state.transactionTimeoutMs())
                            .isEqualTo(TransactionNode.TIMEOUT_MILLIS_MAX);
                    assertThat(state.transactionStartTimeMs()).isPositive();
                    assertThat(state.topics())
                            .extracting(topic -> topic.topic() + topic.partitions())
                            .containsExactly("b[0]");
                });
    }

    @TestFactory
    Stream<DynamicTest> listsWithFilters() {
        return wire.everyVersion(
                ApiKeys.LIST_TRANSACTIONS,
                (version, id) -> {
                    wire.init(id + "x");
                    TransactionMessages open = wire.open(id + "y");
                    Supplier<ListTransactionsRequestData> all = ListTransactionsRequestData::new;
                    node.policy.allow(
                            id, AclOperation.DESCRIBE, Resource.transactionalId(id + "x"));

                    assertThat(list(wire, all.get(), version, id))
                            .containsExactly("x Empty", "y Ongoing");
                    assertThat(list(node.elsewhere(), all.get(), version, id)).isEmpty();
                    assertThat(list(node.wire(id), all.get(), version, id))
                            .containsExactly("x Empty");
                    assertThat(
                                    list(
                                            wire,
                                            all.get().setStateFilters(List.of("Ongoing")),
                                            version,
                                            id))
                            .containsExactly("y Ongoing");
                    assertThat(
                                    list(
                                            wire,
                                            all.get()
                                                    .setProducerIdFilters(
                                                            List.of(open.producerId())),
                                            version,
                                            id))
                            .containsExactly("y Ongoing");
                    assertThat(
                                    wire.call(
                                            all.get().setStateFilters(List.of("Dead", "Open")),
                                            version,
                                            ListTransactionsResponseData.class))
                            .isEqualTo(
                                    new ListTransactionsResponseData()
                                            .setUnknownStateFilters(List.of("Open")));
                    if (version >= 1) {
                        assertThat(list(wire, all.get().setDurationFilter(3_600_000), version, id))
                                .doesNotContain("y Ongoing");
                    }
                    if (version >= 2) {
                        assertThat(
                                        list(
                                                wire,
                                                all.get().setTransactionalIdPattern(".*y"),
                                                version,
                                                id))
                                .containsExactly("y Ongoing");
                        wire.fail(
                                all.get().setTransactionalIdPattern("("),
                                version,
                                INVALID_REGULAR_EXPRESSION);
                    }
                });
    }

    @Test
    void onlyListingsWithAPatternNeedTheMatchingThread() {
        node.requests().writes().init(wire.context(), "busy-1", 1_000, Optional.empty()).join();
        node.matcher =
                page -> {
                    throw new RejectedExecutionException();
                };

        try {
            wire.fail(
                    new ListTransactionsRequestData().setTransactionalIdPattern("busy.*"),
                    2,
                    Errors.COORDINATOR_LOAD_IN_PROGRESS);
            assertThat(list(wire, new ListTransactionsRequestData(), 2, "busy-")).hasSize(1);
        } finally {
            node.matcher = Runnable::run;
        }
    }

    @Test
    void listsMoreIdsThanOnePageHolds() {
        IntStream.range(0, 1_001)
                .mapToObj(i ->
                        node.requests()
                                .writes()
                                .init(wire.context(), "many-" + i, 1_000, Optional.empty()))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(list(wire, new ListTransactionsRequestData(), 2, "many-"))
                .hasSize(1_001)
                .doesNotHaveDuplicates();
    }

    @Test
    void anOperatorsAbortIsAuthorizedAndAuditedAndFencesTheProducer() {
        TransactionMessages producer = wire.open("stuck");
        TransactionAdmin admin = node.requests().admin();
        assertThatThrownBy(() -> admin.abort(node.policy.context("operator"), "stuck"))
                .hasMessageContaining("may not WRITE");
        node.policy.allow("operator", AclOperation.WRITE, Resource.transactionalId("stuck"));

        admin.abort(node.policy.context("operator"), "stuck").join();

        wire.awaitState(producer, "CompleteAbort");
        wire.fail(producer.end(true), 5, PRODUCER_FENCED);
        assertThat(node.policy.auditLines())
                .anyMatch(line -> line.contains("User:operator") && line.contains("\"change\""));
    }
}
