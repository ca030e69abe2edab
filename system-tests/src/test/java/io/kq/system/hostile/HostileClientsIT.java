package io.kq.system.hostile;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.runtime.Bugs;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Shell;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.ProduceResult;
import io.kq.v1.RecordFormat;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with 256 MiB of heap among clients that take what they can get (A6). Each of them gets the
 * right answer or is cut off, one who minds its own business goes on, and nothing of it all stays
 * in memory. What one stream can do to the log service is in ProduceIT and FetchIT, who speaks
 * nonsense to the node port in NodePortIT, and who speaks in the clear to TLS in TlsIT.
 */
@Tag("rotation")
class HostileClientsIT {

    private static final String PRODUCE = "kq.v1.LogService/Produce";
    private static final String PRODUCE_ONCE = "kq.v1.LogService/ProduceOnce";

    private static final Set<String> WITHOUT_LEADER = Set.of("NO_LEADER", "NOT_LEADER");

    private static final int CONNECTIONS_MAX = 400;
    private static final int MIB = 1 << 20;

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static Shell shell;
    private static Bystander bystander;
    private static EventLoopGroup loops;
    private static String host;
    private static int port;
    private static String metrics;
    private static long heapBefore;

    @BeforeAll
    static void start() {
        String admin = "127.0.0.1:" + FreePorts.next();
        metrics = "curl -s http://" + admin + "/metrics";
        cluster =
                Cluster.prepare(
                        directory.resolve("cluster"),
                        1,
                        Map.of(
                                "admin.listener",
                                admin,
                                "max.connections.per.ip",
                                Integer.toString(CONNECTIONS_MAX)));
        cluster.node(0).start();
        cluster.node(0).awaitReady();
        String address = cluster.node(0).address();
        host = address.substring(0, address.lastIndexOf(':'));
        port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        shell = Shell.in(directory).against(cluster);
        for (String topic : List.of("quiet", "large", "bomb")) {
            String made = "kq topics --create --partitions 1 --topic " + topic;
            assertThat(shell.run(made).exitCode()).isZero();
        }
        loops = TunedTransport.eventLoops("hostile", 1);
        bystander = new Bystander(address, "quiet");
        bystander.awaitGoesOn("before anything happens");
        heapBefore = heapBytes();
    }

    @AfterAll
    static void stop() {
        bystander.awaitGoesOn("after all of it");
        eventually("memory is free again", () -> heapBytes() < heapBefore + 24L * MIB);
        bystander.close();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        assertThat(cluster.node(0).isAlive()).isTrue();
        assertThat(cluster.node(0).log() + cluster.node(0).errors())
                .doesNotContain("OutOfMemory", Bugs.MARKER);
        cluster.close();
    }

    /** What is still in use after a collection. */
    private static long heapBytes() {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        shell.run(jcmd + " " + cluster.node(0).pid() + " GC.run");
        return metric("jvm_memory_used_bytes{area=\"heap\"");
    }

    /** The sum of all whose lines begin so. */
    private static long metric(String start) {
        return shell.run(metrics)
                .out()
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToLong(line -> (long) Double.parseDouble(line.replaceFirst(".* ", "")))
                .sum();
    }

    private static ManagedChannel channel() {
        return TunedTransport.channel(host, port, loops).build();
    }

    /** A batch of zeros: small on the wire, and so large once it is unpacked. */
    private static ByteString zeros(int mebibytes) {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        for (int i = 0; i < mebibytes; i++) {
            builder.append(1, null, new byte[MIB]);
        }
        return UnsafeByteOperations.unsafeWrap(builder.build(CompressionCodec.GZIP));
    }

    /** Retries while there is no leader: a new partition, or a node that a busy machine stalled. */
    private static ProduceResult produce(String topic, ByteString packed) {
        ProduceResult[] result = new ProduceResult[1];
        eventually(
                "a leader of " + topic,
                () -> {
                    result[0] = produceOnce(topic, packed);
                    return !WITHOUT_LEADER.contains(result[0].getError().getReason());
                });
        return result[0];
    }

