package io.kq.broker.rpc.node;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.move.StaleEndpoints;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.runtime.FreePorts;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageNodeChannelsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir private Path directory;

    private final HandMadeMetadata metadata = new HandMadeMetadata();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstCallReachesANodeThatIsBack(boolean restarted) throws IOException {
        HostPort address = new HostPort("127.0.0.1", FreePorts.next());
        try (EventLoops loops = new EventLoops(1);
                ImageNodeChannels channels =
                        new ImageNodeChannels(
                                metadata,
                                StaleEndpoints.open(directory, "cluster"),
                                List.of(new Peer(1, address)),
                                new Peer(0, address),
                                loops,
                                new ManualClock(),
                                Duration.ofSeconds(3))) {
            metadata.broker(1, 9092, 1);
            if (!restarted) {
                metadata.down(1);
            }
            assertThat(call(channels)).isEqualTo(Status.Code.UNAVAILABLE);
            ManagedChannel failed = (ManagedChannel) channels.toNode(1).orElseThrow();
            eventually(
                    "the channel backs off",
                    () -> failed.getState(false) == ConnectivityState.TRANSIENT_FAILURE);

            Server node =
                    loops.nodeServer(new InetSocketAddress(address.host(), address.port()), TIMEOUT)
                            .build()
                            .start();
            try {
                metadata.broker(1, 9092, restarted ? 2 : 1);

                assertThat(call(channels))
                        .as("the response of a server without services")
                        .isEqualTo(Status.Code.UNIMPLEMENTED);
            } finally {
                node.shutdownNow();
            }
        }
    }

    private static Status.Code call(ImageNodeChannels channels) {
        return UnaryCall.raw(
                        channels.toNode(1).orElseThrow(),
                        BirthServiceGrpc.getIdentifyMethod(),
                        IdentifyRequest.getDefaultInstance(),
                        TIMEOUT)
                .handle((response, failure) -> Status.fromThrowable(failure).getCode())
                .join();
    }
}
