package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Decides the creation and deletion of topics, and the addition of partitions. Pure, except that it
 * draws the ids of new topics.
 */
public final class TopicDecisions {

    /** The limit per topic, so that its creation fits in one batch. */
    public static final int PARTITION_COUNT_MAX = 10_000;

    private static final UUID NO_TOPIC = new UUID(0, 0);

    private final TopicDefaults defaults;
    private final PartitionLimits limits;

    public TopicDecisions(TopicDefaults defaults, PartitionLimits limits) {
        this.defaults = defaults;
        this.limits = limits;
    }

    /**
     * Creates a topic.
     *
     * @param validated the earlier validate-only topics of the same request, which count against
     *     the partition limits
     */
    public Decision<TopicCreation> create(
            CreateTopic request, ValidatedTopics validated, MetadataImage image, Turn turn) {
        Decision<TopicCreation> decision = createAlone(request, validated, image, turn);
        for (MetadataRecord record : decision.records()) {
            if (record instanceof TopicCreated created) {
                return decision.and(CopiedGrants.withdrawFrom(created, Optional.empty(), image));
            }
        }
        return decision;
    }

    /**
     * Creates a topic without adjusting the ACLs that mirrors have copied. The caller must add the
     * records of {@link CopiedGrants#withdrawFrom}, so that those ACLs do not apply to the new
     * topic.
     */
    Decision<TopicCreation> createAlone(
            CreateTopic request, ValidatedTopics validated, MetadataImage image, Turn turn) {
        boolean internal = InternalTopics.isNamed(request.name());
        CreateTopic operation =
                internal ? InternalTopics.completed(request, defaults, image) : request;
        String name = operation.name();
        checkName(name);
        Optional<TopicImage> existing = image.topic(name);
        if (existing.isPresent()) {
            if (operation.ifNotExists()) {
                return Decision.nothing(creation(existing.get(), false));
            }
            throw new RejectedException(
                    ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        checkCollision(name, image);
        Map<String, String> configs = TopicConfig.normalizeAll(operation.configs());
        configs.forEach((key, value) -> ConfigLevels.requireForTopic(key, value, image));
        ConfigDecisions.checkCompactionLags(configs);
        defaults.tiering().checkNew(configs, image);
        LongConfigValues.check(Map.of(), configs, image);
        BrokerLoads loads =
                operation.validateOnly()
                        ? BrokerLoads.of(image).plus(validated.loadsWithout(name))
                        : BrokerLoads.of(image);
        List<List<Integer>> assignments =
                operation.assignments().isEmpty()
                        ? placeReplicas(operation, configs, image, loads)
                        : validateAssignments(operation, image, loads);
        if (operation.validateOnly()) {
            validated.add(name, assignments);
            return Decision.nothing(new TopicCreation(NO_TOPIC, name, false, assignments));
        }

        UUID id = unusedId(image, turn);
        Decision<TopicCreation> created =
                Decision.of(
                        List.of(
                                new TopicCreated(
                                        id,
                                        name,
                                        assignments.stream()
                                                .map(r -> Assignments.firstState(r, image))
                                                .toList(),
                                        configs,
                                        internal,
                                        turn.nowMillis())),
                        new TopicCreation(id, name, true, assignments));
        return BalanceDecisions.pins(id, IntStream.range(0, operation.assignments().size()), image)
                .map(created::and)
                .orElse(created);
    }

    /** Adds partitions to a topic. The existing ones keep their replicas. */
    public Decision<TopicCreation> addPartitions(AddPartitions operation, MetadataImage image) {
        TopicImage topic =
                image.topic(operation.name()).orElseThrow(() -> notFound(operation.name()));
        InternalTopics.protectPartitionCount(topic);
        if (topic.isReadOnly()) {
            throw topic.mirror().orElseThrow().readOnly(ErrorCode.FAILED_PRECONDITION);
        }
        return grow(topic, operation, image);
    }

    Decision<TopicCreation> grow(TopicImage topic, AddPartitions operation, MetadataImage image) {
        int currentCount = topic.partitions().size();
        checkGrowth(operation, currentCount);
        int added = operation.partitionCount() - currentCount;
        int replicationFactor = topic.replicationFactor();
        List<List<Integer>> assignments = operation.assignments();
        BrokerLoads loads = BrokerLoads.of(image);
        if (assignments.isEmpty()) {
            assignments =
                    Assignments.place(
                            image,
                            BrokerLoads.of(topic),
                            loads,
                            new Assignments.Shape(added, replicationFactor, topic.minIsr()),
                            limits);
        } else if (assignments.size() != added) {
            throw new RejectedException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "There are "
                            + assignments.size()
                            + " assignment(s) for "
                            + added
                            + " new partition(s).");
        } else {
            Assignments.check(assignments, currentCount, replicationFactor, image);
            Assignments.checkCapacity(assignments, image, loads, limits);
        }

        TopicCreation reply =
                new TopicCreation(topic.id(), topic.name(), !operation.validateOnly(), assignments);
        if (operation.validateOnly()) {
            return Decision.nothing(reply);
        }
        PartitionsAdded record =
                new PartitionsAdded(
                        topic.id(),
                        currentCount,
                        assignments.stream().map(r -> Assignments.firstState(r, image)).toList());
        IntStream explicit =
                IntStream.range(currentCount, currentCount + operation.assignments().size());
        Decision<TopicCreation> grown = Decision.of(List.of(record), reply);
        return BalanceDecisions.pins(topic.id(), explicit, image).map(grown::and).orElse(grown);
    }

    private static void checkGrowth(AddPartitions operation, int currentCount) {
        int requestedCount = operation.partitionCount();
        checkPartitionCount(requestedCount);
        if (requestedCount <= currentCount) {
            throw new RejectedException(
                    ErrorCode.INVALID_PARTITIONS,
                    "Topic '"
                            + operation.name()
                            + "' has "
                            + currentCount
                            + " partition(s); "
                            + (requestedCount == currentCount
                                    ? "the requested count is the same."
                                    : "the count cannot be reduced."));
        }
    }

    public Decision<UUID> delete(DeleteTopic operation, MetadataImage image) {
        TopicImage topic =
                image.topic(operation.name()).orElseThrow(() -> notFound(operation.name()));
        InternalTopics.protect(topic, "it cannot be deleted");
        if (!operation.expectedId().orElse(topic.id()).equals(topic.id())) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "Topic '" + topic.name() + "' was deleted and recreated with a different id.");
        }
        if (operation.validateOnly()) {
            return Decision.nothing(topic.id());
        }

