package io.kq.broker.kafka.connection;

import static io.kq.broker.kafka.connection.TestClient.PRODUCE_VERSION;
import static io.kq.broker.kafka.connection.TestServer.INFLIGHT_BYTES_MAX;
import static io.kq.broker.kafka.connection.TestServer.MIB;
import static io.kq.broker.kafka.connection.TestServer.REQUEST_BYTES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.connection.TestServer.Call;
import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import io.kq.runtime.heap.RequestHeap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid requests wait when memory is short, and only those who cause the shortage are closed. */
class MemoryShortageTest {

    private static final int KIB = 1 << 10;

    private final TestServer server = new TestServer();
    private final TestClient client = server.connect();

    @AfterEach
    void nothingLeaks() {
        server.close();
    }

    /** A Produce request that is sent in pieces. */
    private static final class Upload {
        final TestClient client;
        final byte[] frame;
        int position;

        Upload(TestClient client, int recordBytes) {
            this.client = client;
            this.frame =
                    Frames.request(
                            TestClient.produce(1, new byte[recordBytes]), PRODUCE_VERSION, 0, "");
        }

        void send(int bytes) {
            int end = Math.min(frame.length, position + bytes);
            client.sendBytes(Arrays.copyOfRange(frame, position, end));
            position = end;
        }

        boolean isSent() {
            return position == frame.length;
        }
    }

    private List<TestClient> connect(int count) {
        return Stream.generate(server::connect).limit(count).toList();
    }

    private void passSeconds(int count) {
        for (int i = 0; i < count; i++) {
            server.advance(Duration.ofSeconds(1));
        }
    }

    private static byte[] startOfLargestFrame(int bodyBytes) {
        return ByteBuffer.allocate(Integer.BYTES + bodyBytes).putInt(REQUEST_BYTES_MAX).array();
    }

    private static SyncGroupRequestData syncGroup(int assignmentBytes) {
        var assignment = new SyncGroupRequestAssignment().setAssignment(new byte[assignmentBytes]);
        return new SyncGroupRequestData().setAssignments(List.of(assignment));
    }

