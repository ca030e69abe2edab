package io.kq.mirror.control;

import io.kq.broker.request.group.PartitionOffset;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.ControllerContact;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceFile;
import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.schema.copy.RegistryTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A {@link SimulatedCluster} as its mirror sees it, over a link that can fail at any request. */
final class SimulatedRemote implements RemoteCluster, SourceAdmin {
    private static final SourceCluster.Broker BROKER = new SourceCluster.Broker(0, "east", 9092);

    /** False for a Kafka cluster, which does not return credentials. */
    boolean exports = true;

    /** The topic in which its registry stores its changes; empty for a hosted registry. */
    String registryTopic = RegistryRecord.TOPIC;

    ControllerContact contact = ControllerContact.CONFIRMED;
    boolean clusterRights = true;
    boolean describesConfigs = true;
    boolean listsUsers = true;
    final Set<TopicPartition> offline = new HashSet<>();
    final Map<TopicPartition, Long> starts = new HashMap<>();
    final Set<String> hiddenTopics = new HashSet<>();
    UnaryOperator<RegistryTransport> registryProxy = UnaryOperator.identity();
    UnaryOperator<AccessSettings> shownSettings = UnaryOperator.identity();

    private final SimulatedCluster cluster;
    private long requestsLeft = Long.MAX_VALUE;

