package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.util.OptionalLong;

/**
 * A hold that keeps a partition's records from retention or compaction, as of its leader's last
 * check.
 *
 * @param kind {@code share_group}, {@code unclaimed_jobs}, {@code mirror}, {@code backup}, {@code
 *     replica}, or a kind from a later version; {@code unreported} if the leader did not respond
 * @param name the name of the share group or mirror, or the replica's broker id; empty if the
 *     caller may not describe it
 * @param offset the first offset that must be kept; -1 if the holder is unavailable; empty if the
 *     hold keeps only tombstones
 * @param compaction whether the hold blocks compaction rather than retention
 * @param bytes the size of the leader's segments that are waiting for the hold to end
 * @param release the command that ends the hold, or that shows what it waits for
 * @param consequence what is lost by running that command; empty if nothing is
 */
public record HoldDescription(
        TopicPartition partition,
        String kind,
        String name,
        OptionalLong offset,
        boolean compaction,
        long bytes,
        String release,
        String consequence) {}
