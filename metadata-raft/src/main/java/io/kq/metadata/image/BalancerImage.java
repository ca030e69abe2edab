package io.kq.metadata.image;

import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import java.util.stream.Stream;

/**
 * The partition balancer's replicated state.
 *
 * @param policy the operator's settings
 * @param run the current or last rebalancing, with its reassignments in progress
 * @param pinned the partitions that the balancer must not move
 */
public record BalancerImage(BalancerPolicy policy, BalancerRun run, PinnedPartitions pinned) {

    public static final BalancerImage EMPTY =
            new BalancerImage(BalancerPolicy.OFF, BalancerRun.NONE, PinnedPartitions.NONE);

    /** Whether the balancer may start moves. */
    public boolean isEnabled() {
        return !policy.paused() && (policy.automatic() || run.active());
    }

    BalancerImage withPolicy(BalancerPolicy changed) {
        return new BalancerImage(changed, run, pinned);
    }

    BalancerImage withRun(BalancerRun changed) {
        return new BalancerImage(policy, changed, pinned);
    }

    BalancerImage withPinned(PinnedPartitions changed) {
        return new BalancerImage(policy, run, changed);
    }

    /**
     * Returns the snapshot records. Defaults are left out, so that older nodes can read a snapshot
     * taken below {@code metadata.version} 6.
     */
    Stream<MetadataRecord> toRecords() {
        Stream.Builder<MetadataRecord> state = Stream.builder();
        if (!policy.equals(BalancerPolicy.OFF)) {
            state.add(new BalancerPolicyChanged(policy));
        }
        if (!run.equals(BalancerRun.NONE)) {
            state.add(new BalancerRunChanged(run));
        }
        return Stream.concat(state.build(), pinned.toRecords());
    }
}
