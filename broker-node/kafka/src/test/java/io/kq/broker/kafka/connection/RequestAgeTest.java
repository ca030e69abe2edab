package io.kq.broker.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which waits of Kafka requests a node reports. */
class RequestAgeTest {

    private final TestServer server = new TestServer();
    private final TestClient client = server.connect();

    @AfterEach
    void nothingLeaks() {
        server.close();
    }

    private static WorkAge waited(String api, int seconds) {
        return new WorkAge(api, Duration.ofSeconds(seconds));
    }

    @Test
    void theOldestRequestWithoutAnOutcomeCounts() {
        client.sendProduce(100);
        server.advance(Duration.ofSeconds(5));
        client.sendProduce(100);
        client.sendProduce(100);
        server.advance(Duration.ofSeconds(15));
        server.calls.get(2).respond();
        assertThat(server.oldestRequest()).contains(waited("Produce", 20));

        server.calls.get(0).respond();
        assertThat(server.oldestRequest()).contains(waited("Produce", 15));

        server.calls.get(1).respond();
        assertThat(server.oldestRequest()).isEmpty();
    }

    @Test
    void aLongPollCountsOnlyBeyondItsWait() {
        server.onCall = call -> call.request().expectWait(Duration.ofSeconds(60));
        client.send(new FetchRequestData(), 12);

        server.advance(Duration.ofSeconds(59));
        assertThat(server.oldestRequest()).isEmpty();
        server.advance(Duration.ofSeconds(17));
        assertThat(server.oldestRequest()).contains(waited("Fetch", 16));
    }

    @Test
    void aRebalanceDoesNotCount() {
        client.send(new JoinGroupRequestData(), 9);
        server.advance(Duration.ofSeconds(60));

        assertThat(server.calls).hasSize(1);
        assertThat(server.oldestRequest()).isEmpty();
    }

    @Test
    void aClientThatDoesNotReadOrHasGoneDoesNotCount() {
        client.reads(false);
        client.sendProduce(100);
        server.calls.get(0).respond();
        TestClient gone = server.connect();
        gone.sendProduce(100);
        gone.close();
        server.advance(Duration.ofSeconds(20));

        assertThat(server.oldestRequest()).isEmpty();
    }
}
