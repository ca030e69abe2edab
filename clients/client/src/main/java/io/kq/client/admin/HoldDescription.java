package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.util.OptionalLong;

/**
 * Who keeps records of a partition beyond their retention or compaction, as of its leader's last
 * check.
 *
 * @param kind {@code share_group}, {@code unclaimed_jobs}, {@code mirror}, {@code backup}, {@code
 *     replica}, or one of a later version; {@code unreported} if the leader did not respond
 * @param name of the share group or mirror, or the replica's broker id; empty if the caller may not
 *     describe it
 * @param offset the first record that must stay; -1 if the holder cannot be asked; empty if it
 *     keeps only tombstones
 * @param compaction whether it stops compaction, and not retention
 * @param bytes of the leader's segments that wait for it
 * @param release the command that ends the hold, or that shows what it waits for
 */
public record HoldDescription(
        TopicPartition partition,
        String kind,
        String name,
        OptionalLong offset,
        boolean compaction,
        long bytes,
        String release) {}
