package io.kq.broker.request.group;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.ShareGroup;

/**
 * A group in a list.
 *
 * @param type {@link #CONSUMER}, {@link #CLASSIC}, {@link #SHARE} or {@link #STREAMS}
 * @param protocolType the members' protocol type, such as "consumer" or "connect"; empty if the
 *     group has offsets but has never had a member
 */
public record ListedGroup(
        String id,
        String type,
        String protocolType,
        GroupState state,
        int coordinatorId,
        int memberCount) {

    /** The coordinator assigns partitions, to gRPC and KIP-848 members. */
    public static final String CONSUMER = "consumer";

    /** One of the members computes the assignment. */
    public static final String CLASSIC = "classic";

    /** Members consume the same partitions, record by record. */
    public static final String SHARE = "share";

    /** The coordinator assigns the tasks of a Kafka Streams application. */
    public static final String STREAMS = "streams";

    static ListedGroup of(Group group, int coordinatorId) {
        return group.accept(
                new Group.Visitor<>() {
                    @Override
                    public ListedGroup onConsumer(ConsumerGroup consumer) {
                        if (consumer.streams().isPresent()) {
                            return as(STREAMS, STREAMS);
                        }
                        boolean hadMembers = consumer.epoch() > 0;
                        return as(CONSUMER, hadMembers ? ClassicGroup.CONSUMER_PROTOCOL_TYPE : "");
                    }

                    @Override
                    public ListedGroup onClassic(ClassicGroup classic) {
                        return as(CLASSIC, classic.status().protocolType());
                    }

                    @Override
                    public ListedGroup onShare(ShareGroup share) {
                        return as(SHARE, SHARE);
                    }

                    private ListedGroup as(String type, String protocolType) {
                        return new ListedGroup(
                                group.id(),
                                type,
                                protocolType,
                                GroupState.of(group),
                                coordinatorId,
                                group.memberCount());
                    }
                });
    }
}
