package io.kq.benchmark.compare;

import java.util.List;
import java.util.Map;

/**
 * What the measurements ask of a cluster. Each call waits for its end. A product of which only
 * writes and reads are measured needs none of the methods that have a default.
 */
public interface Administration extends AutoCloseable {

    /** Creates topics of one shape, all at once. */
    void create(List<String> topics, int partitions, int replicas, Map<String, String> configs);

    /** Creates a topic with one partition that the first of these nodes leads. */
    default void create(String topic, List<Integer> nodes) {
        throw notMeasured();
    }

    void delete(String topic);

    /** How many partitions of these topics have a leader and all replicas in sync. */
    int whole(List<String> topics);

    /** Waits until each leader has told where its log ends, where logs are made after the topic. */
    default void askLeaders(List<String> topics, int partitions) {}

    /** The node that leads the metadata. */
    default int metadataLeader() {
        throw notMeasured();
    }

    /** How many members a group has; -1 while it is not there or some wait for partitions. */
    default int settledMembers(String group) {
        throw notMeasured();
    }

    /** Which member has which partition of a group's only topic. */
    default Map<Integer, String> owners(String group) {
        throw notMeasured();
    }

    @Override
    void close();

    private static UnsupportedOperationException notMeasured() {
        return new UnsupportedOperationException("not measured for this product");
    }
}
