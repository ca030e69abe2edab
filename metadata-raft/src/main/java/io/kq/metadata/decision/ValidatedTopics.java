package io.kq.metadata.decision;

import io.kq.metadata.placement.BrokerLoads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The validate-only topics of one request that have passed so far. They count against the partition
 * limits for the topics after them, as they would if they were created. Used only on the
 * controller's event loop.
 */
public final class ValidatedTopics {

    private final Map<String, List<List<Integer>>> assignments = new HashMap<>();
    private final BrokerLoads loads = new BrokerLoads();

    /**
     * Removes this topic and returns the remaining loads, because the controller may decide a topic
     * twice.
     */
    BrokerLoads loadsWithout(String name) {
        List<List<Integer>> counted = assignments.remove(name);
        if (counted != null) {
            counted.forEach(loads::remove);
        }
        return loads;
    }

    void add(String name, List<List<Integer>> partitions) {
        assignments.put(name, partitions);
        partitions.forEach(loads::add);
    }
}
