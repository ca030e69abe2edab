package io.kq.broker.share;

import io.kq.broker.partition.core.share.ParkedPage;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.state.ShareKey;
import io.kq.protocol.OffsetRanges;
import java.util.List;

/**
 * The state that a leader has claimed and loaded, from which it starts a {@link SharePartition}.
 * The claim makes the leader the state's owner, and fences earlier owners.
 *
 * @param sentNanos when the claim was sent
 * @param grantedNanos when its response arrived; no earlier owner has renewed its lease since
 * @param snapshot the snapshot as it is stored
 * @param inherited whether an earlier owner may still be delivering records
 * @param finished the offsets beyond the snapshot's end that the coordinator lists as already
 *     finished
 */
public record ShareClaim(
        ShareKey key,
        StateOwner owner,
        long sentNanos,
        long grantedNanos,
        ShareSnapshot snapshot,
        List<ParkedPage> pages,
        boolean inherited,
        OffsetRanges finished) {
    /** Creates a claim without offsets that were finished elsewhere. */
    public ShareClaim(
            ShareKey key,
            StateOwner owner,
            long sentNanos,
            long grantedNanos,
            ShareSnapshot snapshot,
            List<ParkedPage> pages,
            boolean inherited) {
        this(key, owner, sentNanos, grantedNanos, snapshot, pages, inherited, OffsetRanges.NONE);
    }

    ShareClaim withFinished(OffsetRanges offsets) {
        return new ShareClaim(
                key, owner, sentNanos, grantedNanos, snapshot, pages, inherited, offsets);
    }
}
