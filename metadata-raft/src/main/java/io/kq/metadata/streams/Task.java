package io.kq.metadata.streams;

/** The unit of work of Kafka Streams: one partition of every input topic of a subtopology. */
public record Task(String subtopology, int partition) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
        int bySubtopology = subtopology.compareTo(other.subtopology);
        return bySubtopology != 0 ? bySubtopology : Integer.compare(partition, other.partition);
    }

    /** As Kafka Streams names it in its log and state directory, such as {@code 0_3}. */
    @Override
    public String toString() {
        return subtopology + "_" + partition;
    }
}
