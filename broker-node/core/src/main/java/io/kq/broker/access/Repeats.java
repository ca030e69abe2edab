package io.kq.broker.access;

import io.kq.broker.access.AuditEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps whoever tries the same thing again and again from filling the audit log: the first time is
 * written at once, how often it was repeated once a minute. Who tries a thousand different things
 * fills it neither, nor does he take the room of others: what strangers do hides nothing that
 * somebody known does, and one caller has a part of it only. Not for several threads.
 */
final class Repeats {

    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Of different events of a kind in that time; what is beyond is only counted. */
    static final int EVENTS_MAX = 1_000;

    /** Of these, one caller's. */
    static final int CALLER_EVENTS_MAX = EVENTS_MAX / 4;

    /** By what makes events the same, oldest first. */
    private final Map<String, Series> series = new LinkedHashMap<>();

    /** How many of them there are of each kind, and of each caller. */
    private final Map<Object, Integer> counts = new HashMap<>();

    private long leftOut;

    /** One who calls, as far as others cannot pass for him. */
    private record Who(Kind kind, String principal, String address) {
        static Who of(AuditEvent event) {
            return new Who(
                    event.kind(), event.caller().principal().name(), event.caller().address());
        }
    }

    private static final class Series {
        private final AuditEvent first;
        private final long beganNanos;
        private long repeated;

        Series(AuditEvent first, long beganNanos) {
            this.first = first;
            this.beganNanos = beganNanos;
        }
    }

    /** An event that there was more than once. */
    record Repeated(AuditEvent event, long times) {}

    /** Whether the event is to be written; if not, it has been counted. */
    boolean isNews(AuditEvent event, long nowNanos) {
        Series known = series.get(event.sameness());
        if (known != null) {
            known.repeated++;
            return false;
        }
        Who who = Who.of(event);
        if (counts.getOrDefault(event.kind(), 0) >= EVENTS_MAX
                || counts.getOrDefault(who, 0) >= CALLER_EVENTS_MAX) {
            leftOut++;
            return false;
        }
        counts.merge(event.kind(), 1, Integer::sum);
        counts.merge(who, 1, Integer::sum);
        series.put(event.sameness(), new Series(event, nowNanos));
        return true;
    }

    /** What has been counted for long enough, and is forgotten with that. */
    List<Repeated> over(long nowNanos) {
        List<Repeated> over = new ArrayList<>();
        Iterator<Series> oldest = series.values().iterator();
        while (oldest.hasNext()) {
            Series one = oldest.next();
            if (nowNanos - one.beganNanos < INTERVAL.toNanos()) {
                break;
            }
            oldest.remove();
            forget(one.first.kind());
            forget(Who.of(one.first));
            if (one.repeated > 0) {
                over.add(new Repeated(one.first, one.repeated));
            }
        }
        return over;
    }

    private void forget(Object counted) {
        counts.computeIfPresent(counted, (key, count) -> count == 1 ? null : count - 1);
    }

    /** Events that were neither written nor counted by themselves, since this was asked last. */
    long takeLeftOut() {
        long count = leftOut;
        leftOut = 0;
        return count;
    }
}
