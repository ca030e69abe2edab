package io.kq.broker.tiering;

import io.kq.log.remote.format.Pages;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** When to upload, and what total retention deletes. Pure; the time is passed in. */
final class TierPolicy {

    private TierPolicy() {}

    /**
     * Records are uploaded when they fill an object, have waited long enough, or are in a sealed
     * segment, which local retention cannot delete before.
     */
    static boolean isUploadDue(
            long uploadedEnd,
            long stableEnd,
            List<SegmentFacts> segments,
            long lagBytes,
            Duration lagAge,
            TieringConfig config) {
        boolean sealed =
                segments.stream()
                        .limit(Math.max(0, segments.size() - 1))
                        .anyMatch(one ->
                                one.endOffset() > uploadedEnd && one.endOffset() <= stableEnd);
        return stableEnd > uploadedEnd
                && (sealed
                        || lagBytes >= config.objectBytes()
                        || lagAge.compareTo(config.uploadInterval()) >= 0);
    }

    /**
     * The local segments after the tier's end, so that no byte counts twice.
     *
     * @param lagBytes from that end to the log's
     */
    static List<SegmentFacts> notUploaded(
            List<SegmentFacts> segments, long uploadedEnd, long lagBytes) {
        List<SegmentFacts> rest = new ArrayList<>(segments);
        rest.removeIf(segment -> segment.endOffset() <= uploadedEnd);
        if (rest.isEmpty()) {
            // The policy never deletes the last segment for its size.
            return List.of(new SegmentFacts(uploadedEnd, 0, () -> Long.MAX_VALUE));
        }
        long later = rest.stream().skip(1).mapToLong(SegmentFacts::sizeBytes).sum();
        SegmentFacts first = rest.get(0);
        rest.set(
                0,
                new SegmentFacts(
                        first.endOffset(),
                        Math.max(1, Math.min(first.sizeBytes(), lagBytes - later)),
                        first.newestTimestampMillis()));
        return Collections.unmodifiableList(rest);
    }

    /**
     * The log start offset after retention, over the committed objects and then the local rest.
     * Only the pages in which that offset lies are read.
     */
    static <X extends Exception> long retainedFrom(
            RetentionPolicy policy,
            long logStart,
            List<TierEntry> objects,
            Pages<X> pages,
            List<SegmentFacts> notUploaded,
            long highWatermark,
            long nowMillis)
            throws X {
        List<TierEntry> entries = new ArrayList<>(objects);
        while (true) {
            List<SegmentFacts> all =
                    Stream.concat(entries.stream().map(TierPolicy::facts), notUploaded.stream())
                            .toList();
            int count = policy.countToDelete(all, logStart, highWatermark, nowMillis);
            if (count >= entries.size() || !entries.get(count).isPage()) {
                return count == 0 ? logStart : Math.max(logStart, all.get(count - 1).endOffset());
            }
            entries.addAll(count, pages.read(entries.remove(count)));
        }
    }

    private static SegmentFacts facts(TierEntry entry) {
        return new SegmentFacts(entry.endOffset(), entry.sizeBytes(), entry::newestMillis);
    }
}
