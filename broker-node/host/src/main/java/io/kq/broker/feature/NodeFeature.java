package io.kq.broker;

import io.kq.broker.admin.FeatureMeters;
import io.kq.broker.health.NodeReport;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.rpc.GrpcServices;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a feature adds to the node. {@link NodeServices} serves the sum of all features.
 *
 * @param health each adds facts or findings to the node's report, without blocking
 */
record NodeFeature(
        GrpcServices grpc,
        List<ApiHandler<?>> kafka,
        List<FeatureMeters> meters,
        List<UnaryOperator<NodeReport>> health) {

    static final NodeFeature NONE = serving(GrpcServices.NONE, List.of());

    static NodeFeature serving(GrpcServices grpc, List<ApiHandler<?>> kafka) {
        return new NodeFeature(grpc, kafka, List.of(), List.of());
    }

    NodeFeature withMeters(FeatureMeters more) {
        return new NodeFeature(grpc, kafka, concat(meters, List.of(more)), health);
    }

    NodeFeature withHealth(UnaryOperator<NodeReport> more) {
        return new NodeFeature(grpc, kafka, meters, concat(health, List.of(more)));
    }

    NodeFeature plus(NodeFeature other) {
        return new NodeFeature(
                grpc.plus(other.grpc),
                concat(kafka, other.kafka),
                concat(meters, other.meters),
                concat(health, other.health));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
