package io.kq.benchmark.compare.cluster;

import io.kq.protocol.ShareStateTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The topics of a cluster, managed with Kafka's admin client. Methods wait until they succeed or
 * the thread is interrupted.
 */
public final class Topics {

    private static final long RETRY_MILLIS = 20;
    private static final int REQUEST_TIMEOUT_MILLIS = 10_000;

    private final Admin admin;
    private final int nodeCount;
    private final int replicaCount;
    private final String prefix;

    /** None in an existing cluster. */
    private final List<Path> dataDirectories;

    /** The only topics that are ever deleted. The shutdown hook reads it too. */
    private final List<String> existing = new CopyOnWriteArrayList<>();

    /** Deleted, but their files may still exist. */
    private final List<String> deleted = new ArrayList<>();

    private int nameCount;

    private Topics(Admin admin, int nodeCount, String prefix, List<Path> dataDirectories) {
        this.admin = admin;
        this.nodeCount = nodeCount;
        this.replicaCount = Math.min(nodeCount, Cluster.NODES);
        this.prefix = prefix;
        this.dataDirectories = dataDirectories;
    }

    /** For nodes whose ids are the indexes of their data directories. */
    static Topics ofOwnNodes(Endpoint endpoint, List<Path> dataDirectories) {
        return new Topics(connect(endpoint), dataDirectories.size(), "compare-", dataDirectories);
    }

