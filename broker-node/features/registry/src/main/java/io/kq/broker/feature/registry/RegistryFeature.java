package io.kq.broker.feature.registry;

import io.kq.broker.capacity.Store;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.HttpAccess;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.Site;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.schema.RegistryCapacity;
import io.kq.broker.request.schema.RegistryHost;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.rest.RestApi;
import io.kq.broker.rest.RestGate;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.rpc.schema.GrpcRemoteRegistry;
import io.kq.broker.rpc.schema.SchemaService;
import io.kq.runtime.Usage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Wires up a node's schema registry and its REST listeners. */
public final class RegistryFeature {

    /** A node that is down delays one change a minute by this much. */
    private static final Duration LIMIT_TIMEOUT = Duration.ofSeconds(1);

    private final FeatureHost host;
    private final RegistryCapacity capacity;
    private final LazyRegistry registry;

    public RegistryFeature(FeatureHost host) {
        this.host = host;
        this.capacity = capacity(host.requests().admin().configs());
        this.registry = new LazyRegistry(this::registryHost);
    }

    /** For the features that copy schemas. */
    public LazyRegistry registry() {
        return registry;
    }

    public NodeFeature start() {
        host.stop().add(Stage.LEAVE, "schema registry", registry);
        host.requests().log().validateWith(() -> operations().validation());
        GrpcServices grpc = new GrpcServices(List.of(new SchemaService(registry)), List.of());
        return NodeFeature.serving(grpc, List.of())
                .withStore(Store.SCHEMA_REGISTRY, this::usage, this::heapBytes)
                .plus(onAdminPort())
                .plus(onOwnPort());
    }

    private RegistryHost registryHost() {
        return new RegistryHost(
                host.nodeId(),
                host.metadata(),
                host.partitions(),
                host.requests().admin(),
                new GrpcRemoteRegistry(new Forwarder(host.nodeId(), host.channels())),
                capacity,
                host.dataDirectories().get(0),
                host.environment().parsing(),
                host.memory(),
                host.clock());
    }

    private Usage usage() {
        return registry.loaded()
                .map(loaded -> new Usage(loaded.storedBytes(), capacity.limitBytes()))
                .orElse(Usage.NONE);
    }

    private long heapBytes() {
        return registry.loaded().map(SchemaOperations::heapBytes).orElse(0L);
    }

    private RegistryCapacity capacity(ConfigAdmin configs) {
        return new RegistryCapacity(
                () -> SchemaKeys.bytesMax(host.settings().now()),
                host.storeHeap(),
                () ->
                        host.image().brokers().keySet().stream()
                                .filter(id -> id != host.nodeId())
                                .collect(Collectors.toSet()),
                nodeId -> limitOf(nodeId, configs),
                host.clock());
    }

    private CompletableFuture<Long> limitOf(int nodeId, ConfigAdmin configs) {
        RequestContext self =
                RequestContext.internal("schema registry", host.clock()).withTimeout(LIMIT_TIMEOUT);
        return configs.describe(
                        self,
                        new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId)))
                .thenApply(RegistryFeature::limitIn);
    }

    private static long limitIn(List<ConfigEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.name().equals(SchemaKeys.MAX_BYTES.name()))
                .map(ConfigEntry::value)
                .filter(text -> !text.isEmpty())
                .map(SchemaKeys.MAX_BYTES.type().parser())
                .findFirst()
                .orElse(SchemaKeys.MAX_BYTES_BEFORE_0_3);
    }

    private NodeFeature onAdminPort() {
        Settings settings = host.settings().started();
        if (!settings.get(SchemaKeys.ON_ADMIN_LISTENER)) {
            return NodeFeature.NONE;
        }
        boolean readOnly = settings.get(NodeKeys.CONSOLE_READONLY);
        return restApi(Site.REGISTRY_ON_ADMIN, host.http().admin(), readOnly);
    }

    private NodeFeature onOwnPort() {
        return host.http()
                .registry()
                .map(port -> restApi(Site.REGISTRY_LISTENER, port, /* readOnly= */ false))
                .orElse(NodeFeature.NONE);
    }

    private NodeFeature restApi(Site site, HttpAccess.Port port, boolean readOnly) {
        boolean certificatesRequired = port.authenticator().rules().certificates().areRequired();
        RestGate gate =
                new RestGate(
                        port.authenticator(),
                        host.requests().policy(),
                        new RestGate.Rules(
                                port.hosts(), certificatesRequired, readOnly, port.trusted()),
                        host.http().caughtUp());
        RestApi api =
                new RestApi(
                        gate,
                        this::operations,
                        host.environment().parsing(),
                        host.http().limits().waitingCallsMax());
        host.stop().add(Stage.LEAVE, "schema registry calls", api::failWaitingCalls);
        host.stop().add(Stage.REST, "schema registry API", api);
        return NodeFeature.NONE.withSite(site, api);
    }

    private SchemaOperations operations() {
        return registry.get();
    }
}
