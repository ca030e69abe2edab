package io.kq.broker.feature;

import io.kq.broker.admin.FeatureMeters;
import io.kq.broker.capacity.Store;
import io.kq.broker.health.NodeReport;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.runtime.Usage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a feature adds to the node, which serves the sum of all features.
 *
 * @param sites served once the node knows the cluster's metadata
 * @param health each adds facts or findings to the node's report, without blocking
 */
public record NodeFeature(
        GrpcServices grpc,
        List<ApiHandler<?>> kafka,
        List<SiteHandler> sites,
        List<BoundedStore> stores,
        List<FeatureMeters> meters,
        List<UnaryOperator<NodeReport>> health) {

    public static final NodeFeature NONE = serving(GrpcServices.NONE, List.of());

    /** The handler runs on the port's thread, and must not block. */
    public record SiteHandler(Site site, Consumer<HttpCall> handler) {}

    /** See {@link io.kq.broker.capacity.Stores#register(Store, Supplier, LongSupplier)}. */
    public record BoundedStore(Store store, Supplier<Usage> usage, LongSupplier total) {}

    public static NodeFeature serving(GrpcServices grpc, List<ApiHandler<?>> kafka) {
        return new NodeFeature(grpc, kafka, List.of(), List.of(), List.of(), List.of());
    }

    public NodeFeature withSite(Site site, Consumer<HttpCall> handler) {
        List<SiteHandler> all = concat(sites, List.of(new SiteHandler(site, handler)));
        return new NodeFeature(grpc, kafka, all, stores, meters, health);
    }

    public NodeFeature withStore(Store store, Supplier<Usage> usage, LongSupplier total) {
        List<BoundedStore> all = concat(stores, List.of(new BoundedStore(store, usage, total)));
        return new NodeFeature(grpc, kafka, sites, all, meters, health);
    }

    public NodeFeature withMeters(FeatureMeters more) {
        return new NodeFeature(grpc, kafka, sites, stores, concat(meters, List.of(more)), health);
    }

    public NodeFeature withHealth(UnaryOperator<NodeReport> more) {
        return new NodeFeature(grpc, kafka, sites, stores, meters, concat(health, List.of(more)));
    }

    public NodeFeature plus(NodeFeature other) {
        return new NodeFeature(
                grpc.plus(other.grpc),
                concat(kafka, other.kafka),
                concat(sites, other.sites),
                concat(stores, other.stores),
                concat(meters, other.meters),
                concat(health, other.health));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
