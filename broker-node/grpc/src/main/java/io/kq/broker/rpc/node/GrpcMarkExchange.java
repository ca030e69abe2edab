package io.kq.broker.rpc.node;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.continuity.MarkExchange;
import io.kq.broker.continuity.core.VoterStatus;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.ContinuityServiceGrpc;
import io.kq.internal.v1.ExchangeMarksRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls ExchangeMarks. A connection is dropped at its first failure, so that no reconnect back-off
 * delays the start of a cluster.
 */
public final class GrpcMarkExchange implements MarkExchange, AutoCloseable {

    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(3);

    private final EventLoops loops;
    private final Duration timeout;
    private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

    public GrpcMarkExchange(EventLoops loops, Duration electionTimeout) {
        this.loops = loops;
        this.timeout = GrpcVoterDirectory.timeout(TIMEOUT_MIN, electionTimeout);
    }

    @Override
    public CompletableFuture<Optional<VoterStatus>> exchange(Peer peer, VoterStatus own) {
        HostPort address = peer.address();
        if (address.port() == 0) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("no port in " + address));
        }
        ManagedChannel channel = channels.computeIfAbsent(address, at -> loops.channel(at).build());
        return UnaryCall.raw(
                        channel,
                        ContinuityServiceGrpc.getExchangeMarksMethod(),
                        ExchangeMarksRequest.newBuilder()
                                .setMarks(ContinuityCodec.toProto(own))
                                .build(),
                        timeout)
                .thenApply(reply -> Optional.of(ContinuityCodec.fromProto(reply.getMarks())))
                .exceptionallyCompose(failure -> {
                    if (Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    channels.remove(address, channel);
                    channel.shutdownNow();
                    return CompletableFuture.failedFuture(failure);
                });
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
