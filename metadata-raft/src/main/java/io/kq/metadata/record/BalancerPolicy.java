package io.kq.metadata.record;

import java.util.List;
import java.util.stream.Stream;

/**
 * What operators have told the balancer.
 *
 * @param automatic runs start by themselves
 * @param paused no move starts
 * @param excluded brokers that are being decommissioned, by id
 */
public record BalancerPolicy(boolean automatic, boolean paused, List<Integer> excluded) {

    /** Of a cluster that was upgraded from a version without a balancer. */
    public static final BalancerPolicy OFF = new BalancerPolicy(false, false, List.of());

    public BalancerPolicy {
        excluded = excluded.stream().distinct().sorted().toList();
    }

    public BalancerPolicy withAutomatic(boolean enabled) {
        return new BalancerPolicy(enabled, paused, excluded);
    }

    public BalancerPolicy withPaused(boolean nowPaused) {
        return new BalancerPolicy(automatic, nowPaused, excluded);
    }

    /** The same with these brokers excluded too. */
    public BalancerPolicy excluding(List<Integer> brokerIds) {
        return new BalancerPolicy(
                automatic, paused, Stream.concat(excluded.stream(), brokerIds.stream()).toList());
    }

    /** The same with this broker no longer excluded. */
    public BalancerPolicy including(int brokerId) {
        return new BalancerPolicy(
                automatic, paused, excluded.stream().filter(id -> id != brokerId).toList());
    }
}
