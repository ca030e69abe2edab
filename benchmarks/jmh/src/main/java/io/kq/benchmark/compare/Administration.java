package io.kq.benchmark.compare;

import java.util.List;
import java.util.Map;

/** What the measurements ask of a cluster. Each call waits for its end. */
public interface Administration extends AutoCloseable {

    /** Creates topics of one shape, all at once. */
    void create(List<String> topics, int partitions, int replicas, Map<String, String> configs);

    /** Creates a topic with one partition that the first of these nodes leads. */
    void create(String topic, List<Integer> nodes);

    void delete(String topic);

    /** How many partitions of these topics have a leader and all replicas in sync. */
    int whole(List<String> topics);

    /** Waits until the leader of partition 0 of each topic has told where its log ends. */
    void askLeaders(List<String> topics);

    /** The node that leads the metadata. */
    int metadataLeader();

    /** How many members a group has; -1 while it is not there or some wait for partitions. */
    int settledMembers(String group);

    /** Which member has which partition of a group's only topic. */
    Map<Integer, String> owners(String group);

    @Override
    void close();
}
