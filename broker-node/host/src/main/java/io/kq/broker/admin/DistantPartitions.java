package io.kq.broker.admin;

import io.kq.protocol.TopicIdPartition;
import java.util.OptionalLong;

/** Partitions that other nodes lead, as far as those have told lately. Any thread. */
@FunctionalInterface
public interface DistantPartitions {

    /** Records after {@code committed}; empty if {@code leader} has not told. */
    OptionalLong lag(int leader, TopicIdPartition partition, long committed);
}
