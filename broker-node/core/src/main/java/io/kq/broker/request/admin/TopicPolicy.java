package io.kq.broker.request.admin;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.TopicKeys;
import io.kq.broker.request.RequestContext;
import io.kq.metadata.decision.InternalTopics;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * Checks one request against the {@code topic.policy.*} settings. It has no side effects.
 *
 * <p>The policy applies only to clients. Topics that a node creates itself, such as a dead-letter
 * topic, are exempt, because their records could not be stored anywhere else. A request that is
 * invalid for another reason passes, so that the controller reports the real error.
 */
record TopicPolicy(RequestContext context, Settings settings, MetadataImage image) {

    /**
     * Fills in this node's default partition count and replication factor where the policy limits
     * them. Otherwise the controller would apply its own defaults, which may differ and were not
     * checked.
     */
    CreateTopic withCheckedDefaults(CreateTopic topic) {
        if (!topic.assignments().isEmpty() || InternalTopics.isNamed(topic.name())) {
            return topic;
        }
        TopicDefaults defaults =
                new TopicDefaults(
                        settings.get(NodeKeys.NUM_PARTITIONS),
                        settings.get(NodeKeys.DEFAULT_REPLICATION_FACTOR));
        return new CreateTopic(
                topic.name(),
                topic.partitionCount() == 0 && rule(TopicKeys.POLICY_MAX_PARTITIONS).isPresent()
                        ? defaults.partitionCount()
                        : topic.partitionCount(),
                topic.replicationFactor() == 0 && rule(TopicKeys.POLICY_MIN_REPLICAS).isPresent()
                        ? defaults.replicationFactor(image.replicaHosts().size())
                        : topic.replicationFactor(),
                topic.assignments(),
                topic.configs(),
                topic.validateOnly(),
                topic.ifNotExists());
    }

    /**
     * Returns the violation of a topic creation, if any. An existing topic breaks no rule, because
     * applications try to create their topics at every start.
     */
    Optional<RejectedException> violation(CreateTopic request) {
        String name = request.name();
        if (image.topic(name).isEmpty()) {
            return brokenRule(request);
        }
        // Answered here, because the controller would create the topic if it was just deleted.
        return brokenRule(request)
                .map(broken ->
                        new RejectedException(
                                ErrorCode.TOPIC_ALREADY_EXISTS,
                                "Topic '" + name + "' already exists."));
    }

    private Optional<RejectedException> brokenRule(CreateTopic request) {
        String name = request.name();
        if (TopicName.problem(name).isPresent()) {
            return Optional.empty();
        }
        CreateTopic topic = withCheckedDefaults(request);
        String subject = "Topic '" + name + "'";
        int replicas =
                topic.assignments().stream()
                        .mapToInt(List::size)
                        .min()
                        .orElse(topic.replicationFactor());
        if (InternalTopics.isNamed(name)) {
            return tooFewReplicas(subject, replicas);
        }
        int partitions = Math.max(topic.partitionCount(), topic.assignments().size());
        return rule(TopicKeys.POLICY_NAME_PATTERN)
                .filter(pattern -> !pattern.matches(name))
                .map(pattern ->
                        rejection(
                                subject + " has another name than",
                                TopicKeys.POLICY_NAME_PATTERN,
                                pattern))
                .or(() -> tooManyPartitions(subject, partitions))
                .or(() -> tooFewReplicas(subject, replicas));
    }

    Optional<RejectedException> violation(AddPartitions request) {
        return image.topic(request.name())
                .filter(topic -> request.partitionCount() > topic.partitions().size())
                .flatMap(topic ->
                        tooManyPartitions(
                                "Topic '" + topic.name() + "'", request.partitionCount()));
    }

    /**
     * Returns the violation of a reassignment, if any. Only one that lowers the replica count is
     * checked, so a partition below the minimum can still be moved or gain replicas, and a move can
     * be cancelled.
     */
    Optional<RejectedException> violation(Reassignment request) {
        TopicPartition id = request.partition();
        int replicas = request.target().map(List::size).orElse(0);
        return image.topic(id.topic())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()))
                .filter(partition -> replicas < partition.targetReplicas().size())
                .flatMap(partition -> tooFewReplicas("Partition " + id, replicas));
    }

    private Optional<RejectedException> tooManyPartitions(String subject, int count) {
        return rule(TopicKeys.POLICY_MAX_PARTITIONS)
                .filter(max -> count > max)
                .map(max ->
                        rejection(
                                subject + " would have " + count + " partitions, more than",
                                TopicKeys.POLICY_MAX_PARTITIONS,
                                max));
    }

    private Optional<RejectedException> tooFewReplicas(String subject, int count) {
        return rule(TopicKeys.POLICY_MIN_REPLICAS)
                .filter(min -> count > 0 && count < min)
                .map(min ->
                        rejection(
                                subject
                                        + " would have the replication factor "
                                        + count
                                        + ", less than",
                                TopicKeys.POLICY_MIN_REPLICAS,
                                min));
    }

    private <T> Optional<T> rule(ConfigKey<T> key) {
        return context.isTrusted() ? Optional.empty() : settings.find(key);
    }

    private static <T> RejectedException rejection(String fact, ConfigKey<T> rule, T value) {
        return new RejectedException(
                        ErrorCode.POLICY_VIOLATION,
                        fact + " " + rule.name() + "=" + value + " allows.")
                .with("name", rule.name());
    }
}
