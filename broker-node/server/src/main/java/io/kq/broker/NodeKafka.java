package io.kq.broker;

import io.kq.broker.config.ListenerKeys;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.TransactionKeys;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.health.NodeReport;
import io.kq.broker.health.OutdatedClients;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.Authenticator;
import io.kq.broker.kafka.connection.ConnectionLimits;
import io.kq.broker.kafka.connection.Features;
import io.kq.broker.kafka.connection.KafkaServer;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.rpc.server.NodeServer;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.work.WorkKind;
import java.util.List;

/** Wires up the Kafka protocol on the client listeners. */
record NodeKafka(NodeContext node, OutdatedClients outdatedClients) {

    NodeKafka(NodeContext node) {
        this(node, new OutdatedClients(node.nodeId(), node.clock()));
    }

    NodeReport addFindings(NodeReport report) {
        return report.withFindings(outdatedClients.findings());
    }

    /**
     * Serves Kafka clients once the broker has joined the cluster.
     *
     * @param areas the handlers, as each area's factory returns them
     */
    void serve(
            List<List<ApiHandler<?>>> areas,
            Authenticator authenticator,
            BrokerLifecycle lifecycle,
            StopSequence stop) {
        LiveSettings settings = node.settings();
        MetadataSource metadata = node.metadata();
        NodeServer ports = node.server();
        KafkaServer server =
                new KafkaServer(
                        limits(settings.now()),
                        areas.stream().flatMap(List::stream).toList(),
                        authenticator,
                        new Features(
                                () -> metadata.image().cluster().metadataVersion(),
                                settings.now().get(TransactionKeys.VERSION),
                                () -> metadata.image().cluster().id(),
                                node.nodeId()),
                        ports.kafkaTraffic(),
                        outdatedClients,
                        node.clock());
        stop.add(Stage.SERVICES, "Kafka connections", server);
        node.work().register(WorkKind.REQUEST, server::oldestRequest);
        settings.follow(now -> server.resizeMemory(now.get(NodeKeys.MAX_INFLIGHT_BYTES)));
        ports.kafka().serve(server, lifecycle::hasBeenActive);
    }

    private ConnectionLimits limits(Settings settings) {
        return new ConnectionLimits(
                ListenerKeys.requestBytesMax(settings),
                node.environment().memory().limit(HeapLimit.KAFKA_REQUEST_BYTES),
                settings.get(NodeKeys.MAX_INFLIGHT_BYTES),
                settings.get(ListenerKeys.CONNECTIONS_MAX_IDLE));
    }
}
