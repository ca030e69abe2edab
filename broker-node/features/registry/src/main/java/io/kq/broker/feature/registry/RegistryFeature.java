package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.capacity.Store;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.schema.RegistryCapacity;
import io.kq.broker.request.schema.RegistryHost;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.rest.RestApi;
import io.kq.broker.rest.RestGate;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.schema.GrpcRemoteRegistry;
import io.kq.runtime.Usage;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Wires up a node's schema registry and its REST listeners. */
final class NodeSchemas {

    /** A node that is down delays one change a minute by this much. */
    private static final Duration LIMIT_TIMEOUT = Duration.ofSeconds(1);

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
        RegistryCapacity capacity = capacity(admin.configs());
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
                                        capacity,
                                        node.config().dataDirectory(),
                                        node.environment().parsing(),
                                        node.environment().memory(),
                                        node.environment().clock()));
        stop.add(Stage.LEAVE, "schema registry", registry);
        logs.validateWith(() -> operations().validation());
        node.born()
                .stores()
                .register(
                        Store.SCHEMA_REGISTRY,
                        () -> usage(capacity),
                        () -> registry.loaded().map(SchemaOperations::heapBytes).orElse(0L));
    }

    private Usage usage(RegistryCapacity capacity) {
        return registry.loaded()
                .map(loaded -> new Usage(loaded.storedBytes(), capacity.limitBytes()))
                .orElse(Usage.NONE);
    }

    private RegistryCapacity capacity(ConfigAdmin configs) {
        return new RegistryCapacity(
                () -> SchemaKeys.bytesMax(node.settings().now()),
                node.born().stores().sharedHeap(),
                () ->
                        node.knowledge().source().image().brokers().keySet().stream()
                                .filter(id -> id != node.config().nodeId())
                                .collect(Collectors.toSet()),
                nodeId -> limitOf(nodeId, configs),
                node.environment().clock());
    }

    private CompletableFuture<Long> limitOf(int nodeId, ConfigAdmin configs) {
        RequestContext self =
                RequestContext.internal("schema registry", node.environment().clock())
                        .withTimeout(LIMIT_TIMEOUT);
        return configs.describe(
                        self,
                        new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId)))
                .thenApply(
                        entries ->
                                entries.stream()
                                        .filter(
                                                one ->
                                                        one.name()
                                                                .equals(
                                                                        SchemaKeys.MAX_BYTES
                                                                                .name()))
                                        .map(ConfigEntry::value)
                                        .filter(text -> !text.isEmpty())
                                        .map(SchemaKeys.MAX_BYTES.type().parser())
                                        .findFirst()
                                        .orElse(SchemaKeys.MAX_BYTES_BEFORE_0_3));
    }

    LazyRegistry registry() {
        return registry;
    }

    /** Serves the REST API. Call it once the node knows the cluster's metadata. */
    void serveRest(StopSequence stop) {
        Settings settings = node.config().settings();
        NodeHttp http = node.born().http();
        Set<String> domains = settings.get(NodeKeys.HTTP_ALLOWED_HOSTS);
        if (settings.get(SchemaKeys.ON_ADMIN_LISTENER) && http.admin().isPresent()) {
            boolean readOnly = settings.get(NodeKeys.CONSOLE_READONLY);
            AllowedHosts hosts =
                    new AllowedHosts(settings.get(NodeKeys.ADMIN_LISTENER).isLoopback(), domains);
            http.registryOnAdmin().serve(api(access.adminGate(hosts, readOnly), stop));
        }
        settings.find(SchemaKeys.LISTENER)
                .map(address -> new AllowedHosts(address.isLoopback(), domains))
                .ifPresent(
                        hosts ->
                                http.registryListener()
                                        .serve(api(access.registryGate(hosts), stop)));
    }

    private RestApi api(RestGate gate, StopSequence stop) {
        RestApi api =
                new RestApi(
                        gate,
                        this::operations,
                        node.environment().parsing(),
                        node.born().http().limits().waitingCallsMax());
        stop.add(Stage.LEAVE, "schema registry calls", api::failWaitingCalls);
        stop.add(Stage.REST, "schema registry API", api);
        return api;
    }

    private SchemaOperations operations() {
        return registry.get();
    }
}
