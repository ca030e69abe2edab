package io.kq.log.producer;

import io.kq.protocol.record.RecordBatchHeader;

/**
 * One batch of a producer, as far as it is needed to know it again.
 *
 * @param baseSequence of its first record
 * @param lastSequence of its last record
 * @param baseOffset of its first record
 * @param offsetCount how many offsets it takes
 * @param fingerprint see {@link Fingerprint}
 */
public record SequencedBatch(
        int baseSequence, int lastSequence, long baseOffset, int offsetCount, long fingerprint) {

    static SequencedBatch of(RecordBatchHeader header) {
        return new SequencedBatch(
                header.baseSequence(),
                header.lastSequence(),
                header.baseOffset(),
                header.lastOffsetDelta() + 1,
                Fingerprint.of(header));
    }

    /** The offset after its last record. */
    public long nextOffset() {
        return baseOffset + offsetCount;
    }

    boolean hasSequencesOf(RecordBatchHeader header) {
        return baseSequence == header.baseSequence() && lastSequence == header.lastSequence();
    }

    boolean mayHaveRecordsOf(RecordBatchHeader header) {
        return !hasFingerprint()
                || Fingerprint.haveSameRecords(fingerprint, Fingerprint.of(header));
    }

    /** Whether it is known to have the header's records and base timestamp. */
    boolean hasFingerprintOf(RecordBatchHeader header) {
        return hasFingerprint() && fingerprint == Fingerprint.of(header);
    }

    boolean hasFingerprint() {
        return fingerprint != Fingerprint.UNKNOWN;
    }

    SequencedBatch withFingerprint(long known) {
        return new SequencedBatch(baseSequence, lastSequence, baseOffset, offsetCount, known);
    }
}
