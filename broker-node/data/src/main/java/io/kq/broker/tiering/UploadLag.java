package io.kq.broker.tiering;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** How long the records of one log have waited for their upload. Never less than they have. */
final class UploadLag {

    private static final int SAMPLES_MAX = 32;

    /** The records before {@code endOffset} and after the previous sample's came at this time. */
    private record Sample(long endOffset, long sinceNanos) {}

    /** Ascending. Guarded by this. */
    private final List<Sample> samples = new ArrayList<>();

    /** Notes that the records up to a log end have been there since a time. */
    synchronized void observe(long logEndOffset, long sinceNanos) {
        if (!samples.isEmpty() && samples.get(samples.size() - 1).endOffset() >= logEndOffset) {
            return;
        }
        samples.add(new Sample(logEndOffset, sinceNanos));
        if (samples.size() > SAMPLES_MAX) {
            mergeClosest();
        }
    }

    private void mergeClosest() {
        int best = 0;
        for (int i = 1; i + 2 < samples.size(); i++) {
            best = mergedSpan(i) < mergedSpan(best) ? i : best;
        }
        Sample later = samples.remove(best + 1);
        samples.set(best, new Sample(later.endOffset(), samples.get(best).sinceNanos()));
    }

    private long mergedSpan(int index) {
        return samples.get(index + 2).sinceNanos() - samples.get(index).sinceNanos();
    }

    /** The age of the record at the tier's end; zero if there is none. */
    synchronized Duration age(long uploadedEndOffset, long nowNanos) {
        samples.removeIf(sample -> sample.endOffset() <= uploadedEndOffset);
        return samples.isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(Math.max(0, nowNanos - samples.get(0).sinceNanos()));
    }
}
