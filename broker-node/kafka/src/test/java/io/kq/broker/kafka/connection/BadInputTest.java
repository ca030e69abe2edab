package io.kq.broker.kafka.connection;

import static io.kq.broker.kafka.connection.TestClient.PRODUCE_VERSION;
import static io.kq.broker.kafka.connection.TestServer.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.connection.TestServer.Call;
import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that break the protocol or stall lose their connection, and nobody else pays. */
class BadInputTest {

    private final TestServer server = new TestServer();
    private final TestClient client = server.connect();

    @AfterEach
    void nothingLeaks() {
        server.close();
    }

    private static byte[] prefix(int size) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(size).array();
    }

    private List<TestClient> connect(int count) {
        return Stream.generate(server::connect).limit(count).toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "negative size,     ffffffff,                                     MALFORMED_REQUEST",
        "above the limit,   00800001,                                     REQUEST_TOO_LARGE",
        "empty frame,       00000000,                                     MALFORMED_REQUEST",
        "short header,      00000003 000300,                              MALFORMED_REQUEST",
        "long client id,    0000000a 0003 0001 00000000 7fff,             MALFORMED_REQUEST",
        "no body,           0000000a 0003 0001 00000000 0000,             MALFORMED_REQUEST",
        "false array,       0000000e 0003 0001 00000000 0000 7fffffff,    MALFORMED_REQUEST",
        "endless varint,    00000010 0003 000c 00000000 0000 ffffffffffff, MALFORMED_REQUEST",
        "unknown key,       0000000a 7fff 0000 00000000 0000,             UNSUPPORTED_REQUEST",
        "negative key,      0000000a ffff 0000 00000000 0000,             UNSUPPORTED_REQUEST",
        "removed key,       0000000a 0004 0000 00000000 0000,             UNSUPPORTED_REQUEST",
        "Produce v2,        0000000a 0000 0002 00000000 0000,             UNSUPPORTED_REQUEST",
        "Fetch v0 of t,     00000021 0001 0000 00000000 0000 ffffffff 00000000 00000001"
                + " 00000001 000174 00000000, UNSUPPORTED_REQUEST",
        "future version,    0000000a 0003 0063 00000000 0000,             UNSUPPORTED_REQUEST",
    })
    void anInvalidFrameClosesTheConnectionAfterEarlierResponses(
            String name, String hex, String reason) {
        client.sendProduce(10);
        client.sendBytes(HexFormat.of().parseHex(hex.replace(" ", "")));
        client.sendProduce(10);
        server.calls.get(0).respond();

        assertThat(client.correlationIds()).as(name).containsExactly(0);
        assertThat(client.isOpen()).isFalse();
        assertThat(server.calls).hasSize(1);
        assertThat(server.failures).containsExactly(reason);
    }

    /** Metadata v1 with so many empty topic names, which the frame has the bytes for. */
    @ParameterizedTest
    @ValueSource(ints = {60_000, 3_900_000})
    void anArrayOfTinyElementsIsNotDecodedBeyondTheHeapLimit(int length) {
        byte[] body =
                ByteBuffer.allocate(14 + 2 * length).putInt(0x0003_0001).putInt(10, length).array();
        byte[] frame = Frames.prefixed(body);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        client.send(new HeartbeatRequestData(), 4);
        client.sendBytes(frame);

        long before = threads.getCurrentThreadAllocatedBytes();
        server.calls.get(0).respond();
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(client.isOpen()).isFalse();
        assertThat(server.failures).containsExactly("MALFORMED_REQUEST");
        assertThat(allocated).isLessThan(4L * TestServer.DECODED_BYTES_MAX);
    }

    @Test
    void anUnauthenticatedClientHasLittleSizeAndTime() {
        server.authenticated = false;
        TestClient early = server.connect();
        TestClient silent = server.connect();

        client.sendBytes(prefix(MIB));
        early.send(new HeartbeatRequestData(), 4);
        assertThat(silent.isOpen()).isTrue();
        server.advance(TimeoutPolicy.STALL_TIMEOUT);

        assertThat(server.calls).isEmpty();
        assertThat(server.failures)
                .containsExactly("REQUEST_TOO_LARGE", "UNAUTHENTICATED", "UNAUTHENTICATED");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 1000})
    void aTruncatedFrameTimesOutEvenIfItTrickles(int sentBytes) {
        byte[] frame = Frames.request(TestClient.produce(1, new byte[MIB]), PRODUCE_VERSION, 0, "");
        client.sendBytes(Arrays.copyOf(frame, sentBytes));
        server.advance(TimeoutPolicy.STALL_TIMEOUT.minusSeconds(1));
        client.sendBytes(new byte[] {frame[sentBytes]});
        assertThat(client.isOpen()).isTrue();

        server.advance(Duration.ofSeconds(1));

        assertThat(server.failures).containsExactly("REQUEST_STALLED");
    }

    @Test
    void stalledFramesGiveWayToOtherClients() {
        connect(100).forEach(stalled -> stalled.sendBytes(prefix(TestServer.REQUEST_BYTES_MAX)));
        assertThat(server.chargedBytes()).isZero();
        assertThat(server.allocatedBytes()).isLessThan(3L * MIB);
        for (int size : List.of(3 * MIB, TestServer.REQUEST_BYTES_MAX)) {
            server.connect().sendBytes(Arrays.copyOf(prefix(size), size));
        }

        server.connect().send(new HeartbeatRequestData(), 4);
        assertThat(server.calls).as("a small request does not wait").hasSize(1);
        client.sendProduce(MIB);
        assertThat(server.calls).hasSize(1);
        server.advance(TimeoutPolicy.SHORTAGE_TIMEOUT);

        assertThat(server.calls).hasSize(2);
        assertThat(server.failures).containsExactly("REQUEST_STALLED");
    }

    @Test
    void producersWaitForMemoryAndAllGetTheirTurn() {
        List<TestClient> producers = connect(20);
        producers.forEach(producer -> producer.sendProduce(MIB));
        server.advance(Duration.ofSeconds(10));
        assertThat(server.calls).hasSize(8);

        for (int i = 0; i < producers.size(); i++) {
            assertThat(server.chargedBytes())
                    .as("the budget and one request")
                    .isLessThan(TestServer.INFLIGHT_BYTES_MAX + MIB);
            server.calls.get(i).respond();
            server.advance(Duration.ZERO);
        }

        assertThat(producers).allSatisfy(one -> assertThat(one.frames()).hasSize(1));
    }

    @Test
    void oneProducerGetsOnlyAPartOfTheMemory() {
        for (int i = 0; i < 6; i++) {
            client.sendProduce(MIB);
        }

        assertThat(server.calls).hasSize(2);
        assertThat(client.isRead()).isFalse();
    }

    @Test
    void aClientThatDoesNotReadIsNotRead() {
        server.onCall = Call::respond;
        client.reads(false);
        for (int i = 0; i < 10; i++) {
            client.sendProduce(10);
        }
        assertThat(server.calls).hasSize(1);
        assertThat(client.isRead()).isFalse();

        client.reads(true);

        assertThat(client.frames()).hasSize(10);
    }

    @Test
    void aClientThatNeverReadsTimesOut() {
        server.onCall = Call::respond;
        client.reads(false);
        client.sendProduce(10);

        server.advance(TestServer.IDLE_TIMEOUT);

        assertThat(server.failures).containsExactly("RESPONSE_STALLED");
    }

    @Test
    void unreadResponsesTakeBoundedMemory() {
        Reply large = Reply.of(new SyncGroupResponseData().setAssignment(new byte[MIB]));
        server.onCall = call -> call.reply().complete(large);
        for (TestClient deaf : connect(50)) {
            deaf.reads(false);
            deaf.send(new SyncGroupRequestData(), 4);
            server.advance(Duration.ZERO);
            assertThat(server.allocatedBytes()).isLessThan(TestServer.INFLIGHT_BYTES_MAX / 2);
        }

        client.send(new SyncGroupRequestData(), 4);
        assertThat(client.frames()).as("a client that reads").hasSize(1);
        server.advance(TimeoutPolicy.SHORTAGE_TIMEOUT);

        assertThat(server.failures).hasSize(50).containsOnly("OVERLOADED", "RESPONSE_STALLED");
        assertThat(server.allocatedBytes()).isZero();
    }
}