        return Decision.of(List.of(new TopicDeleted(topic.id())), topic.id());
    }

    public static TopicCreation creation(TopicImage topic, boolean created) {
        return new TopicCreation(
                topic.id(),
                topic.name(),
                created,
                topic.partitions().stream().map(PartitionImage::replicas).toList());
    }

    /**
     * Returns the error for an unknown topic. The controller adds the {@linkplain
     * Turn#withSuggestion suggestion}.
     */
    static RejectedException notFound(String name) {
        return new RejectedException(
                        ErrorCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist.")
                .with("name", name);
    }

    private static void checkName(String name) {
        TopicName.problem(name)
                .ifPresent(problem -> {
                    throw new RejectedException(ErrorCode.INVALID_TOPIC_NAME, problem);
                });
    }

    private static void checkCollision(String name, MetadataImage image) {
        if (!TopicName.canCollide(name)) {
            return;
        }
        String other = TopicName.collision(name, image.topics().navigableKeySet()).orElse(null);
        if (other != null) {
            throw new RejectedException(
                            ErrorCode.TOPIC_NAME_COLLISION,
                            "Topic '"
                                    + name
                                    + "' collides with topic '"
                                    + other
                                    + "': '.' and '_' are equivalent in metric names.")
                    .with("topic", other);
        }
    }

    private List<List<Integer>> placeReplicas(
            CreateTopic operation,
            Map<String, String> configs,
            MetadataImage image,
            BrokerLoads loads) {
        int partitionCount =
                operation.partitionCount() == 0
                        ? defaults.partitionCount()
                        : operation.partitionCount();
        checkPartitionCount(partitionCount);
        int replicationFactor =
                operation.replicationFactor() == 0
                        ? defaults.replicationFactor(image.replicaHosts().size())
                        : operation.replicationFactor();
        return Assignments.place(
                image,
                new BrokerLoads(),
                loads,
                new Assignments.Shape(
                        partitionCount,
                        replicationFactor,
                        MinIsr.of(
                                configs, image.brokerConfigs().defaultMinIsr(), replicationFactor)),
                limits);
    }

    private static void checkPartitionCount(int count) {
        if (count < 1 || count > PARTITION_COUNT_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_PARTITIONS,
                            "A topic must have 1 to "
                                    + PARTITION_COUNT_MAX
                                    + " partitions, not "
                                    + count
                                    + ".")
                    .with("limit", Integer.toString(PARTITION_COUNT_MAX));
        }
    }

    private List<List<Integer>> validateAssignments(
            CreateTopic operation, MetadataImage image, BrokerLoads loads) {
        if (operation.partitionCount() != 0 || operation.replicationFactor() != 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A replica assignment determines the partition count and replication factor:"
                            + " omit both.");
        }
        List<List<Integer>> assignments = operation.assignments();
        checkPartitionCount(assignments.size());
        Assignments.check(assignments, 0, assignments.get(0).size(), image);
        Assignments.checkCapacity(assignments, image, loads, limits);
        return assignments;
    }

    private static UUID unusedId(MetadataImage image, Turn turn) {
        UUID id = turn.random().nextUuid();
        while (image.topicNames().containsKey(id)) {
            id = turn.random().nextUuid();
        }
        return id;
    }
}
