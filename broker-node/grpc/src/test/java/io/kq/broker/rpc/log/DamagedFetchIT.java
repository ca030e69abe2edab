package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.fetch.SliceRequest;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.Threads;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.RecordFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way to fetch, on a cold log whose third batch has a flipped bit. */
class DamagedFetchIT {

    private static final int DAMAGED_OFFSET = 2;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final ScheduledExecutorService loop = Threads.scheduler("test-connection");
    private TestNode node;

    @BeforeEach
    void writeAndDamage(@TempDir Path directory) throws IOException {
        LogStore store =
                LogStore.open(directory, withoutHotBytes(), Clock.system(), (where, cause) -> {});
        node = TestNode.start(1, metadata, store, 64 << 20);
        metadata.topic("t", Map.of(), 1);
        eventually("leads", () -> node.registry.route("t", 0, null) instanceof PartitionLeader);
        try (ProduceClient producer = new ProduceClient(node)) {
            for (String value : List.of("first", "second", "damaged", "last")) {
                producer.await(producer.sendPacked("t", 0, value));
            }
        }
        try (Stream<Path> files = Files.walk(directory.resolve("partitions"))) {
            Path segment = files.filter(f -> f.toString().endsWith(".log")).findAny().orElseThrow();
            byte[] bytes = Files.readAllBytes(segment);
            bytes[new String(bytes, ISO_8859_1).indexOf("damaged")] ^= 1;
            Files.write(segment, bytes, StandardOpenOption.WRITE);
        }
    }

    private static LogStoreConfig withoutHotBytes() {
        LogStoreConfig usual = LogStoreConfig.defaults();
        return new LogStoreConfig(
                -1,
                usual.openFilesMax(),
                usual.syncInterval(),
                usual.unsyncedBytesMax(),
                usual.producerExpiry(),
                usual.diskProbeInterval(),
                usual.indexMemoryBytes(),
                usual.reserve(),
                usual.tuning());
    }

    @AfterEach
    void stop() {
        loop.shutdownNow();
        node.close();
    }

    @Test
    void aStreamEndsAtTheDamage() {
        try (FetchClient client = new FetchClient(node)) {
            client.subscribe(
                    FetchClient.subscription(1, "t", 0, 0, RecordFormat.RECORD_FORMAT_PACKED),
                    1 << 20);

            assertThat(client.awaitError(1).getError().getReason()).isEqualTo("STORAGE_FAULT");
            assertThat(client.values(1)).containsExactly("first", "second");
        }
    }

    @Test
    void fetchOnceReturnsTheBatchesBeforeTheDamage() {
        for (long offset = 0; offset < DAMAGED_OFFSET; offset++) {
            assertThat(fetchOnce(offset).getNextOffset()).isEqualTo(offset + 1);
        }
        assertThat(fetchOnce(DAMAGED_OFFSET).getError().getReason()).isEqualTo("STORAGE_FAULT");
    }

    private FetchData fetchOnce(long offset) {
        FetchOnceRequest.Builder request = FetchOnceRequest.newBuilder();
        request.addSubscriptions(
                FetchClient.subscription(1, "t", 0, offset, RecordFormat.RECORD_FORMAT_PACKED));
        ManagedChannel channel = node.channel();
        try {
            return LogServiceGrpc.newBlockingStub(channel).fetchOnce(request.build()).getData(0);
        } finally {
            channel.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPollForSlicesReturnsTheBatchesBeforeTheDamage(boolean sendsFiles) {
        for (long offset = 0; offset < DAMAGED_OFFSET; offset++) {
            try (LogSlice slice = pollSlice(offset, sendsFiles).slice()) {
                assertThat(slice.nextOffset()).isEqualTo(offset + 1);
            }
        }
        assertThat(pollSlice(DAMAGED_OFFSET, sendsFiles).failure())
                .extracting(RejectedException::code)
                .isEqualTo(ErrorCode.STORAGE_FAULT);
    }

    private SliceRead pollSlice(long offset, boolean sendsFiles) {
        ReadOptions leaderOnly = new ReadOptions("", false, false);
        ReadReplica replica =
                (ReadReplica) node.registry.readRouting().route("t", 0, null, leaderOnly, offset);
        List<SliceRequest> requests =
                List.of(new SliceRequest(replica, offset, 1 << 20, -1, Isolation.READ_UNCOMMITTED));
        PollLimits limits = new PollLimits(1, 1 << 20, Duration.ZERO, sendsFiles);
        try (PartitionReads reads =
                new PartitionReads(node.registry, ThreadSource.SYSTEM, MemoryPlan.PROCESS)) {
            return CompletableFuture.completedFuture(reads.readAhead(loop))
                    .thenComposeAsync(
                            ahead -> reads.pollSlices(requests, limits, loop, ahead).start(), loop)
                    .join()
                    .get(0);
        }
    }
}
