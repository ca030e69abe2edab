package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.net.NodeTls;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.schema.RegistryHost;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.rest.RestApi;
import io.kq.broker.rest.RestGate;
import io.kq.broker.rest.RestPaths;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.rpc.http.HttpPort;
import io.kq.broker.rpc.schema.GrpcRemoteRegistry;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up a node's schema registry and its REST listeners. */
final class NodeSchemas {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSchemas.class);

    private final NodeServices node;
    private final NodeAccess access;
    private final LazyRegistry registry;

    NodeSchemas(
            NodeServices node,
            PartitionRegistry partitions,
            AdminOperations admin,
            LogOperations logs,
            NodeAccess access,
            StopSequence stop) {
        this.access = access;
        this.node = node;
        this.registry =
                new LazyRegistry(
                        () ->
                                new RegistryHost(
                                        node.config().nodeId(),
                                        node.knowledge().source(),
                                        partitions,
                                        admin,
                                        new GrpcRemoteRegistry(
                                                new Forwarder(
                                                        node.config().nodeId(), node.channels())),
                                        node.settings(),
                                        node.config().dataDirectory(),
                                        node.environment().clock()));
        stop.add(Stage.LEAVE, "schema registry", registry);
        logs.validateWith(() -> operations().validation());
    }

    LazyRegistry registry() {
        return registry;
    }

    /** Serves the REST API. Call it once the node knows the cluster's metadata. */
    void serveRest(StopSequence stop) {
        Settings settings = node.config().settings();
        if (settings.get(SchemaKeys.ON_ADMIN_LISTENER)) {
            node.born()
                    .admin()
                    .ifPresent(
                            port -> {
                                RestApi api =
                                        api(
                                                settings.get(NodeKeys.ADMIN_LISTENER),
                                                settings.get(NodeKeys.CONSOLE_READONLY),
                                                stop);
                                port.serveRegistry(
                                        call -> {
                                            boolean taken = RestPaths.isRegistry(call);
                                            if (taken) {
                                                api.accept(call);
                                            }
                                            return taken;
                                        });
                            });
        }
        settings.find(SchemaKeys.LISTENER)
                .ifPresent(address -> listen(address, api(address, false, stop), stop));
    }

    private void listen(HostPort address, RestApi api, StopSequence stop) {
        Listener listener = new Listener(SchemaKeys.LISTENER.name(), address);
        try {
            HttpPort port =
                    HttpPort.open(
                            listener.socketAddress(),
                            node.born().sockets().tls().map(NodeTls::forHttp),
                            !clientAuth().equals("none"),
                            api);
            stop.add(Stage.SERVICES, "schema registry port", port);
            LOG.info(
                    "Opened the schema registry listener host={} port={}",
                    address.host(),
                    port.port());
        } catch (IOException e) {
            throw listener.refusal(e);
        }
    }

    private RestApi api(HostPort address, boolean readOnly, StopSequence stop) {
        RestGate.Rules rules =
                new RestGate.Rules(
                        address.isLoopback(),
                        clientAuth().equals("required"),
                        readOnly,
                        session ->
                                node.born()
                                        .sockets()
                                        .tls()
                                        .orElseThrow()
                                        .credentials()
                                        .stillTrusts(session));
        RestApi api = new RestApi(access.restGate(rules), this::operations);
        stop.add(Stage.REST, "schema registry API", api);
        return api;
    }

    private SchemaOperations operations() {
        return registry.get();
    }

    private String clientAuth() {
        return node.config().settings().get(NodeKeys.TLS_CLIENT_AUTH);
    }
}
