package io.kq.metadata.controller;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Iterates over the <i>displaced</i> partitions: those that their preferred replica does not lead.
 * One pass over them is split into steps of limited size. After the loss of a rack or a restart of
 * the whole cluster there can be a million of them, and the event loop that scans them also answers
 * heartbeats. Used only on that loop.
 */
final class DisplacedScan {

    static final int VISITS_PER_STEP_MAX = 5_000;

    /** Where the next step begins. The empty name is before every topic. */
    private String topicName = "";

    private int partition;

    /** Advances the scan, and returns up to {@code limit} partitions that match the filter. */
    List<PartitionRef> step(MetadataImage image, Predicate<PartitionRef> filter, int limit) {
        List<PartitionRef> found = new ArrayList<>();
        int visits = 0;
        for (Map.Entry<String, List<Integer>> displaced :
                image.summary().displaced().tailMap(topicName, true).entrySet()) {
            TopicImage topic = image.topic(displaced.getKey()).orElseThrow();
            int first = topic.name().equals(topicName) ? partition : 0;
            for (int index : displaced.getValue()) {
                if (index < first) {
                    continue;
                }
                if (visits++ == VISITS_PER_STEP_MAX || found.size() == limit) {
                    topicName = topic.name();
                    partition = index;
                    return found;
                }
                PartitionRef ref = new PartitionRef(topic, index);
                if (filter.test(ref)) {
                    found.add(ref);
                }
            }
        }
        topicName = "";
        partition = 0;
        return found;
    }

    /** Whether the last step stopped before the end, so that the next one continues its pass. */
    boolean isMidPass() {
        return !topicName.isEmpty();
    }
}
