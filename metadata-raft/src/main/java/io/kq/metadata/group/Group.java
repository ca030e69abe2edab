package io.kq.metadata.group;

/**
 * The membership of a group, under one of the group protocols. Committed offsets are stored beside
 * it, so a consumer or classic group without members can become the other and keep them. A share
 * group keeps its type. Immutable.
 */
public sealed interface Group permits ConsumerGroup, ClassicGroup, ShareGroup {

    /** The group id. */
    String id();

    /** The group epoch, or a classic group's generation. A change of type never decreases it. */
    int epoch();

    /** Why the last rebalance started, for operators. */
    String reason();

    /** The number of members. */
    int memberCount();

    /** Whether the group has no members. */
    default boolean isEmpty() {
        return memberCount() == 0;
    }

    /**
     * The group as a consumer group's members see it: a classic group is an empty one.
     *
     * @throws io.kq.protocol.RejectedException GROUP_NOT_FOUND: it cannot become one
     */
    ConsumerGroup asConsumer();

    /** The same for the members of a classic group. */
    ClassicGroup asClassic();

    /** The same for the members of a share group. */
    ShareGroup asShare();

    /** Calls the visitor's method for this group's type. */
    <R> R accept(Visitor<R> visitor);

    /** One method per type, so that a new type breaks the build wherever it must be handled. */
    interface Visitor<R> {
        R onConsumer(ConsumerGroup group);

        R onClassic(ClassicGroup group);

        R onShare(ShareGroup group);
    }
}
