package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.kafka.shaded.common.message.DescribeClusterRequestData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.MetadataSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * DescribeCluster: the cluster id, and the brokers or the controllers. Controllers serve clients on
 * their broker listeners, so one endpoint answers both. Like Metadata, it needs no permission.
 */
final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequestData> {

    private static final byte BROKER_ENDPOINT = 1;
    private static final byte CONTROLLER_ENDPOINT = 2;

    private final int nodeId;
    private final MetadataSource metadata;
    private final ClusterAdmin cluster;

    DescribeClusterHandler(int nodeId, MetadataSource metadata, ClusterAdmin cluster) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.cluster = cluster;
    }

    @Override
    public ServedApi<DescribeClusterRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_CLUSTER,
                DescribeClusterRequestData.class,
                0,
                2,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeClusterRequestData> request) {
        DescribeClusterRequestData body = request.body();
        byte type = body.endpointType();
        if (type != BROKER_ENDPOINT && type != CONTROLLER_ENDPOINT) {
            return request.errorReply(
                            Errors.UNSUPPORTED_ENDPOINT_TYPE, "Unknown endpoint type " + type + ".")
                    .now();
        }
        String listener = request.connection().listenerName();
        ListenerView view = new ListenerView(metadata.image(), listener);
        List<ListenerView.Broker> nodes =
                type == BROKER_ENDPOINT
                        ? view.brokers(body.includeFencedBrokers())
                        : view.controllers(cluster.voterIds());
        if (type == CONTROLLER_ENDPOINT && nodes.isEmpty()) {
            return request.errorReply(
                            Errors.MISMATCHED_ENDPOINT_TYPE,
                            "No controller has the listener "
                                    + listener
                                    + "; use bootstrap.servers.")
                    .now();
        }
        int active = metadata.controller().nodeId();
        DescribeClusterResponseData response =
                new DescribeClusterResponseData()
                        .setEndpointType(type)
                        .setClusterId(view.image().cluster().id())
                        .setControllerId(
                                type == BROKER_ENDPOINT
                                        ? view.controllerId(active, nodeId)
                                        : controllerAmong(nodes, active));
        for (ListenerView.Broker broker : nodes) {
            response.brokers()
                    .add(
                            new DescribeClusterBroker()
                                    .setBrokerId(broker.id())
                                    .setHost(broker.host())
                                    .setPort(broker.port())
                                    .setRack(broker.rack())
                                    .setIsFenced(type == BROKER_ENDPOINT && broker.fenced()));
        }
        if (body.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(
                    ListenerView.clusterOperations(request.context()));
        }
        return Reply.of(response).now();
    }

    /** The active controller if it is listed; otherwise another, which forwards to it. */
    private int controllerAmong(List<ListenerView.Broker> controllers, int activeId) {
        return controllers.stream()
                .min(
                        Comparator.comparing((ListenerView.Broker one) -> one.id() != activeId)
                                .thenComparing(one -> one.id() != nodeId)
                                .thenComparing(ListenerView.Broker::fenced))
                .orElseThrow()
                .id();
    }
}
