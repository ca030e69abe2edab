package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.work.WorkAge;

/**
 * The consumer groups and classic groups of some coordinators.
 *
 * @param occupied those that have members
 * @param stalled those that wait for a member which is silent, or overdue in a rebalance
 * @param notReady the streams groups whose topics have long kept their members from running
 */
public record GroupActivity(int occupied, int stalled, int notReady) {
    public static final GroupActivity NONE = new GroupActivity(0, 0);

    public GroupActivity(int occupied, int stalled) {
        this(occupied, stalled, 0);
    }

    /** Counts only {@link #notReady}, by the times in the log, which a failover does not reset. */
    static GroupActivity ofStreams(ShardImage image, long wallMillis) {
        long count =
                image.groups().values().stream()
                        .filter(
                                known ->
                                        known.ifConsumer()
                                                .flatMap(ConsumerGroup::topicProblem)
                                                .isPresent())
                        .filter(known -> isOverdue(wallMillis - known.changedAtMillis()))
                        .count();
        return new GroupActivity(0, 0, (int) count);
    }

    public GroupActivity plus(GroupActivity other) {
        return new GroupActivity(
                occupied + other.occupied, stalled + other.stalled, notReady + other.notReady);
    }

    /** Clients send at least three heartbeats per session, so a third of it is not yet silence. */
    static boolean isSilent(long unheardMillis, int sessionMillis) {
        return isOverdue(unheardMillis) && unheardMillis >= sessionMillis * 2L / 5;
    }

    static boolean isOverdue(long waitMillis) {
        return waitMillis >= WorkAge.OVERDUE.toMillis();
    }
}
