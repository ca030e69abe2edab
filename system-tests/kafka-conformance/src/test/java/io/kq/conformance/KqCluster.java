package io.kq.conformance;

import static io.kq.conformance.Brokers.internals;
import static io.kq.runtime.Eventually.eventually;
import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.fault.FaultHandlerException;

/**
 * A kq cluster as Kafka's tests see it. Where Kafka's implementation waits by looking into its
 * brokers, this one asks through the admin client.
 */
final class KqCluster implements ClusterInstance {

    private final ClusterConfig config;
    private final Nodes nodes;

    /** Bound but not listening, so connections to its port are refused. */
    private final Socket deadEnd;

    KqCluster(ClusterConfig config, Nodes nodes, Socket deadEnd) {
        this.config = config;
        this.nodes = nodes;
        this.deadEnd = deadEnd;
    }

    @Override
    public void start() {
        nodes.start(nodes.ids());
    }

    @Override
    public boolean started() {
        return true;
    }

    @Override
    public void stop() {
        nodes.stop(nodes.ids());
    }

    @Override
    public boolean stopped() {
        return nodes.ids().stream().noneMatch(nodes::isRunning);
    }

    @Override
    public void shutdownBroker(int brokerId) {
        nodes.stop(List.of(brokerId));
    }

    @Override
    public void startBroker(int brokerId) {
        nodes.start(List.of(brokerId));
        if (nodes.ids().size() == 1) {
            waitForReadyBrokers();
        }
    }

    @Override
    public Map<Integer, KafkaBroker> brokers() {
        return Brokers.of(nodes);
    }

    @Override
    public <K, V> Consumer<K, V> consumer(Map<String, Object> configs) {
        return CoordinatorLookup.addTo(ClusterInstance.super.consumer(configs), this);
    }

    /**
     * Every client's config passes through here. Tests of a wrong address name fixed ports, which
     * may belong to another program, so they get a port that is certain to be dead.
     */
    @Override
    public Map<String, Object> setClientSaslConfig(Map<String, Object> configs) {
        Map<String, Object> result = ClusterInstance.super.setClientSaslConfig(configs);
        Object servers = result.get(BOOTSTRAP_SERVERS_CONFIG);
        if (servers != null && !servers.equals(bootstrapServers())) {
            result.put(BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:" + deadEnd.getLocalPort());
        }
        return result;
    }

    @Override
    public Map<Integer, ControllerServer> controllers() {
        throw internals("ControllerServer");
    }

    @Override
    public void waitForReadyBrokers() {
        int controllers =
                switch (nodes.spec().controller()) {
                    case COMBINED, HIDDEN -> 0;
                    case VISIBLE, DEDICATED -> 1;
                };
        try (Admin admin = admin()) {
            eventually(
                    "all brokers are up",
                    () ->
                            admin.describeCluster().nodes().get().size()
                                    == aliveBrokers().size() + controllers);
        }
    }

    /**
     * A new cluster elects its first coordinator about a second after its brokers are ready. Tests
     * expect one within a poll, or as soon as they have created {@code __consumer_offsets}.
     */
    void waitForCoordinator() {
        if (nodes.spec().controller() == ClusterSpec.Controller.HIDDEN) {
            // Clients cannot reach that coordinator, and its tests use none.
            return;
        }
        try (Admin admin = admin()) {
            eventually(
                    "a coordinator answers",
                    () -> admin.listConsumerGroupOffsets("absent").all().get() != null);
        }
    }

    @Override
    public void waitTopicCreation(String topic, int partitions) {
        try (Admin admin = admin()) {
            eventually(
                    topic + " has " + partitions + " partitions",
                    () -> partitionCount(admin, topic) == partitions);
        }
    }

    @Override
    public void waitTopicDeletion(String topic) {
        try (Admin admin = admin()) {
            eventually(
                    topic + " is deleted", () -> !admin.listTopics().names().get().contains(topic));
        }
    }

    @Override
    public void waitAcls(AclBindingFilter filter, Collection<AccessControlEntry> entries) {
        try (Admin admin = admin()) {
            eventually(
                    "the ACLs are " + entries,
                    () ->
                            admin.describeAcls(filter).values().get().stream()
                                    .map(AclBinding::entry)
                                    .collect(Collectors.toSet())
                                    .equals(Set.copyOf(entries)));
        }
    }

    private static int partitionCount(Admin admin, String topic) throws Exception {
        ListTopicsOptions all = new ListTopicsOptions().listInternal(true);
        return admin.listTopics(all).names().get().contains(topic)
                ? admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic)
                        .partitions()
                        .size()
                : 0;
    }

    /** An admin request returns only when every broker has its change, so there is no wait. */
    @Override
    public void ensureConsistentMetadata() {}

    @Override
    public Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    @Override
    public Type type() {
        return Type.CO_KRAFT;
    }

    @Override
    public ClusterConfig config() {
        return config;
    }

    @Override
    public Set<Integer> controllerIds() {
        return Set.copyOf(nodes.voterIds());
    }

    @Override
    public ListenerName clientListener() {
        return config.brokerListenerName();
    }

    @Override
    public ListenerName controllerListenerName() {
        return config.controllerListenerName();
    }

    @Override
    public String bootstrapServers() {
        return nodes.bootstrapServers();
    }

    @Override
    public List<Integer> brokerBoundPorts() {
        return nodes.ids().stream().map(nodes::port).toList();
    }

    @Override
    public String bootstrapControllers() {
        return nodes.bootstrapControllers();
    }

    @Override
    public String clusterId() {
        try (Admin admin = admin()) {
            return admin.describeCluster()
                    .clusterId()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    /** A node's faults fail the test when the node stops. */
    @Override
    public Optional<FaultHandlerException> firstFatalException() {
        return Optional.empty();
    }

    @Override
    public Optional<FaultHandlerException> firstNonFatalException() {
        return Optional.empty();
    }
}
