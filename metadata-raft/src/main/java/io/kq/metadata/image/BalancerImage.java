package io.kq.metadata.image;

import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import java.util.stream.Stream;

/** The balancer's replicated state. */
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

    /** Leaves out defaults, so that older nodes can read a snapshot taken below level 6. */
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