    SimulatedRemote(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void failAfter(int requests) {
        requestsLeft = requests;
    }

    void heal() {
        requestsLeft = Long.MAX_VALUE;
    }

    boolean isReachable() {
        return requestsLeft > 0;
    }

    private MetadataImage request() {
        if (requestsLeft-- <= 0) {
            throw new SourceException("The source cannot be reached.");
        }
        return cluster.image();
    }

    private MetadataImage clusterRequest() {
        if (!clusterRights) {
            throw SourceException.lasting("CLUSTER_AUTHORIZATION_FAILED");
        }
        return request();
    }

    @Override
    public SourceFile reload() {
        return file();
    }

    @Override
    public SourceFile file() {
        return new SourceFile(Path.of("source.properties"), Map.of(REGISTRY_URL, "simulated"));
    }

    @Override
    public SourceCluster cluster() {
        Map<String, SourceCluster.Topic> topics = new TreeMap<>();
        for (TopicImage topic : request().topics().values()) {
            topics.put(
                    topic.name(),
                    new SourceCluster.Topic(
                            topic.name(),
                            topic.id().toString(),
                            false,
                            topic.partitions().size(),
                            topic.partitions().get(0).leaderEpoch(),
                            IntStream.range(0, topic.partitions().size())
                                    .boxed()
                                    .collect(
                                            Collectors.toMap(
                                                    index -> index,
                                                    index ->
                                                            new SourceCluster.Route(
                                                                    BROKER, 0, ""))),
                            true));
        }
        if (!registryTopic.isEmpty()) {
            topics.put(
                    registryTopic,
                    new SourceCluster.Topic(registryTopic, "", true, 1, 0, Map.of(), true));
        }
        topics.keySet().removeAll(hiddenTopics);
        return new SourceCluster(cluster.image().cluster().id(), topics, Map.of());
    }

    @Override
    public SourceCluster cluster(Collection<String> topics) {
        SourceCluster all = cluster();
        return new SourceCluster(
                all.id(),
                all.topics(),
                hiddenTopics.stream()
                        .collect(
                                Collectors.toMap(
                                        name -> name, name -> "TOPIC_AUTHORIZATION_FAILED")));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(
            SourceCluster known, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        cluster.partitions().forEach(one -> ends.put(one, (long) cluster.log(one).size()));
        if (!registryTopic.isEmpty()) {
            ends.put(new TopicPartition(registryTopic, 0), registryEnd());
        }
        ends.keySet()
                .removeIf(one ->
                        !isReachable()
                                || !partitions.contains(one)
                                || hiddenTopics.contains(one.topic())
                                || offline.contains(one));
        return ends;
    }

    /** Confluent's registry stores a schema in the record of its version. */
    private long registryEnd() {
        return cluster.registry().log.stream()
                .filter(one ->
                        registryTopic.equals(RegistryRecord.TOPIC)
                                || !(one instanceof RegistryRecord.IdRecord))
                .count();
    }

    @Override
    public Map<TopicPartition, Long> startOffsets(Map<TopicPartition, SourceCluster.Route> routes) {
        return routes.keySet().stream()
                .collect(Collectors.toMap(one -> one, one -> starts.getOrDefault(one, 0L)));
    }

    @Override
    public Map<SourceCluster.Broker, ControllerContact> controllerContacts(
            List<SourceCluster.Topic> topics) {
        return Map.of(BROKER, isReachable() ? contact : ControllerContact.UNREACHABLE);
    }

    @Override
    public SourceAdmin admin() {
        return this;
    }

    @Override
    public Optional<ClusterBackup.Rules> exportRules() {
        if (!exports) {
            return Optional.empty();
        }
        MetadataImage image = clusterRequest();
        List<ClusterBackup.UserCredential> credentials = new ArrayList<>();
        image.users()
                .byName()
                .forEach((user, all) ->
                        all.values()
                                .forEach(one ->
                                        credentials.add(
                                                new ClusterBackup.UserCredential(user, one))));
        return Optional.of(
                new ClusterBackup.Rules(
                        new TreeMap<>(),
                        List.copyOf(image.acls().bindings()),
                        List.of(),
                        List.of(),
                        credentials,
                        List.of(),
                        ClusterBackup.Rules.NONE.balancing(),
                        List.copyOf(image.acls().groups().memberships()),
                        List.of()));
    }

    @Override
    public RegistryTransport registry() {
        return registryProxy.apply(path -> {
            if (requestsLeft-- <= 0) {
                throw new IOException("no route");
            }
            return cluster.registry().get(path);
        });
    }

    @Override
    public Map<String, Configs> topicConfigs(List<String> topics, Consumer<String> problems) {
        Map<String, Configs> configs = new HashMap<>();
        for (String name : topics) {
            TopicImage topic = request().topic(name).orElseThrow();
            if (!describesConfigs) {
                problems.accept("The configs of '" + name + "' are denied.");
                continue;
            }
            Map<String, String> values =
                    new HashMap<>(
                            Map.of(
                                    "cleanup.policy",
                                    "delete",
                                    "retention.ms",
                                    "604800000",
                                    MinIsr.KEY,
                                    "2"));
            values.putAll(topic.configs());
            configs.put(name, new Configs(values, topic.configs().keySet()));
        }
        return configs;
    }

    @Override
    public Map<String, Configs> groupConfigs(
            Predicate<String> selected, Set<String> also, Consumer<String> problems) {
        clusterRequest();
        return Map.of();
    }

    @Override
    public List<String> unreadable(List<String> topics) {
        request();
        return List.of();
    }

    @Override
    public Map<String, Integer> replicationFactors(List<String> topics) {
        request();
        return topics.stream()
                .collect(
                        Collectors.toMap(
                                name -> name, name -> cluster.topic(name).replicationFactor()));
    }

    @Override
    public List<SourceGroup> groups(
            Predicate<String> selected, boolean stable, Consumer<String> problems) {
        request();
        return cluster.groups().ids().stream().filter(selected).map(this::group).toList();
    }

    private SourceGroup group(String id) {
        Map<TopicPartition, SourceGroup.Position> positions = new HashMap<>();
        for (PartitionOffset at : cluster.groups().offsets(id)) {
            positions.put(
                    new TopicPartition(at.partition().topic(), at.partition().partition()),
                    new SourceGroup.Position(at.offset(), at.metadata()));
        }
        return new SourceGroup(id, false, false, positions);
    }

    @Override
    public Optional<SourceAcls> acls() {
        return Optional.of(new SourceAcls(clusterRequest().acls().bindings(), List.of(), false));
    }

    @Override
    public AccessSettings accessSettings() {
        clusterRequest();
        return shownSettings.apply(cluster.accessSettings());
    }

    @Override
    public void fence(List<String> topics) {
        clusterRequest();
        topics.forEach(topic -> cluster.setAcl(SourceAcls.fence(topic), true));
    }

    @Override
    public void removeFence(List<String> topics) {
        clusterRequest();
        topics.forEach(topic -> cluster.setAcl(SourceAcls.fence(topic), false));
    }

    @Override
    public List<Quota> quotas(Consumer<String> unsupported) {
        return clusterRequest().quotas().quotas().toList();
    }

    @Override
    public Map<String, Set<ScramMechanism>> users() {
        if (!listsUsers) {
            throw new SourceException("REQUEST_TIMED_OUT");
        }
        Map<String, Set<ScramMechanism>> users = new HashMap<>();
        clusterRequest().users().byName().forEach((name, all) -> users.put(name, all.keySet()));
        return users;
    }

    @Override
    public void close() {}

    @Override
    public List<SourceGroup> withFinishedJobs(
            List<SourceGroup> groups, BiConsumer<String, String> onFailure) {
        return groups;
    }
}