    /** Its names have a random part, so that they are nobody else's. */
    static Topics ofExistingCluster(Endpoint endpoint) throws InterruptedException {
        String prefix = "kq-compare-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        try {
            Admin admin = connect(endpoint);
            var options = new DescribeClusterOptions().timeoutMs(REQUEST_TIMEOUT_MILLIS);
            int brokers = admin.describeCluster(options).nodes().get().size();
            return new Topics(admin, brokers, prefix + "-", List.of());
        } catch (ExecutionException | KafkaException e) {
            Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalArgumentException(
                    "Failed to connect to " + endpoint + ": " + reason.getMessage(), e);
        }
    }

    private static Admin connect(Endpoint endpoint) {
        Map<String, Object> config = new HashMap<>(endpoint.properties());
        config.put("bootstrap.servers", endpoint.bootstrap());
        config.put("request.timeout.ms", REQUEST_TIMEOUT_MILLIS);
        return Admin.create(config);
    }

    /** The number of brokers and replicas, and the start of all names. */
    public String describe() {
        return "brokers: " + nodeCount + ", replicas: " + replicaCount + ", names: " + prefix + "*";
    }

    /** A name for a topic or group that this cluster has not seen. */
    public String newName() {
        return prefix + ++nameCount + "x";
    }

    /**
     * Creates a topic with up to three replicas and a majority as {@code min.insync.replicas}, and
     * returns its name once all are in sync.
     *
     * @param firstLeader leads partition 0; the other partitions go to the nodes in turn. An
     *     existing cluster places the replicas itself.
     */
    public String create(int partitions, int firstLeader) throws InterruptedException {
        return create(partitions, firstLeader, Map.of());
    }

    /** The same with further topic configs. */
    public String create(int partitions, int firstLeader, Map<String, String> configs)
            throws InterruptedException {
        String topic = newName();
        NewTopic request =
                dataDirectories.isEmpty()
                        ? new NewTopic(topic, partitions, (short) replicaCount)
                        : new NewTopic(topic, replicasInTurn(partitions, firstLeader));
        create(request, replicaCount / 2 + 1, configs);
        awaitInSync(topic);
        recordCount(topic); // Every leader serves its partition.
        return topic;
    }

    private Map<Integer, List<Integer>> replicasInTurn(int partitions, int firstLeader) {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            int leader = firstLeader + partition;
            replicas.put(
                    partition,
                    IntStream.range(leader, leader + replicaCount)
                            .mapToObj(node -> node % nodeCount)
                            .toList());
        }
        return replicas;
    }

    /** Creates a topic whose one partition has its only replica on node 0, and returns its name. */
    public String createOnFirstNode() throws InterruptedException {
        return createOnFirstNode(Map.of("leader.replication.throttled.replicas", "*"));
    }

    /** The same with these topic configs, and without the throttle. */
    public String createOnFirstNode(Map<String, String> configs) throws InterruptedException {
        String topic = newName();
        create(new NewTopic(topic, Map.of(0, List.of(0))), 1, configs);
        recordCount(topic);
        return topic;
    }

    private void create(NewTopic request, int inSyncMin, Map<String, String> configs)
            throws InterruptedException {
        Map<String, String> all = new HashMap<>(configs);
        all.put("min.insync.replicas", Integer.toString(inSyncMin));
        request.configs(all);
        existing.add(request.name());
        change(() -> admin.createTopics(List.of(request)).all().get(), TopicExistsException.class);
    }

    /**
     * Starts to move the replica of {@link #createOnFirstNode} to node 1. The throttle stays set.
     */
    public void startMove(String topic, long bytesPerSecond) throws InterruptedException {
        set(
                new ConfigResource(ConfigResource.Type.BROKER, "0"),
                "leader.replication.throttled.rate",
                Long.toString(bytesPerSecond));
        startReassignment(topic, List.of(1));
    }

    /** Gives partition 0 these replicas, and waits until exactly they are in sync. */
    public void reassign(String topic, List<Integer> replicas) throws InterruptedException {
        startReassignment(topic, replicas);
        while (!inSync(topic).equals(Set.copyOf(replicas))) {
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private Set<Integer> inSync(String topic) throws InterruptedException {
        return partitions(topic).get(0).isr().stream().map(Node::id).collect(Collectors.toSet());
    }

    private void startReassignment(String topic, List<Integer> replicas)
            throws InterruptedException {
        var move =
                Map.of(
                        new TopicPartition(topic, 0),
                        Optional.of(new NewPartitionReassignment(replicas)));
        call(() -> admin.alterPartitionReassignments(move).all().get());
    }

    public boolean isMoving(String topic) throws InterruptedException {
        return call(() -> admin.listPartitionReassignments().reassignments().get())
                .containsKey(new TopicPartition(topic, 0));
    }

    /** Waits until all nodes are registered as brokers. */
    public void awaitBrokers() throws InterruptedException {
        while (call(() -> admin.describeCluster().nodes().get()).size() < nodeCount) {
            Thread.sleep(RETRY_MILLIS);
        }
    }

    /** Waits until every replica is in the ISR of every partition. */
    public void awaitInSync(String topic) throws InterruptedException {
        while (!partitions(topic).stream().allMatch(one -> one.isr().size() == replicaCount)) {
            Thread.sleep(RETRY_MILLIS);
        }
    }

    /** The id of the node that leads partition 0. */
    public int leader(String topic) throws InterruptedException {
        return partitions(topic).get(0).leader().id();
    }

    private List<TopicPartitionInfo> partitions(String topic) throws InterruptedException {
        return describe(topic).partitions();
    }

    private TopicDescription describe(String topic) throws InterruptedException {
        var described = call(() -> admin.describeTopics(List.of(topic)).allTopicNames().get());
        return described.values().iterator().next();
    }

    /** The sum of the topic's high watermarks. */
    public long recordCount(String topic) throws InterruptedException {
        return sumOfOffsets(topic, OffsetSpec.latest());
    }

    /** The sum of the topic's log start offsets. */
    public long deletedCount(String topic) throws InterruptedException {
        return sumOfOffsets(topic, OffsetSpec.earliest());
    }

    private long sumOfOffsets(String topic, OffsetSpec which) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (TopicPartitionInfo partition : partitions(topic)) {
            ends.put(new TopicPartition(topic, partition.partition()), which);
        }
        return call(() -> admin.listOffsets(ends).all().get()).values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    public int activeController() throws InterruptedException {
        return call(() -> admin.describeMetadataQuorum().quorumInfo().get()).leaderId();
    }

    /** The name of a new share group that starts at the first record. */
    public String newShareGroup() throws InterruptedException {
        return newShareGroup(Map.of());
    }

    /** The same with further group configs. */
    public String newShareGroup(Map<String, String> configs) throws InterruptedException {
        return configured(newName(), configs);
    }

    /**
     * The same for a group whose state of {@code topic} kq stores at this node. A queue saves a
     * round trip if that is its own leader. Some share group must have fetched before.
     */
    public String newShareGroup(Map<String, String> configs, String topic, int stateLeader)
            throws InterruptedException {
        String group = newName();
        while (shareStateLeader(group, topic) != stateLeader) {
            group = newName();
        }
        return configured(group, configs);
    }

    /** The kq node that stores the group's state of partition 0, by the state topic's format. */
    public int shareStateLeader(String group, String topic) throws InterruptedException {
        Uuid id = describe(topic).topicId();
        String key =
                group + ":" + new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        List<TopicPartitionInfo> states = partitions(ShareStateTopic.NAME);
        return states.get(Math.floorMod(key.hashCode(), states.size())).leader().id();
    }

    private String configured(String name, Map<String, String> configs)
            throws InterruptedException {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, name);
        set(group, "share.auto.offset.reset", "earliest");
        for (Map.Entry<String, String> config : configs.entrySet()) {
            set(group, config.getKey(), config.getValue());
        }
        return group.name();
    }

    private void set(ConfigResource resource, String name, String value)
            throws InterruptedException {
        List<AlterConfigOp> changes =
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
        call(() -> admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get());
    }

    public boolean exists(String topic) {
        return existing.contains(topic);
    }

    /** Deletes the topics that {@link #create} has created, except for {@code kept}. */
    public void deleteAllBut(Optional<String> kept) throws InterruptedException {
        for (String topic : List.copyOf(existing)) {
            if (!kept.equals(Optional.of(topic))) {
                change(
                        () -> admin.deleteTopics(List.of(topic)).all().get(),
                        UnknownTopicOrPartitionException.class);
                existing.remove(topic);
                deleted.add(topic);
            }
        }
    }

    /** Tries once to delete the remaining topics, and names those that may be left. Any thread. */
    void cleanUp() {
        var options = new DeleteTopicsOptions().timeoutMs(REQUEST_TIMEOUT_MILLIS);
        var results = admin.deleteTopics(List.copyOf(existing), options).topicNameValues();
        results.forEach((topic, result) -> {
            try {
                result.toCompletionStage().toCompletableFuture().join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    System.err.println("Failed to delete " + topic + ": " + e.getCause());
                }
            }
        });
    }

    /** Waits up to ten seconds for the nodes to remove the files of deleted topics. */
    public void awaitRemoval() throws InterruptedException {
        for (int i = 0; i < 200 && dataDirectories.stream().anyMatch(this::hasDeleted); i++) {
            Thread.sleep(50);
        }
        deleted.clear();
    }

    /** Kafka names a directory after its topic. kq uses the id, and renames it for deletion. */
    private boolean hasDeleted(Path directory) {
        try (Stream<Path> files = Files.walk(directory, 2)) {
            return files.map(Path::toString)
                    .anyMatch(file ->
                            file.endsWith(".deleted") || deleted.stream().anyMatch(file::contains));
        } catch (IOException | UncheckedIOException removedMeanwhile) {
            return true;
        }
    }

    /** {@code alreadyDone} is the error of a retry whose first attempt took effect. */
    private static void change(Callable<?> request, Class<?> alreadyDone)
            throws InterruptedException {
        call(() -> {
            try {
                request.call();
            } catch (ExecutionException e) {
                if (!alreadyDone.isInstance(e.getCause())) {
                    throw e;
                }
            }
            return true;
        });
    }

    private static <T> T call(Callable<T> request) throws InterruptedException {
        while (true) {
            try {
                return request.call();
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                if (!(e.getCause() instanceof RetriableException)) {
                    throw new IllegalStateException(e);
                }
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }
}
