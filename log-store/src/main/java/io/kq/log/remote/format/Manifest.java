package io.kq.log.remote.format;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A partition's tier after one commit. It lists the newest objects and links to pages with the
 * older ones, so its size grows only with the logarithm of their number.
 *
 * @param topic the topic's name, for a restore
 * @param startOffset the log start offset when it was written; the pointer's may be later
 * @param epochs ascending; the first may start before {@code startOffset}
 * @param entries ascending and contiguous; the first contains {@code startOffset}
 */
public record Manifest(
        TierKeys keys,
        String topic,
        long sequence,
        long writtenAtMillis,
        long startOffset,
        List<EpochStart> epochs,
        List<TierEntry> entries) {

    public Manifest {
        epochs = EpochStart.requireAscending(epochs);
        entries = TierEntry.requireContiguous(entries);
        if (startOffset < 0
                || sequence < 0
                || (!entries.isEmpty()
                        && (entries.get(0).baseOffset() > startOffset
                                || entries.get(0).endOffset() <= startOffset))) {
            throw new IllegalArgumentException("no entry contains the start offset " + startOffset);
        }
    }

    /** Stands for the manifest of a tier that has none yet. */
    public static Manifest none(TierKeys keys, String topic) {
        return new Manifest(keys, topic, 0, 0, 0, List.of(), List.of());
    }

    /** The same for a log that starts at an offset. */
    public static Manifest emptyAt(TierKeys keys, String topic, long startOffset) {
        return new Manifest(keys, topic, 0, 0, startOffset, List.of(), List.of());
    }

    /** The same with the sequence 0, which says that no stored manifest has these entries. */
    public Manifest unnumbered() {
        return new Manifest(keys, topic, 0, writtenAtMillis, startOffset, epochs, entries);
    }

    /** Exclusive. */
    public long endOffset() {
        return entries.isEmpty() ? startOffset : entries.get(entries.size() - 1).endOffset();
    }

    /** Of all batches. */
    public long sizeBytes() {
        return entries.stream().mapToLong(TierEntry::sizeBytes).sum();
    }

    /** The leader epoch of an offset; -1 before the first epoch. */
    public int epochAt(long offset) {
        return EpochStart.epochAt(epochs, offset);
    }

    /**
     * Where the first epoch after {@code leaderEpoch} starts, at least at the start offset. Empty
     * if there is none: the epoch may continue in the local log.
     */
    public OptionalLong endOfEpoch(int leaderEpoch) {
        return epochs.stream()
                .filter(epoch -> epoch.leaderEpoch() > leaderEpoch)
                .mapToLong(epoch -> Math.max(startOffset, epoch.startOffset()))
                .findFirst();
    }

    /** The object that contains an offset. */
    public <X extends Exception> Optional<TierEntry> objectAt(long offset, Pages<X> pages)
            throws X {
        Optional<TierEntry> found = containing(entries, offset);
        while (found.isPresent() && found.get().isPage()) {
            found = containing(pages.read(found.get()), offset);
        }
        return found;
    }

    /**
     * Whether the object or page with this name belongs to it, or is such an object's trimmed copy.
     */
    public <X extends Exception> boolean references(String name, Pages<X> pages) throws X {
        long offset = TierKeys.baseOffsetOf(name).orElse(-1);
        Optional<TierEntry> found = containing(entries, offset);
        while (found.isPresent() && found.get().isPage() && !found.get().name().equals(name)) {
            found = containing(pages.read(found.get()), offset);
        }
        return found.map(TierEntry::name)
                .filter(listed -> listed.equals(name) || TierKeys.isTrimmedName(name, listed))
                .isPresent();
    }

    private static Optional<TierEntry> containing(List<TierEntry> entries, long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).endOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < entries.size() && entries.get(low).baseOffset() <= offset
                ? Optional.of(entries.get(low))
                : Optional.empty();
    }

    /** The first object that ends after an offset and has a record of at least this timestamp. */
    public <X extends Exception> Optional<TierEntry> objectFrom(
            long timestampMillis, long fromOffset, Pages<X> pages) throws X {
        return objectFrom(entries, timestampMillis, fromOffset, pages);
    }

    private static <X extends Exception> Optional<TierEntry> objectFrom(
            List<TierEntry> entries, long timestampMillis, long fromOffset, Pages<X> pages)
            throws X {
        for (TierEntry entry : entries) {
            if (entry.endOffset() > fromOffset && entry.maxTimestampMillis() >= timestampMillis) {
                Optional<TierEntry> found =
                        entry.isPage()
                                ? objectFrom(pages.read(entry), timestampMillis, fromOffset, pages)
                                : Optional.of(entry);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }
}
