package io.kq.broker.partition.core.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's proposals in the current partition epoch that the controller may have accepted. A
 * proposal is a compare-and-set on that epoch, so all are resolved when the image shows a higher
 * one.
 *
 * @param inFlight the proposal that awaits its response, or was accepted and is not in the image
 *     yet; null if there is none
 * @param doubted the members of earlier proposals with an unknown outcome. Any of those may have
 *     been accepted, so they count like the members in flight (rule 20)
 * @param lastNumber the number of the latest proposal
 * @param notBeforeNanos the end of the backoff after a failed proposal
 */
record PendingIsr(
        @Nullable IsrProposal inFlight,
        List<IsrProposal.Member> doubted,
        long lastNumber,
        long notBeforeNanos) {

    static final PendingIsr NONE = new PendingIsr(null, List.of(), 0, Long.MIN_VALUE);

    PendingIsr {
        doubted = List.copyOf(doubted);
    }

    /** Whether any of these proposals may have added the replica to the ISR. */
    boolean counts(int replica) {
        for (int i = 0; i < doubted.size(); i++) {
            if (doubted.get(i).replica() == replica) {
                return true;
            }
        }
        return inFlight != null && inFlight.contains(replica);
    }

    /**
     * As {@link #counts}, for one incarnation. The controller rejects a proposal that names an
     * earlier one.
     */
    boolean names(IsrProposal.Member member) {
        return (inFlight != null && inFlight.members().contains(member))
                || doubted.contains(member);
    }

    boolean isEmpty() {
        return inFlight == null && doubted.isEmpty();
    }

    boolean mayPropose(long nowNanos) {
        return inFlight == null
                && (notBeforeNanos == Long.MIN_VALUE || nowNanos - notBeforeNanos >= 0);
    }

    PendingIsr proposed(IsrProposal proposal) {
        return new PendingIsr(proposal, doubted, proposal.number(), Long.MIN_VALUE);
    }

    PendingIsr refused(long retryAtNanos) {
        return new PendingIsr(null, doubted, lastNumber, retryAtNanos);
    }

    PendingIsr inDoubt(long retryAtNanos) {
        List<IsrProposal.Member> all = new ArrayList<>(doubted);
        if (inFlight != null) {
            for (IsrProposal.Member member : inFlight.members()) {
                if (!all.contains(member)) {
                    all.add(member);
                }
            }
        }
        all.sort(Comparator.comparingInt(IsrProposal.Member::replica));
        return new PendingIsr(null, all, lastNumber, retryAtNanos);
    }

    /** Clears the proposals, because the image shows a higher partition epoch. */
    PendingIsr settled() {
        return new PendingIsr(null, List.of(), lastNumber, Long.MIN_VALUE);
    }
}
