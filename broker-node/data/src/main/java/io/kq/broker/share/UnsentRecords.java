package io.kq.broker.share;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.share.state.ShareKey;
import java.util.List;

/**
 * Records that a leader acquired for a member but could not send before it unloaded the share
 * partition. Their locks may be stored, so unless the next leader drops them, their keys are
 * blocked until the locks expire.
 *
 * @param leaderEpoch the leader epoch in which they were acquired
 * @param ranges ascending
 */
public record UnsentRecords(
        ShareKey key, int leaderEpoch, String memberId, List<AcquiredRange> ranges) {}
