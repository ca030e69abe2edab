package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of deciding an operation: the records to commit, and the response to send once they
 * are applied.
 *
 * @param records the operation's whole effect, empty if it changes nothing
 * @param finished false if the effect does not fit in one batch. The operation is then decided
 *     again after these records are applied, and only the finished decision's response is sent
 */
public record Decision<R>(List<MetadataRecord> records, R reply, boolean finished) {

    public Decision {
        records = List.copyOf(records);
    }

    public static <R> Decision<R> of(List<MetadataRecord> records, R reply) {
        return new Decision<>(records, reply, true);
    }

    public static <R> Decision<R> nothing(R reply) {
        return new Decision<>(List.of(), reply, true);
    }

    public Decision<R> and(MetadataRecord record) {
        return and(List.of(record));
    }

    public Decision<R> and(List<MetadataRecord> more) {
        List<MetadataRecord> extended = new ArrayList<>(records);
        extended.addAll(more);
        return new Decision<>(extended, reply, finished);
    }

    /**
     * Decides one operation. It is pure, except that it may draw random ids from the {@link Turn}.
     * It rejects the operation by throwing a {@link io.kq.protocol.RejectedException}.
     */
    @FunctionalInterface
    public interface Decider<R> {
        Decision<R> decide(MetadataImage image, Turn turn);
    }
}
