package io.kq.log.remote.format;

import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the manifest that follows another. One thread. */
public final class ManifestDraft {

    /** The entries of a page. */
    public static final int PAGE_ENTRIES = 128;

    private final Manifest before;
    private final List<TierEntry> entries;
    private final List<EpochStart> epochs;
    private long startOffset;

    /**
     * A manifest, and the pages that must be stored before it.
     *
     * @param newPages their entries, by link
     */
    public record Result(Manifest manifest, Map<TierEntry, List<TierEntry>> newPages) {}

    public ManifestDraft(Manifest before) {
        this.before = before;
        this.entries = new ArrayList<>(before.entries());
        this.epochs = new ArrayList<>(before.epochs());
        this.startOffset = before.startOffset();
    }

    /** Drops the objects that end at or before an offset. A page that loses some is unfolded. */
    public <X extends Exception> void startAt(long offset, Pages<X> pages) throws X {
        startOffset = Math.max(startOffset, offset);
        entries.removeIf(entry -> entry.endOffset() <= startOffset);
        while (!entries.isEmpty()
                && entries.get(0).isPage()
                && entries.get(0).baseOffset() < startOffset) {
            List<TierEntry> unfolded = pages.read(entries.get(0));
            if (unfolded.get(0).endOffset() > startOffset && !unfolded.get(0).isPage()) {
                break;
            }
            entries.remove(0);
            entries.addAll(0, unfolded);
            entries.removeIf(entry -> entry.endOffset() <= startOffset);
        }
        if (entries.isEmpty()) {
            epochs.clear();
        }
        while (epochs.size() > 1 && epochs.get(1).startOffset() <= startOffset) {
            epochs.remove(0);
        }
    }

    /** Drops the objects that end after an offset. A page that loses some is unfolded. */
    public <X extends Exception> void endAt(long offset, Pages<X> pages) throws X {
        while (!entries.isEmpty() && entries.get(entries.size() - 1).endOffset() > offset) {
            TierEntry last = entries.remove(entries.size() - 1);
            if (last.isPage() && last.baseOffset() < offset) {
                entries.addAll(pages.read(last));
            }
        }
        epochs.removeIf(epoch -> epoch.startOffset() >= offset);
    }

    /** Replaces the object that has the start offset. A page that lists it is unfolded. */
    public <X extends Exception> void replaceFirst(TierEntry object, Pages<X> pages) throws X {
        while (entries.get(0).isPage()) {
            entries.addAll(0, pages.read(entries.remove(0)));
        }
        Invariant.checkEqual(
                entries.get(0).endOffset(), object.endOffset(), "old == new object's end", object);
        entries.set(0, object);
    }

    /** The draft so far, without new pages and under the sequence of the manifest before. */
    public Manifest unpaged() {
        return new Manifest(
                before.keys(),
                before.topic(),
                before.sequence(),
                before.writtenAtMillis(),
                startOffset,
                epochs,
                entries);
    }

    /** Adds the next object. In a tier without objects it also sets the start, if that is later. */
    public void append(TierEntry object, List<EpochStart> itsEpochs) {
        if (entries.isEmpty()) {
            startOffset = Math.max(startOffset, object.baseOffset());
        }
        entries.add(object);
        for (EpochStart epoch : itsEpochs) {
            if (epochs.isEmpty()
                    || epoch.leaderEpoch() > epochs.get(epochs.size() - 1).leaderEpoch()) {
                epochs.add(epoch);
            }
        }
    }

    /**
     * Ends the draft. Wherever twice {@code pageEntries} entries of one level follow each other,
     * the older half moves to a page.
     *
     * @throws IllegalArgumentException the objects are not contiguous
     */
    public Result finish(TierKeys.Attempt attempt, int pageEntries, long nowMillis) {
        Map<TierEntry, List<TierEntry>> pages = new LinkedHashMap<>();
        for (int from = longRun(pageEntries); from >= 0; from = longRun(pageEntries)) {
            List<TierEntry> run = entries.subList(from, from + pageEntries);
            TierEntry first = run.get(0);
            TierEntry page =
                    TierEntry.pageOf(attempt.pageName(first.baseOffset(), first.level() + 1), run);
            pages.put(page, TierEntry.requireContiguous(run));
            run.clear();
            entries.add(from, page);
        }
        return new Result(
                new Manifest(
                        before.keys(),
                        before.topic(),
                        attempt.sequence(),
                        nowMillis,
                        startOffset,
                        epochs,
                        entries),
                pages);
    }

    /** Where the first run that is too long starts, or -1. */
    private int longRun(int pageEntries) {
        // Retention would unfold a page of the oldest entries again with the next manifest.
        int from = startOffset > 0 ? pageEntries : 0;
        for (int i = from; i < entries.size(); i++) {
            if (entries.get(i).level() != entries.get(from).level()) {
                from = i;
            }
            if (i - from + 1 >= 2 * pageEntries) {
                return from;
            }
        }
        return -1;
    }
}
