package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.broker.kafka.log.Requests.partitions;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.ForgottenTopic;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.StoreHeap;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class FetchSessionTest {

    private static final int LATEST = 18;

    private final MemoryLogStore store = new MemoryLogStore();
    private final LogNode node = LogNode.inMemory(store);

    @AfterEach
    void stop() {
        node.close();
        eventually("all slices are closed", () -> store.openSlices() == 0);
    }

    /** The client's side of a session. */
    private static final class Client {
        private final HandlerDriver connection;
        private final int version;
        private int id;
        private int epoch;

        Client(HandlerDriver connection, int version) {
            this.connection = connection;
            this.version = version;
        }

        FetchResponseData send(FetchRequestData request) {
            FetchResponseData response =
                    connection.call(
                            request.setSessionId(id).setSessionEpoch(epoch),
                            version,
                            FetchResponseData.class);
            id = response.sessionId();
            epoch = id == 0 ? 0 : epoch + 1;
            return response;
        }

        /** The partitions in the response. */
        List<Integer> indexes(FetchRequestData request) {
            return partitions(send(request)).stream().map(PartitionData::partitionIndex).toList();
        }
    }

    private static StoreBudget budget(int limit) {
        return new StoreBudget(Store.FETCH_SESSIONS, limit, StoreHeap.UNLIMITED, Clock.system());
    }

    private Client client(StoreBudget budget) {
        return new Client(
                new HandlerDriver(
                        new FetchHandler(node.operations, budget),
                        node.policy.context(TestPolicy.ROOT)),
                LATEST);
    }

    private static FetchRequestData forget(Requests topic, Integer... partitions) {
        return new FetchRequestData()
                .setForgottenTopicsData(
                        List.of(
                                new ForgottenTopic()
                                        .setTopic(topic.topic())
                                        .setTopicId(topic.kafkaId())
                                        .setPartitions(List.of(partitions))));
    }

    @TestFactory
    Stream<DynamicTest> incrementalResponseHasOnlyPartitionsWithNews() {
        return node.everyVersion(
                ApiKeys.FETCH,
                (connection, version) -> {
                    Requests topic = node.topic(3);
                    Client client = new Client(connection, version);
                    assertThat(client.indexes(topic.fetch(0, 0, 0))).containsExactly(0, 1, 2);
                    assertThat(client.id != 0).isEqualTo(version >= 7);
                    if (client.id == 0) {
                        return;
                    }
                    assertThat(client.indexes(new FetchRequestData())).isEmpty();
                    node.write(topic, batch("a"), batch("b"));
                    assertThat(client.indexes(new FetchRequestData())).containsExactly(0, 1);
                    assertThat(client.indexes(topic.fetch(1)))
                            .as("partition 1 has not advanced")
                            .containsExactly(1);
                    assertThat(client.indexes(forget(topic, 1))).isEmpty();
                    ((MemoryLog) node.log(topic)).removeBefore(1);
                    assertThat(client.indexes(new FetchRequestData()))
                            .as("a new log start offset")
                            .containsExactly(0);
                    assertThat(client.send(forget(topic, 0, 2)).sessionId()).isZero();
                });
    }

    @Test
    void partitionsTakeTurnsWhenTheResponseIsFull() {
        Requests topic = node.topic(3);
        node.write(topic, batch("a"), batch("b"), batch("c"));
        Client client = client(budget(10));
        client.send(topic.fetch(0, 0, 0).setMaxBytes(1));

        assertThat(
                        IntStream.range(0, 4)
                                .mapToObj(
                                        i -> client.indexes(new FetchRequestData().setMaxBytes(1))))
                .containsExactly(List.of(1), List.of(2), List.of(0), List.of(1));
    }

    @Test
    void errorIsRepeatedUntilItEndsAndThenTheWatermarksAreSent() {
        Requests topic = node.topic(1);
        Client client = client(budget(10));
        client.send(topic.fetch(0));

        assertThat(client.indexes(topic.fetch(9))).containsExactly(0);
        assertThat(client.indexes(new FetchRequestData())).containsExactly(0);
        assertThat(partitions(client.send(topic.fetch(0))))
                .map(PartitionData::highWatermark)
                .containsExactly(0L);
        assertThat(client.indexes(new FetchRequestData())).isEmpty();
    }

    @Test
    void requestThatDoesNotFitTheSessionGetsAnError() {
        Requests topic = node.topic(1);
        HandlerDriver connection = node.connect(ApiKeys.FETCH);
        int id = new Client(connection, LATEST).send(topic.fetch(0)).sessionId();

        assertThat(error(connection, id + 1, 1, LATEST))
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(error(node.connect(ApiKeys.FETCH), id, 1, LATEST))
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(error(connection, id, 2, LATEST)).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
        assertThat(error(connection, id, 1, 12)).isEqualTo(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        assertThat(error(connection, id, 1, LATEST)).isEqualTo(Errors.NONE);
        assertThat(error(connection, id, -1, LATEST)).isEqualTo(Errors.NONE);
        assertThat(error(connection, id, 2, LATEST)).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    private static Errors error(HandlerDriver connection, int id, int epoch, int version) {
        FetchRequestData request = new FetchRequestData().setSessionId(id).setSessionEpoch(epoch);
        return Errors.forCode(
                connection.call(request, version, FetchResponseData.class).errorCode());
    }

    @Test
    void consumerBeyondTheBudgetIsServedWithoutASession() {
        Requests topic = node.topic(4);
        StoreBudget budget = budget(3);
        Client first = client(budget);
        Client second = client(budget);
        assertThat(first.send(topic.fetch(0, 0)).sessionId()).isPositive();

        assertThat(second.indexes(topic.fetch(0, 0))).containsExactly(0, 1);
        assertThat(second.id).isZero();
        assertThat(first.indexes(topic.fetch(0, 0, 0, 0))).containsExactly(2, 3);
        assertThat(first.id).as("a session that outgrew the budget").isZero();
        assertThat(second.send(topic.fetch(0, 0, 0)).sessionId()).isPositive();
    }

    @Test
    void closedConnectionReturnsItsShare() {
        StoreBudget budget = budget(1);
        FetchRequestData request = node.topic(1).fetch(0).setSessionEpoch(0);
        for (int i = 0; i < 2; i++) {
            try (FetchSession session = new FetchSession(budget)) {
                assertThat(session.plan(request, (short) LATEST).sessionId()).isPositive();
            }
        }
    }
}