    private void leaveUnread(TestClient reader, int responseBytes) {
        Reply reply = Reply.of(new SyncGroupResponseData().setAssignment(new byte[responseBytes]));
        reader.reads(false);
        reader.send(new SyncGroupRequestData(), 4);
        server.calls.get(server.calls.size() - 1).reply().complete(reply);
        server.advance(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(ints = {20 * KIB, MIB, 7 * MIB})
    void declaredSizesNeitherDelayNorCloseASlowClient(int recordBytes) {
        Upload slow = new Upload(client, recordBytes);
        slow.send(KIB);
        connect(100).forEach(idle -> idle.sendBytes(startOfLargestFrame(10)));

        while (!slow.isSent()) {
            passSeconds(5);
            slow.send(recordBytes / 4);
        }

        assertThat(server.failures).isEmpty();
        assertThat(server.calls).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {20 * KIB, MIB})
    void theLargestStalledFramesAreClosedAndASlowClientIsNot(int recordBytes) {
        server.onCall = Call::respond;
        Upload slow = new Upload(client, recordBytes);
        slow.send(recordBytes - KIB);
        connect(5).forEach(stalled -> stalled.sendBytes(startOfLargestFrame(7 * MIB)));
        TestClient fast = server.connect();
        fast.sendProduce(MIB);

        passSeconds(3);
        assertThat(fast.frames()).hasSize(1);
        passSeconds(10);
        slow.send(recordBytes);

        assertThat(client.frames()).hasSize(1);
        assertThat(server.failures).isNotEmpty().containsOnly("REQUEST_STALLED");
    }

    @Test
    void aStoppedNodeReleasesRequestsThatNeverEnd() {
        long before = RequestHeap.PROCESS.usedBytes();
        client.send(syncGroup(100 * KIB), 4);
        assertThat(RequestHeap.PROCESS.usedBytes()).isGreaterThan(before);

        server.stop();

        assertThat(RequestHeap.PROCESS.usedBytes()).isEqualTo(before);
    }

    @Test
    void aSlowClientIsNotClosedForMemoryThatRunningRequestsHold() {
        Upload slow = new Upload(client, 100 * KIB);
        slow.send(50 * KIB);
        connect(20).forEach(producer -> producer.sendProduce(MIB));

        passSeconds(10);

        assertThat(server.calls).hasSizeLessThan(20);
        assertThat(server.failures).isEmpty();
    }

    @Test
    void aClientThatKeepsItsPaceIsNotClosedAmongStalledOnesOfItsSize() {
        Upload steady = new Upload(client, 256 * KIB);
        steady.send(130 * KIB);
        connect(200).forEach(other -> new Upload(other, 256 * KIB).send(130 * KIB));

        while (!steady.isSent()) {
            passSeconds(1);
            steady.send(17 * KIB);
        }

        assertThat(server.calls).hasSize(1);
        assertThat(server.failures).isNotEmpty().containsOnly("REQUEST_STALLED");
    }

    @Test
    void aRequestInProgressOutlastsAShortageThatUnreadResponsesCaused() {
        client.send(syncGroup(100 * KIB), 4);
        connect(5).forEach(deaf -> leaveUnread(deaf, MIB));

        passSeconds(10);
        server.calls.get(0).respond();

        assertThat(client.frames()).hasSize(1);
        assertThat(server.failures).hasSize(5);
    }

    @Test
    void aSlowReaderIsServedWhileLargerResponsesAreUnread() {
        connect(3).forEach(deaf -> leaveUnread(deaf, 1300 * KIB));
        leaveUnread(client, 300 * KIB);
        leaveUnread(server.connect(), 1300 * KIB);

        passSeconds(10);
        client.reads(true);

        assertThat(client.frames()).hasSize(1);
        assertThat(server.failures).hasSize(4).containsOnly("OVERLOADED", "RESPONSE_STALLED");
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 10_000})
    void requestsWaitForMemoryToBeDecodedIn(int groupCount) {
        var request =
                new DescribeGroupsRequestData().setGroups(Collections.nCopies(groupCount, "group"));
        List<TestClient> clients = connect(20);
        clients.forEach(one -> one.send(request, 0));
        assertThat(server.failures).isEmpty();
        assertThat(server.calls).hasSizeLessThan(clients.size());

        for (int i = 0; i < clients.size(); i++) {
            assertThat(server.chargedBytes()).isLessThan(INFLIGHT_BYTES_MAX);
            assertThat(server.calls.get(i).request().body()).isEqualTo(request);
            server.calls.get(i).respond();
            server.advance(Duration.ZERO);
        }

        assertThat(clients).allSatisfy(one -> assertThat(one.frames()).hasSize(1));
    }

    @Test
    void aRequestThatTheNodeIsSlowToServeIsNotClosedForOnesThatWait() {
        var request = new DescribeGroupsRequestData().setGroups(Collections.nCopies(10_000, "g"));
        connect(5).forEach(one -> one.send(request, 0));

        passSeconds(10);

        assertThat(server.calls).hasSize(2);
        assertThat(server.failures).isEmpty();
    }

    @Test
    void largeLongPollsGiveWayToARequestThatWaits() {
        connect(2).forEach(poller -> poller.send(syncGroup(1800 * KIB), 4));
        client.send(syncGroup(600 * KIB), 4);
        assertThat(server.calls).hasSize(2);

        passSeconds(2);
        server.calls.get(0).respond();
        passSeconds(1);

        assertThat(server.calls).hasSize(3);
        assertThat(client.isOpen()).isTrue();
        assertThat(server.failures).contains("OVERLOADED");
    }

    @Test
    void aRequestOfTheLargestSizeDoesNotWaitForAnIdleNode() {
        server.connect().sendProduce(MIB);

        client.sendProduce(REQUEST_BYTES_MAX - KIB);

        assertThat(server.calls).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void interleavedFramesThatExceedTheBudgetAllComplete(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        server.onCall = Call::respond;
        List<TestClient> clients = connect(12);
        List<Upload> uploads = new ArrayList<>();
        clients.forEach(one -> uploads.add(new Upload(one, random.nextInt(7 * MIB))));

        while (!uploads.isEmpty()) {
            List<Upload> read = uploads.stream().filter(one -> one.client.isRead()).toList();
            assertThat(read).as("connections that do not wait for memory").isNotEmpty();
            read.get(random.nextInt(read.size())).send(1 + random.nextInt(512 * KIB));
            uploads.removeIf(Upload::isSent);
            server.advance(Duration.ZERO);
            assertThat(server.chargedBytes())
                    .isLessThanOrEqualTo(INFLIGHT_BYTES_MAX + REQUEST_BYTES_MAX);
        }
        passSeconds(clients.size());

        assertThat(clients).allSatisfy(one -> assertThat(one.frames()).hasSize(1));
    }
}