    private static ProduceResult produceOnce(String topic, ByteString packed) {
        ManagedChannel channel = channel();
        try {
            return LogServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .produceOnce(
                            ProduceOnceRequest.newBuilder()
                                    .addBatches(
                                            ProduceBatch.newBuilder()
                                                    .setTopic(topic)
                                                    .setPacked(packed))
                                    .build())
                    .getResults(0);
        } finally {
            channel.shutdownNow();
        }
    }

    /** Asks for everything and reads {@code messages} of it. */
    private static void fetch(ManagedChannel channel, String topic, RecordFormat as, int messages) {
        LogServiceGrpc.newStub(channel)
                .fetch(
                        new ClientResponseObserver<FetchRequest, FetchResponse>() {
                            @Override
                            public void beforeStart(ClientCallStreamObserver<FetchRequest> call) {
                                call.disableAutoRequestWithInitial(messages);
                            }

                            @Override
                            public void onNext(FetchResponse response) {}

                            @Override
                            public void onError(Throwable t) {}

                            @Override
                            public void onCompleted() {}
                        })
                .onNext(
                        FetchRequest.newBuilder()
                                .setCreditBytes(1L << 40)
                                .addSubscribe(
                                        FetchSubscription.newBuilder()
                                                .setSubscriptionId(1)
                                                .setTopic(topic)
                                                .setFormat(as))
                                .build());
    }

    @Test
    void thoseWhoNeverReadWhatTheyAskForStopThemselves() {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(1, null, new byte[MIB - 200]);
        ByteString batch = UnsafeByteOperations.unsafeWrap(builder.build(CompressionCodec.NONE));
        for (int i = 0; i < 16; i++) {
            assertThat(produce("large", batch).hasError()).isFalse();
        }
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            channels.add(channel());
            fetch(channels.get(i), "large", RecordFormat.RECORD_FORMAT_PACKED, i % 2);
        }
        bystander.awaitGoesOn("others do not read");
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void whoIsOverAQuotaIsSlowedDownAndGetsNoErrors() {
        String pauses = "kq_quota_pause_duration_seconds_count{quota=";
        String quotas = "producer_byte_rate=1MiB,consumer_byte_rate=1MiB";
        for (String line :
                List.of(
                        "kq configs --alter --client greedy --add-config " + quotas,
                        "kq topics --create --partitions 3 --topic greedy",
                        "kq perf produce --topic greedy --num-records 3000 --record-size 1000"
                                + " --producer-property client.id=greedy",
                        // Nobody answers these: they have to be there all the same.
                        "kq perf produce --topic greedy --num-records 3000 --record-size 1000"
                                + " --producer-property client.id=greedy"
                                + " --producer-property acks=0",
                        "kq perf consume --topic greedy --messages 6000"
                                + " --consumer-property client.id=greedy")) {
            assertThat(shell.run(line).exitCode()).as(line).isZero();
        }
        assertThat(metric(pauses + "\"producer_byte_rate\"")).isPositive();
        assertThat(metric(pauses + "\"consumer_byte_rate\"")).isPositive();
    }

    @Test
    void decompressionBombsDoNotGoOff() {
        ByteString bomb = zeros(30);
        // OVERLOADED for two seconds after another test's large batch.
        eventually("the batch is stored", () -> !produce("bomb", bomb).hasError());
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            channels.add(channel());
            fetch(channels.get(i), "bomb", RecordFormat.RECORD_FORMAT_PLAIN, 1 + i % 3);
        }
        bystander.awaitGoesOn("others have 30 MiB unpacked for them, 40 times");
        channels.forEach(ManagedChannel::shutdownNow);

