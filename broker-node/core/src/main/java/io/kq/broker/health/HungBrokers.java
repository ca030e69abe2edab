package io.kq.broker.health;

import io.kq.metadata.image.BrokerImage;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects the return of a broker that was paused or cut off: it is unfenced again in the same
 * epoch. Unlike a crash, that closes no connection, so clients wait for their request timeout
 * however fast the failover is. Not thread-safe.
 */
final class HungBrokers {

    /** A broker's last sample as unfenced, and whether a later one found it fenced. */
    private record LastActive(long epoch, Duration time, boolean fencedSince) {}

    private Map<Integer, LastActive> lastActive = Map.of();

    /** Returns whether a broker has returned from a long hang since the last sample. */
    boolean sample(Duration now, Collection<BrokerImage> brokers) {
        Map<Integer, LastActive> next = new HashMap<>();
        boolean returned = false;
        for (BrokerImage broker : brokers) {
            LastActive last = lastActive.get(broker.id());
            if (last != null && last.epoch() == broker.brokerEpoch()) {
                if (broker.fenced()) {
                    next.put(broker.id(), new LastActive(last.epoch(), last.time(), true));
                } else if (last.fencedSince()) {
                    returned |= now.minus(last.time()).compareTo(WorkAge.OVERDUE) >= 0;
                }
            }
            if (!broker.fenced() && !broker.controllerOnly()) {
                next.put(broker.id(), new LastActive(broker.brokerEpoch(), now, false));
            }
        }
        lastActive = next;
        return returned;
    }

    /** Also true of a broker that has stopped, until it registers again. */
    boolean isAnySuspected() {
        return lastActive.values().stream().anyMatch(LastActive::fencedSince);
    }
}
