package io.kq.mirror.rpc;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.schema.SchemaView;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.GetSchemaPollRequest;
import io.kq.internal.v1.MirrorControllerServiceGrpc;
import io.kq.metadata.MetadataSource;
import io.kq.mirror.fetch.SchemaWatch;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/** Asks this node's registry, and the active controller over its node port. */
public record ClusterSchemas(
        Clock clock, MetadataSource metadata, NodeChannels channels, LazyRegistry registry)
        implements SchemaWatch.Cluster {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<IntPredicate> schemaIds() {
        RequestContext self = RequestContext.internal("mirror", clock).withTimeout(TIMEOUT);
        return CompletableFuture.completedFuture(registry)
                .thenCompose(lazy -> lazy.get().query(self, SchemaView::export))
                .thenApply(state -> id -> state.definition(id).isPresent());
    }

    @Override
    public CompletableFuture<Optional<Duration>> pollAge(String mirror, OptionalInt awaitedId) {
        GetSchemaPollRequest.Builder request = GetSchemaPollRequest.newBuilder().setMirror(mirror);
        awaitedId.ifPresent(request::setAwaitedId);
        return UnaryCall.askNode(
                        channels,
                        metadata.controller().nodeId(),
                        MirrorControllerServiceGrpc.getGetSchemaPollMethod(),
                        request.build(),
                        TIMEOUT)
                .thenApply(response ->
                        response.hasAgeNanos()
                                ? Optional.of(Duration.ofNanos(response.getAgeNanos()))
                                : Optional.empty());
    }
}
