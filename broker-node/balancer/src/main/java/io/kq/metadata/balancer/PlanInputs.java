package io.kq.metadata.balancer;

import io.kq.metadata.balance.BalanceConfig;
import io.kq.metadata.balance.BrokerRoles;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerPolicy;
import java.time.Duration;
import java.util.Set;

/**
 * What makes a plan outdated as soon as it changes. Changes of topics only outdate single moves.
 */
record PlanInputs(
        BrokerRoles roles, BalanceConfig config, BalancerPolicy policy, long requestedAtMillis) {

    static PlanInputs of(
            MetadataImage image,
            BalanceConfig config,
            long nowMillis,
            Duration uptime,
            Set<Integer> stalled) {
        return new PlanInputs(
                BrokerRoles.of(image, config, nowMillis, uptime).withStalled(stalled),
                config,
                image.balancer().policy(),
                image.balancer().run().requestedAtMillis());
    }

    boolean equalsExceptForRequest(PlanInputs other) {
        return other.equals(new PlanInputs(roles, config, policy, other.requestedAtMillis));
    }

    /** Images share what has not changed, so this takes constant time. */
    @SuppressWarnings("ReferenceEquality")
    static boolean haveSamePartitions(MetadataImage one, MetadataImage other) {
        return one.topics() == other.topics()
                && one.balancer().pinned() == other.balancer().pinned();
    }
}
