package io.kq.mirror.control;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.share.QueueHolds;
import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.ConfigDecisions;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MirrorDecisions;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.decision.PartitionLimits;
import io.kq.metadata.decision.TopicDecisions;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.decision.ValidatedTopics;
import io.kq.metadata.decision.access.AccessLimit;
import io.kq.metadata.decision.access.AclDecisions;
import io.kq.metadata.decision.access.MembershipDecisions;
import io.kq.metadata.decision.access.QuotaDecisions;
import io.kq.metadata.decision.access.UserDecisions;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.mirror.local.LocalCluster;
import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.sync.Target;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Three brokers in memory, with the real decisions of the controller. A record is a word. */
final class SimulatedCluster implements LocalCluster {
    private static final int BROKERS = 3;
    private static final AccessLimit LIMIT = new AccessLimit(10_000);

    final SimulatedRemote asSource = new SimulatedRemote(this);
    AccessSettings access =
            new AccessSettings(
                    Optional.of(false),
                    Optional.of(Set.of(new Principal("admin"))),
                    Optional.of(true),
                    Optional.of(true));

    private final TopicDecisions topics =
            new TopicDecisions(
                    new TopicDefaults(1, BROKERS), new PartitionLimits(BrokerCapacity.UNLIMITED));
    private final SimulatedGroups groups = new SimulatedGroups(this);
    private final SimulatedRegistry registry = new SimulatedRegistry();
    private final Map<TopicIdPartition, List<String>> logs = new HashMap<>();
    private final ManualClock clock;
    private final RandomSource random;
    private final Map<Class<?>, Runnable> concurrent = new HashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private RemoteCluster source = asSource;
    private Runnable meanwhile = () -> {};

    SimulatedCluster(String id, ManualClock clock, RandomSource random) {
        this.clock = clock;
        this.random = random;
        apply(List.of(new MetadataRecord.ClusterCreated(id, 1, 1, 0)));
        for (int broker = 0; broker < BROKERS; broker++) {
            apply(
                    List.of(
                            new MetadataRecord.BrokerRegistered(
                                    broker,
                                    random.nextUuid(),
                                    1,
                                    List.of(),
                                    "",
                                    List.of(),
                                    true,
                                    "test",
                                    1,
                                    false),
                            new MetadataRecord.BrokerUnfenced(broker, 1, 2)));
        }
        setLevel(FeatureLevel.METADATA_0_4);
    }

    void upgrade() {
        setLevel(FeatureLevel.METADATA_LATEST);
    }

    private void setLevel(int level) {
        apply(List.of(new MetadataRecord.FeatureLevelChanged(FeatureLevel.METADATA, level)));
    }

    /** {@code whilePaused} stands for the threads that run while a command waits. */
    void connect(SimulatedCluster other, Runnable whilePaused) {
        source = other.asSource;
        meanwhile = whilePaused;
    }

    TopicImage topic(String name) {
        return image.topic(name).orElseThrow();
    }

    void createTopic(String name, Map<String, String> configs) {
        submit(new MetadataOperation.CreateTopic(name, 1, 0, List.of(), configs, false, false));
    }

    List<TopicPartition> partitions() {
        return Target.partitionsOf(List.copyOf(image.topics().values()));
    }

    List<String> log(TopicPartition partition) {
        return logs.computeIfAbsent(
                new TopicIdPartition(topic(partition.topic()).id(), partition.partition()),
                first -> new ArrayList<>());
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    @SuppressWarnings("unchecked") // Each decision has its operation's type of reply.
    public <R> R submit(MetadataOperation<R> operation) {
        Optional.ofNullable(concurrent.remove(operation.getClass())).ifPresent(Runnable::run);
        clock.advance(Duration.ofMillis(1));
        Decision<?> decision = decide(operation, new Turn(clock.epochMillis(), 1, random));
        apply(decision.records());
        groups.onTopicsChanged();
        return (R) decision.reply();
    }

    /** Runs after the mirror has read the metadata, and before its next such change is decided. */
    void beforeNext(Class<?> operation, Runnable change) {
        concurrent.put(operation, change);
    }

    private Decision<?> decide(MetadataOperation<?> operation, Turn turn) {
        return switch (operation) {
            case MirrorOperation change -> new MirrorDecisions(topics).decide(change, image, turn);
            case MetadataOperation.CreateTopic create ->
                    topics.create(create, new ValidatedTopics(), image, turn);
            case MetadataOperation.DeleteTopic delete -> topics.delete(delete, image);
            case MetadataOperation.AddPartitions add -> topics.addPartitions(add, image);
            case MetadataOperation.AlterTopicConfigs alter -> ConfigDecisions.alter(alter, image);
            case MetadataOperation.CreateAcls create -> AclDecisions.create(create, image, LIMIT);
            case MetadataOperation.DeleteAcls delete -> AclDecisions.delete(delete, image);
            case MetadataOperation.AlterQuotas alter -> QuotaDecisions.alter(alter, image, LIMIT);
            case AlterMemberships alter -> MembershipDecisions.alter(alter, image, LIMIT);
            default -> UserDecisions.alter((AlterScramCredentials) operation, image, LIMIT);
        };
    }

    private void apply(List<MetadataRecord> records) {
        image = ImageTransition.applyStrictly(image, records).after();
    }

    void setAcl(AclBinding acl, boolean present) {
        if (present != image.acls().bindings().contains(acl)) {
            apply(
                    List.of(
                            present
                                    ? new MetadataRecord.AclCreated(acl)
                                    : new MetadataRecord.AclDeleted(acl)));
        }
    }

    @Override
    public void alterConfigs(ConfigResource resource, List<ConfigEdit> edits) {
        Map<String, Optional<String>> values = new HashMap<>();
        edits.forEach(edit ->
                values.put(
                        edit.name(),
                        edit.kind() == ConfigEdit.Kind.SET
                                ? Optional.of(edit.value())
                                : Optional.empty()));
        submit(new MetadataOperation.AlterTopicConfigs(resource.name(), values, false));
    }

    @Override
    public void deleteTopic(TopicImage topic) {
        submit(new MetadataOperation.DeleteTopic(topic.name(), false));
    }

    @Override
    public SimulatedGroups groups() {
        return groups;
    }

    @Override
    public SimulatedRegistry registry() {
        return registry;
    }

    @Override
    public boolean enforcesAcls() {
        return true;
    }

    @Override
    public AccessSettings accessSettings() {
        return access;
    }

    @Override
    public Map<TopicConfig, String> topicDefaults() {
        return Map.of();
    }

    @Override
    public long retentionHoldMillis() {
        return QueueHolds.DEFAULT_MILLIS;
    }

    @Override
    public int defaultReplicationFactor() {
        return BROKERS;
    }

    @Override
    public boolean hasObjectStore() {
        return false;
    }

    @Override
    public Duration syncInterval() {
        return Duration.ofSeconds(5);
    }

    @Override
    public RemoteCluster openSource(String mirror) {
        return source;
    }

    @Override
    public UUID newRequestId() {
        return random.nextUuid();
    }

    @Override
    public ManualClock clock() {
        return clock;
    }

    @Override
    public void pause(Duration time) {
        clock.advance(time);
        meanwhile.run();
    }
}
