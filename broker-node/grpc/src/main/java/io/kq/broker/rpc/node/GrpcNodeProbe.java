package io.kq.broker.rpc.node;

import io.kq.broker.config.HostPort;
import io.kq.broker.move.NodeProbe;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.IdentifyRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Calls Identify, on a new connection each time. */
public final class GrpcNodeProbe implements NodeProbe {

    /** Long enough for a busy node: one that misses it counts as gone from its address. */
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(3);

    private final EventLoops loops;
    private final Duration timeout;

    public GrpcNodeProbe(EventLoops loops, Duration electionTimeout) {
        this.loops = loops;
        this.timeout = GrpcVoterDirectory.timeout(TIMEOUT_MIN, electionTimeout);
    }

    @Override
    public CompletableFuture<Sighting> probe(HostPort address, Optional<Announcement> caller) {
        if (address.port() == 0) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("no port in " + address));
        }
        IdentifyRequest.Builder request = IdentifyRequest.newBuilder();
        caller.ifPresent(own ->
                request.setClusterId(own.clusterId())
                        .setVoter(VoterCodec.toProto(List.of(own.voter())).get(0)));
        return GrpcVoterDirectory.ask(loops, address, request.build(), timeout)
                .thenApply(response ->
                        new Sighting(
                                GrpcVoterDirectory.self(response),
                                UuidBytes.parse(response.getIncarnationId(), "incarnation_id")));
    }
}
