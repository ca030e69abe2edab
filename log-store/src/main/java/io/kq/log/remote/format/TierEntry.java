package io.kq.log.remote.format;

import java.util.List;

/**
 * An object, or a page of older entries, in a manifest or in another page.
 *
 * @param level 0: an object. Otherwise a page whose entries have a lower level
 * @param endOffset exclusive
 * @param sizeBytes of the batches in this range; an object has them from position 0
 * @param footerBytes follow an object's batches; 0 for a page
 * @param maxTimestampMillis of the records in this range; -1 if none has a timestamp
 * @param uploadedAtMillis of the newest object in this range
 */
public record TierEntry(
        int level,
        String name,
        long baseOffset,
        long endOffset,
        long sizeBytes,
        int footerBytes,
        long maxTimestampMillis,
        long uploadedAtMillis) {

    public TierEntry {
        if (level < 0
                || baseOffset < 0
                || endOffset <= baseOffset
                || sizeBytes <= 0
                || (level == 0 ? footerBytes <= 0 : footerBytes != 0)
                || TierKeys.baseOffsetOf(name).orElse(-1) != baseOffset) {
            throw new IllegalArgumentException(
                    "invalid entry for offsets " + baseOffset + " to " + endOffset);
        }
    }

    /** The link to a page with these contiguous entries. */
    static TierEntry pageOf(String name, List<TierEntry> entries) {
        return new TierEntry(
                entries.stream().mapToInt(TierEntry::level).max().orElseThrow() + 1,
                name,
                entries.get(0).baseOffset,
                entries.get(entries.size() - 1).endOffset,
                entries.stream().mapToLong(TierEntry::sizeBytes).sum(),
                0,
                entries.stream().mapToLong(TierEntry::maxTimestampMillis).max().orElseThrow(),
                entries.stream().mapToLong(TierEntry::uploadedAtMillis).max().orElseThrow());
    }

    /**
     * Stands for objects whose names were lost with them. No upload has the sequence 0, so it reads
     * as a missing object.
     *
     * @param timestampMillis no earlier than the lost records, for retention
     */
    public static TierEntry hole(long baseOffset, long endOffset, long timestampMillis) {
        String name = new TierKeys.Attempt(0, 0, 0).objectName(baseOffset);
        return new TierEntry(
                0, name, baseOffset, endOffset, 1, 1, timestampMillis, timestampMillis);
    }

    public boolean isHole() {
        return TierKeys.sequenceOf(name).orElse(-1) == 0;
    }

    /** The time from which retention counts. */
    public long newestMillis() {
        return maxTimestampMillis >= 0 ? maxTimestampMillis : uploadedAtMillis;
    }

    public boolean isPage() {
        return level > 0;
    }

    static List<TierEntry> requireContiguous(List<TierEntry> entries) {
        for (int i = 1; i < entries.size(); i++) {
            long end = entries.get(i - 1).endOffset;
            if (entries.get(i).baseOffset != end) {
                throw new IllegalArgumentException(
                        "an entry for offset "
                                + entries.get(i).baseOffset
                                + " follows offset "
                                + end);
            }
        }
        return List.copyOf(entries);
    }
}
