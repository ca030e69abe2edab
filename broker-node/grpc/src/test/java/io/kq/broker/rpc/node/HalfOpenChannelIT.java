package io.kq.broker.rpc.node;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.move.StaleEndpoints;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.runtime.ManualClock;
import io.kq.runtime.work.WorkAge;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Channels to a port that accepts connections and stays silent, as a proxy without its backend
 * does.
 */
class HalfOpenChannelIT {

    private static final byte[] EMPTY_SETTINGS_FRAME = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    @TempDir private Path directory;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final ManualClock clock = new ManualClock();
    private final EventLoops loops = new EventLoops(1);
    private ServerSocket port;
    private ImageNodeChannels channels;

    @BeforeEach
    void open() throws IOException {
        port = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        HostPort address = new HostPort("127.0.0.1", port.getLocalPort());
        channels =
                new ImageNodeChannels(
                        metadata,
                        StaleEndpoints.open(directory, "cluster"),
                        List.of(new Peer(1, address), new Peer(2, address)),
                        new Peer(0, address),
                        loops,
                        clock,
                        Duration.ofSeconds(3));
    }

    @AfterEach
    void close() throws IOException {
        channels.close();
        loops.close();
        port.close();
    }

    private CompletableFuture<?> call(int nodeId) {
        return UnaryCall.askNode(
                channels,
                nodeId,
                BirthServiceGrpc.getIdentifyMethod(),
                IdentifyRequest.getDefaultInstance(),
                Duration.ofDays(1));
    }

    @Test
    @Tag("slow")
    void callsFailWhetherThePeerFallsSilentBeforeOrAfterTheHandshake() throws IOException {
        CompletableFuture<?> afterHandshake = call(1);
        try (Socket accepted = port.accept()) {
            accepted.getOutputStream().write(EMPTY_SETTINGS_FRAME);
            CompletableFuture<?> beforeHandshake = call(2);

            eventually(
                    "the established connection is closed",
                    afterHandshake::isCompletedExceptionally);
            eventually(
                    "the unanswered connection is closed",
                    beforeHandshake::isCompletedExceptionally);
        }
    }

    @Test
    void reportsHowLongAnUnfencedNodeHasBeenOutOfReach() {
        metadata.broker(1, 9092, 1);
        for (int second = 0; second <= 20; second++) {
            var _ = call(1);
            clock.advance(Duration.ofSeconds(1));
        }
        assertThat(channels.oldestConnect())
                .contains(new WorkAge("to node 1", Duration.ofSeconds(20)));

        metadata.down(1);

        assertThat(channels.oldestConnect()).isEmpty();
    }
}
