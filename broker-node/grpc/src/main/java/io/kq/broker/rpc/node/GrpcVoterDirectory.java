package io.kq.broker.rpc.node;

import io.grpc.ManagedChannel;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.VoterDirectory;
import io.kq.broker.config.HostPort;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.FoundRequest;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks nodes at addresses from the settings. A new connection for each question: while nodes are
 * being born names and ports come to life, and no back-off of an older try may stand in the way.
 */
public final class GrpcVoterDirectory implements VoterDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcVoterDirectory.class);

    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);

    private final EventLoops loops;
    private final Duration timeout;
    private final Set<HostPort> told = ConcurrentHashMap.newKeySet();

    public GrpcVoterDirectory(EventLoops loops, Duration electionTimeout) {
        this.loops = loops;
        this.timeout = timeout(TIMEOUT_MIN, electionTimeout);
    }

    /**
     * The time for a call on a new connection, which includes a name lookup and a TLS handshake.
     * Voters that are configured to wait longer for their leader wait as long for this.
     */
    static Duration timeout(Duration min, Duration electionTimeout) {
        return Collections.max(List.of(min, electionTimeout.multipliedBy(2)));
    }

    @Override
    public CompletableFuture<Self> identify(HostPort address) {
        return ask(loops, address, timeout)
                .whenComplete((answer, failure) -> tell(address, failure))
                .thenApply(GrpcVoterDirectory::self);
    }

    /** Nodes that do not trust each other would only be missing: once for each address. */
    private void tell(HostPort address, @Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException && told.add(address)) {
                LOG.warn("TLS connection failed node={}: {}", address, cause.getMessage());
                return;
            }
        }
        if (failure == null) {
            told.remove(address);
        }
    }

    /** One question on a connection of its own. */
    static CompletableFuture<IdentifyResponse> ask(
            EventLoops loops, HostPort address, Duration timeout) {
        return ask(loops, address, IdentifyRequest.getDefaultInstance(), timeout);
    }

    static CompletableFuture<IdentifyResponse> ask(
            EventLoops loops, HostPort address, IdentifyRequest request, Duration timeout) {
        ManagedChannel channel = loops.channel(address).build();
        return UnaryCall.raw(channel, BirthServiceGrpc.getIdentifyMethod(), request, timeout)
                .whenComplete((answer, failure) -> channel.shutdownNow());
    }

    @Override
    public void announce(HostPort address, String clusterId, List<Voter> voters, int founderId) {
        ManagedChannel channel = loops.channel(address).build();
        var _ =
                UnaryCall.ask(
                                channel,
                                BirthServiceGrpc.getFoundMethod(),
                                FoundRequest.newBuilder()
                                        .setClusterId(clusterId)
                                        .addAllVoters(VoterCodec.toProto(voters))
                                        .setFounderId(founderId)
                                        .build(),
                                timeout)
                        .whenComplete((answer, failure) -> channel.shutdownNow());
    }

    static Self self(IdentifyResponse answer) {
        Optional<UUID> directory =
                answer.getDirectoryId().isEmpty()
                        ? Optional.empty()
                        : Optional.of(UuidBytes.parse(answer.getDirectoryId(), "directory_id"));
        return new Self(
                answer.getNodeId(),
                directory,
                answer.getClusterId(),
                VoterCodec.fromProto(answer.getVotersList()),
                answer.getVotersVersion(),
                answer.getRaftAddress().isEmpty()
                        ? Optional.empty()
                        : Optional.of(VoterCodec.address(answer.getRaftAddress())));
    }
}
