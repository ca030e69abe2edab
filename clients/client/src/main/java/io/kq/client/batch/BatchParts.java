package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchViolation;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What becomes of the records of a rejected batch, if not all of them are at fault. */
record BatchParts(List<ProducerBatch> resent, List<Failed> failed) {

    /** Records that the topic rejects; there may be none. */
    record Failed(ProducerBatch batch, RejectedException why) {}

    /** How brokers name a record, which means nothing to the application that sent it. */
    private static final Pattern POSITION = Pattern.compile("record \\d+ (of|in) the batch");

    /** Splits the batch; null if it has to fail as a whole. */
    static @Nullable BatchParts of(
            ProducerBatch batch, RejectedException why, boolean transactional) {
        if (batch.recordCount() < 2 || batch.maybeWritten()) {
            return null;
        }
        boolean tooLarge = why.code() == ErrorCode.MESSAGE_TOO_LARGE;
        if (transactional) {
            // A transaction has no other identity to number the halves under, and an invalid
            // record aborts it anyway.
            return tooLarge ? new BatchParts(batch.numberedHalves(), List.of()) : null;
        }
        BitSet invalid = listed(why, batch.recordCount());
        if (invalid.isEmpty()) {
            return tooLarge || concernsRecords(why)
                    ? new BatchParts(batch.halves(), List.of())
                    : null;
        }
        int first = invalid.nextSetBit(0);
        int count = invalid.cardinality() < batch.recordCount() ? 3 : 2;
        List<ProducerBatch> parts =
                batch.split(count, i -> i == first ? 0 : invalid.get(i) ? 1 : 2);
        // The broker's message describes only the first.
        String cause = POSITION.matcher(why.getMessage()).replaceFirst("the record");
        String later =
                "the topic rejected this record and an earlier one, of which it says: " + cause;
        return new BatchParts(
                parts.subList(2, count),
                List.of(
                        new Failed(parts.get(0), reworded(why, cause)),
                        new Failed(parts.get(1), reworded(why, later))));
    }

    /** The positions that the broker listed; empty if it listed none, or one that is not there. */
    private static BitSet listed(RejectedException error, int recordCount) {
        BitSet positions = new BitSet();
        String list = error.metadata().getOrDefault(BatchViolation.RECORD_INDEXES, "");
        for (String position : list.split(",", -1)) {
            if (!position.matches("\\d{1,9}") || Integer.parseInt(position) >= recordCount) {
                return new BitSet();
            }
            positions.set(Integer.parseInt(position));
        }
        return positions;
    }

    /** A broker lists no positions if there are very many, and one of version 0.1.0 never does. */
    private static boolean concernsRecords(RejectedException error) {
        return BatchViolation.TIMESTAMP.caused(error)
                || BatchViolation.DECOMPRESSED_SIZE.caused(error)
                || (error.code() == ErrorCode.INVALID_ARGUMENT
                        && (POSITION.matcher(error.getMessage()).find()
                                || error.getMessage().startsWith("timestamps from ")));
    }

    private static RejectedException reworded(RejectedException error, String message) {
        return new RejectedException(error.code(), message, error.definite(), error.metadata())
                .without(BatchViolation.RECORD_INDEXES);
    }
}