        ManagedChannel compressing = channel();
        ProduceOnceRequest zeros =
                ProduceOnceRequest.newBuilder()
                        .addBatches(
                                ProduceBatch.newBuilder()
                                        .setTopic("bomb")
                                        .setPacked(
                                                UnsafeByteOperations.unsafeWrap(
                                                        new byte[64 * MIB])))
                        .build();
        assertThatThrownBy(() ->
                        LogServiceGrpc.newBlockingStub(compressing)
                                .withCompression("gzip")
                                .withDeadlineAfter(60, TimeUnit.SECONDS)
                                .produceOnce(zeros))
                .hasMessageContaining("RESOURCE_EXHAUSTED: gRPC message exceeds maximum size");
        compressing.shutdownNow();
    }

    /** Somebody has to look for keys in them, on the threads that serve all. */
    @Test
    void bombsForCompactedTopicsDoNotGoOffEither() {
        String made = "kq topics --create --topic keys --config cleanup.policy=compact";
        assertThat(shell.run(made).exitCode()).isZero();
        ByteString bomb = zeros(60);
        // OVERLOADED for two seconds after any large batch.
        eventually(
                "the batch is rejected for its missing keys",
                () -> produce("keys", bomb).getError().getReason().equals("INVALID_ARGUMENT"));
        List<CompletableFuture<ProduceResult>> thrown = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            thrown.add(CompletableFuture.supplyAsync(() -> produce("keys", bomb)));
        }
        assertThat(thrown)
                .extracting(result -> result.join().getError().getReason())
                .isSubsetOf("INVALID_ARGUMENT", "OVERLOADED");
        bystander.awaitGoesOn("others have keys looked for in 60 MiB");
    }

    /** What the audit log tells of is remembered for a minute, to be told once. */
    @Test
    void requestsWithoutEndAreNotRemembered() {
        ManagedChannel channel = channel();
        for (int i = 0; i < 60; i++) {
            CommitOffsetsRequest.Builder request = CommitOffsetsRequest.newBuilder().setGroup("g");
            String name = i + "x".repeat(1_000);
            for (int topic = 0; topic < 3_000; topic++) {
                request.addOffsets(GroupOffset.newBuilder().setTopic(topic + name));
            }
            assertThatThrownBy(() ->
                            GroupServiceGrpc.newBlockingStub(channel)
                                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                                    .commitOffsets(request.build()))
                    .hasMessageContaining("NOT_FOUND");
        }
        channel.shutdownNow();
        bystander.awaitGoesOn("180 MB of names were written down");
    }

    /** Each of the two million items would become an object, and get a result. */
    @Test
    void requestsOfEmptyItemsAreRejectedBeforeTheyAreParsed() {
        List<ProduceBatch> empty =
                Collections.nCopies(2_000_000, ProduceBatch.getDefaultInstance());
        ManagedChannel channel = channel();
        ProduceOnceRequest request = ProduceOnceRequest.newBuilder().addAllBatches(empty).build();

        assertThatThrownBy(() ->
                        LogServiceGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(60, TimeUnit.SECONDS)
                                .produceOnce(request))
                .hasMessageContaining("Send fewer items in one request");
        channel.shutdownNow();
        bystander.awaitGoesOn("a request had two million items");
    }

    @Test
    void batchesThatLieAboutTheirLengthAreRefused() {
        for (int length : new int[] {Integer.MAX_VALUE, -1, 0, 70}) {
            ByteBuffer batch = ByteBuffer.allocate(100);
            batch.putInt(8, length).put(16, (byte) 2);
            ProduceResult result = produce("large", UnsafeByteOperations.unsafeWrap(batch));
            assertThat(result.getError().getReason()).as("%d", length).isEqualTo("CORRUPT_BATCH");
        }
    }

    @Test
    void halfRequestsAndSingleBytesHoldUpNobody() throws IOException {
        List<RawHttp2> slow = new ArrayList<>();
        try {
            trickle(slow);
        } finally {
            // Otherwise they would count against the other tests' connections.
            for (RawHttp2 one : slow) {
                one.close();
            }
        }
    }

    private static void trickle(List<RawHttp2> slow) throws IOException {
        byte[] greeting = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
        for (int i = 0; i < 200; i++) {
            RawHttp2 half = new RawHttp2(host, port);
            slow.add(half);
            if (i % 2 == 0) {
                half.greet().call(1, PRODUCE, "");
                half.frame(RawHttp2.DATA, 0, 1, new byte[] {0, 0, 63, 0, 0, 1, 2, 3});
            }
        }
        for (byte next : greeting) {
            for (int i = 1; i < slow.size(); i += 2) {
                slow.get(i).write(new byte[] {next});
            }
            bystander.awaitGoesOn("others send byte by byte");
        }
    }

    @Test
    void thousandsOfStreamsAreServed() {
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            ManagedChannel channel = channel();
            channels.add(channel);
            for (int stream = 0; stream < 1_000; stream++) {
                StreamObserver<ProduceResponse> deaf =
                        new StreamObserver<>() {
                            @Override
                            public void onNext(ProduceResponse response) {}

                            @Override
                            public void onError(Throwable t) {}

                            @Override
                            public void onCompleted() {}
                        };
                LogServiceGrpc.newStub(channel).produce(deaf);
            }
        }
        String open = "kq_request_open_streams{method=\"" + PRODUCE + "\",port=\"client\"} ";
        eventually("all are open", () -> metric(open) >= 5_000);
        bystander.awaitGoesOn("5000 streams are open");
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void floodsOfResetsEndTheirConnection() throws IOException {
        try (RawHttp2 flood = new RawHttp2(host, port).greet()) {
            int last = 0;
            try {
                for (int stream = 1; stream < 20_000; stream += 2) {
                    last = stream;
                    flood.call(stream, PRODUCE, "");
                    flood.frame(RawHttp2.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
                }
            } catch (IOException cutOff) {
                assertThat(last).isGreaterThan(1_000);
            }
            RawHttp2.Frame answer = flood.answer();
            while (answer.type() != RawHttp2.GOAWAY) {
                answer = flood.answer();
            }
        }
        bystander.awaitGoesOn("somebody was cut off");
    }

    @Test
    void metadataHasABound() throws IOException {
        try (RawHttp2 large = new RawHttp2(host, port).greet()) {
            large.call(1, PRODUCE_ONCE, "x".repeat(60_000));
            RawHttp2.Frame answer = large.answer();
            assertThat(answer.type()).isIn(RawHttp2.HEADERS, RawHttp2.RST_STREAM, RawHttp2.GOAWAY);
            assertThat(answer.text().length()).isLessThan(1_000);
        }
    }

    @Test
    void garbageIsAnsweredWithTheEndOfTheConnection() throws IOException {
        for (String garbage : List.of("GET / HTTP/1.1\r\n\r\n", "\u0016\u0003\u0001", "\0\0\0")) {
            try (Socket socket = new Socket(host, port)) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write((garbage + "#".repeat(100)).getBytes(UTF_8));
                assertThat(socket.getInputStream().readAllBytes().length).isLessThan(1_000);
            } catch (java.net.SocketException reset) {
                // As good as an end.
            }
        }
    }

    @Test
    void oneAddressDoesNotTakeAllConnections() throws IOException {
        List<RawHttp2> taken = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS_MAX; i++) {
                taken.add(new RawHttp2(host, port).greet());
            }
            eventually("all are taken", () -> metric("kq_connections ") == CONNECTIONS_MAX);
            taken.add(new RawHttp2(host, port));
            RawHttp2.Frame refusal = taken.get(CONNECTIONS_MAX).answer();
            assertThat(refusal.type()).isEqualTo(RawHttp2.GOAWAY);
            assertThat(refusal.text())
                    .contains("too many connections from 127.0.0.1 (max.connections.per.ip=400)");
            assertThat(shell.run("kq topics --list").err()).contains("has too many connections");
            bystander.awaitGoesOn("no further connection is to be had");
        } finally {
            for (RawHttp2 one : taken) {
                one.close();
            }
        }
        eventually("others get in", () -> shell.run("kq topics --list").exitCode() == 0);
    }
}
