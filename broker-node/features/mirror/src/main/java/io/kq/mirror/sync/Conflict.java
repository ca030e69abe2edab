package io.kq.mirror.sync;

import io.kq.runtime.Invariant;
import java.util.SortedSet;

/**
 * Why a mirror must not change an entry: it decides on something of this cluster's own.
 *
 * @param topics the own topics whose applications it can affect
 * @param what completes "it applies to"
 */
record Conflict(SortedSet<String> topics, String what) {
    Conflict {
        Invariant.check(!topics.isEmpty(), "a conflict needs a topic of this cluster's own");
    }

    static Conflict withTopics(SortedSet<String> topics) {
        return new Conflict(topics, "this cluster's own topic '" + topics.first() + "'");
    }
}
