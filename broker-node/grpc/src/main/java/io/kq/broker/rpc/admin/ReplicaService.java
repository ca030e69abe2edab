package io.kq.broker.rpc.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import io.kq.broker.partition.LogHolds;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.broker.request.log.PartitionRef;
import io.kq.broker.request.log.Producers;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.tiering.TieredStorage;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.DescribeHoldsRequest;
import io.kq.v1.DescribeHoldsResponse;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.DescribeTiersResponse;
import io.kq.v1.ListProducersRequest;
import io.kq.v1.ListProducersResponse;
import io.kq.v1.ListReplicasRequest;
import io.kq.v1.ListReplicasResponse;
import io.kq.v1.ReplicaServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The gRPC service for what one broker stores. A request about another broker is forwarded. */
public final class ReplicaService extends ReplicaServiceGrpc.ReplicaServiceImplBase {

    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(5);

    private final int nodeId;
    private final MetadataSource metadata;
    private final ClusterAdmin cluster;
    private final Producers producers;
    private final Forwarder forwarder;
    private final Optional<TieredStorage> tiered;
    private final LogHolds holds;

    public ReplicaService(
            int nodeId,
            MetadataSource metadata,
            ClusterAdmin cluster,
            Producers producers,
            Forwarder forwarder,
            Optional<TieredStorage> tiered,
            LogHolds holds) {
        this.holds = holds;
        this.tiered = tiered;
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.cluster = cluster;
        this.producers = producers;
        this.forwarder = forwarder;
    }

    @Override
    public void listReplicas(
            ListReplicasRequest request, StreamObserver<ListReplicasResponse> observer) {
        Answers.unary(observer, () -> replicas(Access.current().context(), request), page -> page);
    }

    @Override
    public void listProducers(
            ListProducersRequest request, StreamObserver<ListProducersResponse> observer) {
        Answers.unary(observer, () -> producers(Access.current().context(), request), page -> page);
    }

    @Override
    public void describeTiers(
            DescribeTiersRequest request, StreamObserver<DescribeTiersResponse> observer) {
        Answers.unary(observer, () -> tiers(Access.current().context(), request), page -> page);
    }

    @Override
    public void describeHolds(
            DescribeHoldsRequest request, StreamObserver<DescribeHoldsResponse> observer) {
        Answers.unary(observer, () -> holds(Access.current().context(), request), page -> page);
    }

    private CompletableFuture<DescribeTiersResponse> tiers(
            RequestContext context, DescribeTiersRequest request) {
        TierPages pages = TierPages.of(request, metadata.image());
        return askLeaders(
                        context,
                        pages.page(),
                        ReplicaServiceGrpc.getDescribeTiersMethod(),
                        request,
                        (leader, failure) -> DescribeTiersResponse.getDefaultInstance())
                .thenApply(others -> pages.response(pages.own(tiered), others));
    }

    private CompletableFuture<DescribeHoldsResponse> holds(
            RequestContext context, DescribeHoldsRequest request) {
        PartitionPage page =
                PartitionPage.of(
                        request.getTopic(),
                        request.getFirstPartition(),
                        request.getPartitionCount(),
                        metadata.image());
        HoldPages pages = new HoldPages(page, context);
        return askLeaders(
                        context,
                        page,
                        ReplicaServiceGrpc.getDescribeHoldsMethod(),
                        request,
                        pages::unreported)
                .thenApply(others -> pages.response(holds.status(), others));
    }

    /** A leader that does not respond affects only its own part, which the fallback replaces. */
    private <Q, A> CompletableFuture<List<A>> askLeaders(
            RequestContext context,
            PartitionPage page,
            MethodDescriptor<Q, A> method,
            Q request,
            BiFunction<Integer, Throwable, A> fallback) {
        Duration timeout = context.timeLeft(FORWARD_TIMEOUT).dividedBy(2);
        List<CompletableFuture<A>> others =
                page.leaders().stream()
                        .filter(leader -> leader != nodeId && !context.isForwarded())
                        .map(leader ->
                                forwarder
                                        .send(leader, method, request, timeout, context)
                                        .orElseGet(() -> failedFuture(unreachable(leader)))
                                        .exceptionally(failure -> fallback.apply(leader, failure)))
                        .toList();
        return CompletableFuture.allOf(others.toArray(CompletableFuture[]::new))
                .thenApply(done -> others.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<ListReplicasResponse> replicas(
            RequestContext context, ListReplicasRequest request) {
        MetadataImage image = metadata.image();
        int brokerId = request.getBrokerId();
        if (brokerId == nodeId) {
            return completedFuture(
                    ReplicaPages.replicas(request, cluster.describeLogDirectories(context), image));
        }
        if (image.broker(brokerId).isEmpty()) {
            throw new RejectedException(
                    ErrorCode.BROKER_NOT_FOUND, "Broker " + brokerId + " does not exist.");
        }
        return forward(context, brokerId, ReplicaServiceGrpc.getListReplicasMethod(), request);
    }

    private CompletableFuture<ListProducersResponse> producers(
            RequestContext context, ListProducersRequest request) {
        int index = request.getPartition();
        Optional<Integer> otherLeader =
                metadata.image()
                        .topic(request.getTopic())
                        .filter(topic -> index >= 0 && index < topic.partitions().size())
                        .map(topic -> topic.partitions().get(index).leader())
                        .filter(leader -> leader >= 0 && leader != nodeId);
        if (otherLeader.isPresent()) {
            return forward(
                    context,
                    otherLeader.get(),
                    ReplicaServiceGrpc.getListProducersMethod(),
                    request);
        }
        // The request layer also reports a partition that does not exist or has no leader.
        PartitionRef partition = PartitionRef.byName(request.getTopic(), index);
        return Objects.requireNonNull(producers.describe(context, Set.of(partition)).get(partition))
                .thenApply(found -> ReplicaPages.producers(request, found));
    }

    private <Q, A> CompletableFuture<A> forward(
            RequestContext context, int brokerId, MethodDescriptor<Q, A> method, Q request) {
        if (context.isForwarded()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "the nodes' metadata do not agree on the broker yet");
        }
        return forwarder
                .send(brokerId, method, request, context.timeLeft(FORWARD_TIMEOUT), context)
                .orElseThrow(() -> unreachable(brokerId));
    }

    private static RejectedException unreachable(int brokerId) {
        return new RejectedException(
                ErrorCode.UNREACHABLE, "broker " + brokerId + " is unreachable");
    }
}
