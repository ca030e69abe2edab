package io.kq.system.operator;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** What the applications know, on whichever cluster they run. No restore undoes it. Any thread. */
final class Ledger {

    /** Records that the group has consumed, jobs that have run, and dead letters. */
    final Set<String> processed = ConcurrentHashMap.newKeySet();

    final Set<String> aborted = ConcurrentHashMap.newKeySet();

    private final AtomicInteger count = new AtomicInteger();

    /** No value is part of another, so that a search of the bucket is exact. */
    String newValue(String writer) {
        return "<" + writer + "-" + count.incrementAndGet() + ">";
    }
}
