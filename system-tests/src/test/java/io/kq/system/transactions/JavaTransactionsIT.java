package io.kq.system.transactions;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.transactions.NativeClients.poll;
import static io.kq.system.transactions.NativeClients.record;
import static io.kq.system.transactions.NativeClients.take;
import static io.kq.system.transactions.NativeClients.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ConsumerConfig;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.admin.TransactionListing;
import io.kq.client.group.GroupMetadata;
import io.kq.client.transaction.TransactionState;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The Java client's transactions on one node. */
@Tag("rotation")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JavaTransactionsIT {

    private EmbeddedKq node;
    private NativeClients clients;

    @BeforeAll
    void start() {
        node = EmbeddedKq.builder().setting("coordination.shards", "2").start();
        clients = new NativeClients(node.address(0));
    }

    @AfterAll
    void stop() {
        clients.close();
        node.close();
    }

    private static void assertRejected(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error ->
                                assertThat(error)
                                        .returns(code, RejectedException::code)
                                        .returns(true, RejectedException::definite));
    }

    @Test
    void commitsAndAbortsAcrossPartitions() {
        clients.createTopics("outcomes");
        List<String> committed = new ArrayList<>();
        try (KqTransactionalProducer producer = clients.producer("outcomes")) {
            for (int round = 0; round < 12; round++) {
                producer.beginTransaction();
                List<String> values = List.of(round + "a", round + "b", round + "c");
                for (int i = 0; i < values.size(); i++) {
                    var _ = producer.send(record("outcomes", i % 2, values.get(i)));
                }
                if (round % 3 == 0) {
                    producer.commitTransaction();
                    committed.addAll(values);
                } else {
                    if (round % 3 == 1) {
                        producer.flush();
                    }
                    producer.abortTransaction();
                }
            }
        }
        assertThat(clients.readCommitted("outcomes"))
                .containsExactlyInAnyOrderElementsOf(committed);
    }

    @Test
    void anOpenTransactionBlocksOnlyReadCommittedConsumers() {
        clients.createTopics("open");
        TopicPartition partition = new TopicPartition("open", 0);
        try (KqTransactionalProducer producer = clients.producer("open");
                KqConsumer committed = clients.consumer(ConsumerConfig.Isolation.READ_COMMITTED);
                KqConsumer all = clients.consumer(ConsumerConfig.Isolation.READ_UNCOMMITTED)) {
            write(producer, "open", "a", "b");
            all.assign(Map.of(partition, KqConsumer.Position.EARLIEST));
            committed.assign(Map.of(partition, KqConsumer.Position.LATEST));

            assertThat(take(all, 2)).containsExactly("a", "b");
            assertThat(poll(committed)).isEmpty();
            assertThat(committed.offsets(Set.of(partition)))
                    .containsValue(new KqConsumer.Range(0, 0));

            producer.commitTransaction();
            assertThat(take(committed, 2)).containsExactly("a", "b");
        }
    }

    @Test
    void aNewInstanceFencesTheOldOne() {
        clients.createTopics("fencing");
        try (KqTransactionalProducer zombie = clients.producer("fencing")) {
            write(zombie, "fencing", "zombie");
            try (KqTransactionalProducer successor = clients.producer("fencing")) {
                write(successor, "fencing", "a");
                var _ = zombie.send(record("fencing", 1, "zombie"));

                assertRejected(ErrorCode.FENCED_PRODUCER_EPOCH, zombie::commitTransaction);
                assertRejected(ErrorCode.FENCED_PRODUCER_EPOCH, zombie::abortTransaction);
                assertThat(zombie.state()).isEqualTo(TransactionState.FAILED);
                successor.commitTransaction();
            }
        }
        assertThat(clients.readCommitted("fencing")).containsExactly("a");
    }

    @Test
    void theProducerContinuesAfterTheCoordinatorHasAborted() {
        clients.createTopics("aborted");
        try (KqTransactionalProducer producer = clients.producer("aborted")) {
            write(producer, "aborted", "late");
            clients.admin().abortTransaction("aborted").join();

            assertRejected(ErrorCode.FENCED_PRODUCER_EPOCH, producer::commitTransaction);
            assertThat(producer.state()).isEqualTo(TransactionState.MUST_ABORT);
            producer.abortTransaction();
            write(producer, "aborted", "a");
            producer.commitTransaction();
        }
        assertThat(clients.readCommitted("aborted")).containsExactly("a");
    }

    @Test
    void aTransactionEndsAtItsTimeoutOrWhenItsProducerCloses() {
        clients.createTopics("ending");
        try (KqTransactionalProducer slow = clients.producer("slow", Duration.ofMillis(300))) {
            slow.beginTransaction();
            var _ = slow.send(record("ending", 0, "slow"));
            clients.awaitState("slow", TransactionListing.State.COMPLETE_ABORT);
            assertThatThrownBy(slow::commitTransaction).isInstanceOf(RejectedException.class);
        }
        try (KqTransactionalProducer closed = clients.producer("closed")) {
            write(closed, "ending", "closed");
        }
        assertThat(clients.readCommitted("ending")).isEmpty();
    }

    @Test
    void oneFailedRecordPreventsTheCommitOfAll() {
        clients.createTopics("failing");
        try (KqTransactionalProducer producer = clients.producer("failing")) {
            write(producer, "failing", "a");
            var _ = producer.send(record("failing", 9, "nowhere"));

            assertRejected(ErrorCode.PARTITION_NOT_FOUND, producer::commitTransaction);
            producer.abortTransaction();
        }
        assertThat(clients.readCommitted("failing")).isEmpty();
    }

    @Test
    void invalidSettingsAndCallsNameTheirCause() {
        try (KqTransactionalProducer producer = clients.uninitialized("long", Duration.ofDays(1))) {
            assertRejected(ErrorCode.INVALID_TRANSACTION_TIMEOUT, producer::initTransactions);
            assertThatThrownBy(() -> producer.send(record("t", 0, "v")))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("call initTransactions first");
        }
        try (KqTransactionalProducer producer =
                clients.uninitialized("x".repeat(1001), Duration.ofSeconds(1))) {
            assertRejected(ErrorCode.INVALID_ARGUMENT, producer::initTransactions);
        }
    }

    @Test
    void aTransactionSurvivesARestartAndTheDeletionOfOneOfItsTopics() {
        clients.createTopics("kept", "deleted");
        try (KqTransactionalProducer producer = clients.producer("restart")) {
            write(producer, "kept", "a");
            producer.send(record("deleted", 0, "gone")).join();
            clients.admin().deleteTopic("deleted").join();
            node.restartNode(0);
            producer.send(record("kept", 0, "b")).join();
            producer.commitTransaction();
        }
        assertThat(clients.readCommitted("kept")).containsExactly("a", "b");
    }

    /**
     * Copies the next {@code count} records and sends their offsets, leaving the transaction open.
     */
    private static void copy(
            KqGroupConsumer from, int count, KqTransactionalProducer to, String topic) {
        write(to, topic, take(from, count).toArray(String[]::new));
        to.sendOffsetsToTransaction(from.positions(), from.groupMetadata());
    }

    private void commit(String topic, String... values) {
        try (KqTransactionalProducer source = clients.producer(topic)) {
            write(source, topic, values);
            source.commitTransaction();
        }
    }

    @Test
    void aConsumerReadsTheInputOfAnAbortedTransactionAgain() {
        clients.createTopics("again-in", "again-out");
        try (KqTransactionalProducer producer = clients.producer("again");
                KqGroupConsumer member = clients.member("again", "again-in")) {
            for (String value : List.of("without a committed offset", "with one")) {
                commit("again-in", value);
                copy(member, 1, producer, "again-out");
                producer.abortTransaction();
                member.seekToCommitted();
                copy(member, 1, producer, "again-out");
                producer.commitTransaction();
            }
        }
        assertThat(clients.readCommitted("again-out"))
                .containsExactly("without a committed offset", "with one");
    }

    @Test
    void aNewMemberWaitsForThePendingOffsetsOfTheOldOneWhichIsFenced() {
        clients.createTopics("moved-in", "moved-out");
        commit("moved-in", "a", "b");
        try (KqTransactionalProducer old = clients.producer("old")) {
            GroupMetadata former;
            try (KqGroupConsumer member = clients.member("moved", "moved-in")) {
                copy(member, 2, old, "moved-out");
                former = member.groupMetadata();
            }
            commit("moved-in", "c");
            try (KqGroupConsumer member = clients.member("moved", "moved-in")) {
                List<String> early = new ArrayList<>();
                eventually(
                        "the assignment",
                        () -> {
                            early.addAll(poll(member));
                            return member.starting().size() + member.assignment().size() == 2;
                        });
                early.addAll(poll(member));
                assertThat(early).isEmpty();
                assertThat(member.assignment()).isEmpty();

                old.commitTransaction();
                assertThat(take(member, 1)).containsExactly("c");

                old.beginTransaction();
                assertRejected(
                        ErrorCode.UNKNOWN_MEMBER,
                        () -> old.sendOffsetsToTransaction(member.positions(), former));
                old.abortTransaction();
                old.beginTransaction();
                assertRejected(
                        ErrorCode.GROUP_NOT_EMPTY,
                        () ->
                                old.sendOffsetsToTransaction(
                                        member.positions(), GroupMetadata.withoutMember("moved")));
            }
        }
        assertThat(clients.readCommitted("moved-out")).containsExactly("a", "b");
    }
}
