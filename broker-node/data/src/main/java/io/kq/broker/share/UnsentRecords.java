package io.kq.broker.share;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.share.state.ShareKey;
import java.util.List;

/**
 * Records that an owner acquired for a member but could not send before it ended. Their locks may
 * be stored, so unless the next owner drops them, their keys are blocked until the locks expire.
 *
 * @param leaderEpoch the leader epoch of that owner
 * @param ranges ascending
 */
public record UnsentRecords(
        ShareKey key, int leaderEpoch, String memberId, List<AcquiredRange> ranges) {}
