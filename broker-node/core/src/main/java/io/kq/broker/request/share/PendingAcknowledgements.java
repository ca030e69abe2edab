package io.kq.broker.request.share;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.share.InheritedLocks;
import io.kq.broker.share.LedShare;
import io.kq.broker.share.ShareRead;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the records that this node has sent to one member, and that the member has not yet tried
 * to acknowledge. If a share partition is reloaded on the same node, the member can still
 * acknowledge those records, so they must not be redelivered to it: the acknowledgement would
 * unblock the key while the second copy still waits in the member's buffer. An <em>owner</em> is
 * one load of a share partition by its leader. Thread-safe.
 */
final class PendingAcknowledgements {

    /**
     * The pending records of one partition.
     *
     * @param current the records that this owner has sent
     * @param earlier the records that earlier owners on this node have sent
     */
    private record Counts(int ownerId, int leaderEpoch, long current, long earlier) {
        Counts plus(long sent) {
            return new Counts(ownerId, leaderEpoch, current + sent, earlier);
        }

        Counts minus(long acknowledged) {
            long ofEarlier = Math.min(earlier, acknowledged);
            return new Counts(
                    ownerId,
                    leaderEpoch,
                    Math.max(0, current - (acknowledged - ofEarlier)),
                    earlier - ofEarlier);
        }
    }

    private final Map<TopicIdPartition, Counts> byPartition = new HashMap<>();

    /**
     * The inherited locks of the partitions in which the member has not yet acknowledged anything
     * to the current owner.
     */
    private final Map<TopicIdPartition, InheritedLocks> unconfirmed = new HashMap<>();

    /**
     * Notes a fetch, and returns true if no record from an earlier owner can still be acknowledged
     * here. Only then may inherited records be redelivered to the member.
     */
    synchronized boolean onFetch(TopicIdPartition id, LedShare share) {
        Counts known = byPartition.get(id);
        int ownerId = share.partition().ownerId();
        if (known == null || known.ownerId() != ownerId) {
            // The client drops its acknowledgements while another node leads.
            long earlier =
                    known != null && share.inheritedLocks().previousEpoch() <= known.leaderEpoch()
                            ? known.earlier() + known.current()
                            : 0;
            known = new Counts(ownerId, share.leaderEpoch(), 0, earlier);
            byPartition.put(id, known);
            unconfirmed.put(id, share.inheritedLocks());
        }
        return known.earlier() == 0;
    }

    synchronized void onSent(String memberId, ShareRead read) {
        InheritedLocks owner = unconfirmed.get(read.partition());
        if (owner != null) {
            owner.onFirstDelivery(memberId, read.acquired());
        }
        byPartition.computeIfPresent(
                read.partition(), (id, known) -> known.plus(read.recordCount()));
    }

    /**
     * Subtracts the acknowledged records. A successful renewal is the exception, because the client
     * keeps those records.
     */
    synchronized void onAcknowledged(
            TopicIdPartition id, List<Acknowledgement> all, boolean succeeded) {
        Counts known = byPartition.get(id);
        if (known == null) {
            return;
        }
        if (succeeded) {
            unconfirmed.remove(id);
        }
        for (Acknowledgement one : all) {
            if (!succeeded || one.type() != AcknowledgeType.RENEW) {
                known = known.minus(Math.max(0, one.lastOffset() - one.firstOffset() + 1));
            }
        }
        byPartition.put(id, known);
    }

    synchronized void onDropped(TopicIdPartition id, long recordCount) {
        byPartition.computeIfPresent(id, (same, known) -> known.minus(recordCount));
    }

    synchronized void forget(TopicIdPartition id) {
        byPartition.remove(id);
        unconfirmed.remove(id);
    }
}
