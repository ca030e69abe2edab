package io.kq.metadata.balance;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The brokers as the balancer sees them at one moment.
 *
 * @param eligible those that can get replicas, by id
 * @param lost those that have been down past the timeout
 * @param stalled those to which a copy has stalled recently; they get no further replicas
 * @param unavailable names a broker that is down or drained, but expected back
 * @param settling names a broker that started recently, as in a rolling restart
 */
public record BrokerRoles(
        List<Integer> eligible,
        Set<Integer> lost,
        Set<Integer> stalled,
        Optional<String> unavailable,
        Optional<String> settling) {

    /**
     * Classifies the brokers of an image.
     *
     * @param uptime how long this controller has been active with any broker up. After an outage
     *     all brokers have been down for long, so it first gives them time to return.
     */
    public static BrokerRoles of(
            MetadataImage image, BalanceConfig config, long nowMillis, Duration uptime) {
        boolean mayBeLost = uptime.compareTo(config.settleTime()) >= 0;
        BalancerRun run = image.balancer().run();
        long settledUntil =
                Math.max(nowMillis - config.settleTime().toMillis(), run.requestedAtMillis());
        List<Integer> eligible = new ArrayList<>();
        Set<Integer> lost = new TreeSet<>();
        Optional<String> unavailable = Optional.empty();
        Optional<String> settling = Optional.empty();
        for (BrokerImage broker : image.replicaHosts()) {
            int id = broker.id();
            if (broker.fenced()
                    && mayBeLost
                    && nowMillis - broker.stateSinceMillis() >= config.downTimeout().toMillis()) {
                lost.add(id);
                continue;
            }
            if (image.balancer().policy().excluded().contains(id)) {
                continue;
            }
            if (!image.isActive(id)) {
                String state = broker.fenced() ? " is down" : " is drained or shutting down";
                unavailable = unavailable.or(() -> Optional.of("broker " + id + state));
            } else if (broker.demoted()) {
                unavailable =
                        unavailable.or(() -> Optional.of("broker " + id + " has a slow disk"));
            } else {
                eligible.add(id);
                if (broker.stateSinceMillis() > settledUntil) {
                    settling =
                            settling.or(() ->
                                    Optional.of(
                                            "broker "
                                                    + id
                                                    + " started less than"
                                                    + " balancer.settle.time ago"));
                }
            }
        }
        return new BrokerRoles(eligible, lost, Set.of(), unavailable, settling);
    }

    /** Why only the replicas of lost brokers may move now. */
    public Optional<String> hold() {
        return unavailable.or(() -> settling);
    }

    /** The roles once the settle time has passed. */
    public BrokerRoles settled() {
        return new BrokerRoles(eligible, lost, stalled, unavailable, Optional.empty());
    }

    public BrokerRoles withStalled(Set<Integer> brokerIds) {
        return new BrokerRoles(eligible, lost, brokerIds, unavailable, settling);
    }
}
