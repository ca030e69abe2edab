package io.kq.broker.history;

import io.kq.metadata.shard.GroupImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * All that is known of the cluster at one moment.
 *
 * @param nanos the same moment by the clock that measures durations
 * @param up nodes that should have answered
 * @param answers of those that did
 * @param groups all that have committed something
 * @param topicNames of those that there are
 */
record Reading(
        long epochMillis,
        long nanos,
        Set<Integer> up,
        Map<Integer, NodeTraffic> answers,
        List<GroupImage> groups,
        Map<UUID, String> topicNames) {}
