package io.kq.protocol.tier;

import java.util.UUID;

/**
 * The objects of one topic in the store.
 *
 * @param generation random, and new each time that tiering is turned on, so that a late deletion of
 *     earlier objects cannot reach the present ones
 */
public record TierId(UUID topicId, long generation) implements Comparable<TierId> {

    @Override
    public int compareTo(TierId other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Long.compare(generation, other.generation);
    }
}
