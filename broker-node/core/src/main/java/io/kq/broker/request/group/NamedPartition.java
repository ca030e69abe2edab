package io.kq.broker.request.group;

/** A partition as a client names it. It need not exist, and its number may be negative. */
public record NamedPartition(String topic, int partition) implements Comparable<NamedPartition> {

    @Override
    public int compareTo(NamedPartition other) {
        int byTopic = topic.compareTo(other.topic);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
