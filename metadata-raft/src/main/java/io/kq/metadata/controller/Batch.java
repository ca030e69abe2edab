package io.kq.metadata.controller;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.image.DecisionInvariants;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.RecordSize;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The batch that the controller is building: the records decided so far, and the responses to send
 * once they are applied. Used only on the controller's event loop.
 *
 * <p>A response without records of its own, such as an error, also waits until the batch is
 * applied, because it may depend on uncommitted records of an earlier operation in the batch.
 */
final class Batch {

    /** The size limit when several operations share a batch: half of the largest Raft entry. */
    static final int BYTES_MAX = 1 << 20;

    /** The size limit for the first operation with records: nearly the largest Raft entry. */
    static final int BYTES_ALONE_MAX = 15 << 17;

    private MetadataImage scratch;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final List<Runnable> responses = new ArrayList<>();
    private final List<PendingOperation<?>> waiting = new ArrayList<>();
    private final List<UUID> answeredRequests = new ArrayList<>();
    private int bytes;

    Batch(MetadataImage committed) {
        this.scratch = committed;
    }

    /** The committed image with this batch's records applied. */
    MetadataImage scratch() {
        return scratch;
    }

    List<MetadataRecord> records() {
        return records;
    }

    /** The operations to fail if the outcome of this batch is unknown. */
    List<PendingOperation<?>> waiting() {
        return waiting;
    }

    List<UUID> answeredRequests() {
        return answeredRequests;
    }

    boolean hasRoomFor(Decision<?> decision) {
        int addedBytes = RecordSize.boundBytes(decision.records());
        return bytes + addedBytes <= (records.isEmpty() ? BYTES_ALONE_MAX : BYTES_MAX);
    }

    /**
     * Adds a decision's records, and its response unless it continues in the next batch. The
     * records are applied strictly, so a faulty decision fails here and never reaches the log.
     */
    void add(PendingOperation.Decided<?> decided) {
        Decision<?> decision = decided.decision();
        if (!decision.records().isEmpty()) {
            MetadataDelta delta = ImageTransition.applyStrictly(scratch, decision.records());
            DecisionInvariants.check(decision.records(), delta);
            scratch = delta.after();
            records.addAll(decision.records());
            bytes += RecordSize.boundBytes(decision.records());

            if (decision.finished()) {
                decided.operation().requestId().ifPresent(answeredRequests::add);
            }
        }
        if (decision.finished()) {
            waiting.add(decided.operation());
            responses.add(decided::answer);
        }
    }

    /** Adds an error response. */
    void add(PendingOperation<?> operation, RejectedException error) {
        waiting.add(operation);
        responses.add(() -> operation.refuse(error));
    }

    /** Sends the responses. Call it once the records are applied, or if there are none. */
    void answerAll() {
        responses.forEach(Runnable::run);
    }
}
