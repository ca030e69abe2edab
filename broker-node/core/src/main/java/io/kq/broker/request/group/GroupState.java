package io.kq.broker.request.group;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.ShareGroup;

/** The state of a group of any type. */
public enum GroupState {
    EMPTY("Empty", ConsumerGroup.State.EMPTY),
    /** A consumer group whose members are revoking partitions or waiting for them. */
    RECONCILING("Reconciling", ConsumerGroup.State.RECONCILING),
    /** A classic group that waits for its members to rejoin. */
    PREPARING_REBALANCE("PreparingRebalance", ConsumerGroup.State.RECONCILING),
    /** A classic group that waits for its leader's assignment. */
    COMPLETING_REBALANCE("CompletingRebalance", ConsumerGroup.State.RECONCILING),
    /** A streams group whose topics are missing or have the wrong partition counts. */
    NOT_READY("NotReady", ConsumerGroup.State.RECONCILING),
    STABLE("Stable", ConsumerGroup.State.STABLE);

    private final String kafkaName;
    private final ConsumerGroup.State phase;

    GroupState(String kafkaName, ConsumerGroup.State phase) {
        this.kafkaName = kafkaName;
        this.phase = phase;
    }

    /** The name in Kafka's protocol and tools. */
    public String kafkaName() {
        return kafkaName;
    }

    /** The nearest state of a consumer group, for callers that know only those three. */
    public ConsumerGroup.State phase() {
        return phase;
    }

    public static GroupState of(Group group) {
        return group.accept(
                new Group.Visitor<>() {
                    @Override
                    public GroupState onConsumer(ConsumerGroup consumer) {
                        return consumer.topicProblem().isPresent()
                                ? NOT_READY
                                : of(consumer.state());
                    }

                    @Override
                    public GroupState onClassic(ClassicGroup classic) {
                        return switch (classic.state()) {
                            case EMPTY -> EMPTY;
                            case PREPARING_REBALANCE -> PREPARING_REBALANCE;
                            case COMPLETING_REBALANCE -> COMPLETING_REBALANCE;
                            case STABLE -> STABLE;
                        };
                    }

                    @Override
                    public GroupState onShare(ShareGroup share) {
                        return share.isEmpty() ? EMPTY : STABLE;
                    }
                });
    }

    public static GroupState of(ConsumerGroup.State state) {
        return switch (state) {
            case EMPTY -> EMPTY;
            case RECONCILING -> RECONCILING;
            case STABLE -> STABLE;
        };
    }
}
