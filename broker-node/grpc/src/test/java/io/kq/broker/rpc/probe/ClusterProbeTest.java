package io.kq.broker.rpc.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.rpc.NodeChannels;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DeleteTopicResponse;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.ProbeStep;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceOnceResponse;
import io.kq.v1.ProduceResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Broker 1 loses its record, and the shard commits nothing. */
class ClusterProbeTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private final HandMadeMetadata metadata = new HandMadeMetadata();

    private static Object respond(int nodeId, Object request) {
        if (request instanceof CreateTopicRequest) {
            return CreateTopicResponse.getDefaultInstance();
        }
        if (request instanceof DeleteTopicRequest) {
            return DeleteTopicResponse.getDefaultInstance();
        }
        if (request instanceof ProduceOnceRequest) {
            return ProduceOnceResponse.newBuilder()
                    .addResults(ProduceResult.getDefaultInstance())
                    .build();
        }
        if (request instanceof FetchOnceRequest) {
            FetchOnceResponse.Builder response = FetchOnceResponse.newBuilder();
            if (nodeId == 0) {
                response.addDataBuilder()
                        .getPlainBuilder()
                        .addRecordsBuilder()
                        .setValue(ByteString.copyFromUtf8("plain"));
            }
            return response.build();
        }
        throw new RejectedException(ErrorCode.QUORUM_LOST, "stalled");
    }

    @Test
    void namesEachStepThatFailsAndStillDeletesItsTopic() {
        metadata.broker(0, 9092, 1);
        metadata.broker(1, 9092, 1);
        metadata.down(2);
        NodeChannels channels =
                id -> Optional.of(new AnsweringChannel(request -> respond(id, request)));

        CompletableFuture<List<ProbeStep>> steps =
                new ClusterProbe(0, metadata, channels, () -> new UUID(0, 1), timers, clock)
                        .run(Duration.ofSeconds(20));
        assertThat(steps).as("it retries").isNotDone();
        clock.advance(Duration.ofSeconds(15));
        timers.runDue();

        assertThat(steps.getNow(List.of()))
                .extracting(ProbeStep::getName, ProbeStep::getBrokerId, ProbeStep::getError)
                .containsExactly(
                        tuple("create_topic", -1, ""),
                        tuple("write", 0, ""),
                        tuple("read", 0, ""),
                        tuple("commit", 0, "CommitOffsets failed with QUORUM_LOST: stalled"),
                        tuple("write", 1, ""),
                        tuple(
                                "read",
                                1,
                                "FetchOnce failed with NOT_READY: The acknowledged record was not"
                                        + " returned."),
                        tuple("delete_topic", -1, ""));
    }
}
