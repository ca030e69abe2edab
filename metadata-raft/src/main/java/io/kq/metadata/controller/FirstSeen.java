package io.kq.metadata.controller;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks how long each key has been found by consecutive passes of a {@link DisplacedScan}. A key
 * that one pass does not find is forgotten. Used only on the controller's event loop.
 */
final class FirstSeen<K> {

    private Map<K, Long> previousPass = Map.of();
    private Map<K, Long> thisPass = new HashMap<>();

    /** Notes that this pass found the key, and returns when it was first found. */
    long note(K key, long nowNanos) {
        return thisPass.computeIfAbsent(key, found -> previousPass.getOrDefault(found, nowNanos));
    }

    /** Counts the key as first found now. */
    void restart(K key, long nowNanos) {
        thisPass.put(key, nowNanos);
    }

    void endPass() {
        previousPass = thisPass;
        thisPass = new HashMap<>();
    }
}
