package io.kq.broker.request.share;

import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.share.ShareRead;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the records whose acknowledgements Kafka's Java consumer has dropped. If one poll finds
 * responses of a partition's old and new leader, it attributes all their records to the old one,
 * and never acknowledges them.
 *
 * <p>The consumer returns responses in order, finishes one poll before the next, and sends all its
 * queued acknowledgements with or before a fetch. So a record is <em>overtaken</em> if a fetch
 * arrives after an acknowledgement from a later poll, and before its own. Weaker evidence is not
 * enough, because the consumer can fetch during a job, and one poll can have several responses.
 * Time is passed in. Any thread.
 */
final class UnacknowledgedRecords {

    /**
     * @param number counts from 1
     * @param polledBefore the last response with an acknowledgement when this one was sent. All
     *     earlier ones belong to earlier polls than this one.
     */
    private record Response(long number, long polledBefore, long sentNanos) {}

    private final Map<TopicIdPartition, NavigableMap<Long, Response>> byOffset = new HashMap<>();
    private long lastSent;
    private long lastAcknowledged;

    /** The first response whose poll may still be running. */
    private long firstUnfinished;

    /** Notes the records of one response. */
    synchronized void onSent(List<ShareRead> reads, long nowNanos) {
        Response response = new Response(++lastSent, lastAcknowledged, nowNanos);
        for (ShareRead read : reads) {
            var sent = byOffset.computeIfAbsent(read.partition(), id -> new TreeMap<>());
            for (AcquiredRange range : read.acquired()) {
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    sent.put(offset, response);
                }
            }
        }
    }

    /**
     * Notes acknowledgements, and must be called before the fetch of the same request. Renewals and
     * acknowledgements that fail count too.
     */
    synchronized void onAcknowledging(TopicIdPartition id, List<Acknowledgement> all) {
        NavigableMap<Long, Response> sent = byOffset.get(id);
        for (Acknowledgement one : all) {
            if (sent != null && one.firstOffset() <= one.lastOffset()) {
                Collection<Response> covered =
                        sent.subMap(one.firstOffset(), true, one.lastOffset(), true).values();
                for (Response response : covered) {
                    lastAcknowledged = Math.max(lastAcknowledged, response.number());
                    firstUnfinished = Math.max(firstUnfinished, response.polledBefore());
                }
                covered.clear();
            }
        }
    }

    /** Returns the overtaken records, and forgets them and those whose locks have expired. */
    synchronized Map<TopicIdPartition, OffsetRanges> onFetch(Duration lock, long nowNanos) {
        Map<TopicIdPartition, OffsetRanges> overtaken = new HashMap<>();
        byOffset.forEach((id, sent) -> {
            sent.values().removeIf(one -> nowNanos - one.sentNanos() >= lock.toNanos());
            OffsetRanges offsets = removeOvertaken(sent);
            if (!offsets.isEmpty()) {
                overtaken.put(id, offsets);
            }
        });
        byOffset.values().removeIf(Map::isEmpty);
        return overtaken;
    }

    private OffsetRanges removeOvertaken(NavigableMap<Long, Response> sent) {
        OffsetRanges.Builder offsets = new OffsetRanges.Builder();
        sent.forEach((offset, response) -> {
            if (isOvertaken(response)) {
                offsets.add(offset, offset + 1);
            }
        });
        sent.values().removeIf(this::isOvertaken);
        return offsets.build();
    }

    private boolean isOvertaken(Response response) {
        return response.number() < firstUnfinished;
    }
}
