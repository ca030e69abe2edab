package io.kq.broker.request.schema;

import static java.util.Objects.requireNonNull;

import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.RecordFields;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Checks the keys, or the values, of one batch. One thread. */
final class PartCheck {

    private final Snapshot snapshot;
    private final String topic;
    private final SchemaRules.Part rule;
    private final boolean refreshed;
    private final WorkBudget budget;

    // Most records of a batch have the id and the subject of the one before.
    private int acceptedId = WireFormat.NO_ID;
    private String acceptedSubject;
    private @Nullable ParsedSchema schema;

    /** {@code refreshed}: whether an id that the snapshot lacks is certainly unknown. */
    PartCheck(
            Snapshot snapshot,
            String topic,
            SchemaRules.Part rule,
            boolean refreshed,
            WorkBudget budget) {
        this.snapshot = snapshot;
        this.topic = topic;
        this.rule = rule;
        this.refreshed = refreshed;
        this.budget = budget;
        this.acceptedSubject =
                rule.depth() == SchemaRules.Depth.NONE ? "" : topic + "-" + rule.name();
    }

    /**
     * Checks the next field of the current record.
     *
     * @return false if only a newer snapshot can decide
     */
    boolean check(RecordFields records) {
        int length = records.nextField();
        if (length == RecordFields.NULL || rule.depth() == SchemaRules.Depth.NONE) {
            return true;
        }
        int id = readId(records, length);
        try {
            if (id < 0) {
                throw invalid("it does not start with a zero byte and a schema id");
            }
            return rule.needsSchema()
                    ? checkWithSchema(id, payload(records))
                    : id == acceptedId || accept(id, acceptedSubject);
        } catch (RejectedException rejection) {
            boolean tooLarge = rejection.code() == ErrorCode.LIMIT_EXCEEDED;
            if (!tooLarge && rejection.code() != ErrorCode.INVALID_RECORD) {
                throw rejection;
            }
            throw new RejectedException(
                            ErrorCode.INVALID_RECORD,
                            "The "
                                    + rule.name()
                                    + " of record "
                                    + records.index()
                                    + " in the batch for topic '"
                                    + topic
                                    + (tooLarge ? "' is too large" : "' is invalid")
                                    + (id < 0 ? "" : " for schema " + id)
                                    + ": "
                                    + rejection.getMessage(),
                            true,
                            rejection.metadata())
                    .with(BatchViolation.RECORD_INDEXES, Integer.toString(records.index()));
        }
    }

    private static int readId(RecordFields records, int length) {
        if (length < WireFormat.HEADER_BYTES || records.readByte() != 0) {
            return WireFormat.NO_ID;
        }
        return records.readInt();
    }

    private ByteBuffer payload(RecordFields records) {
        // Nothing of the previous payload is still in use.
        budget.releaseTo(0);
        budget.allocate(records.restCopyBytes());
        return records.readRest();
    }

    private boolean checkWithSchema(int id, ByteBuffer payload) {
        if (id != acceptedId && snapshot.state().uses(id).findAny().isEmpty()) {
            return unknown("the registry has no such id");
        }
        ParsedSchema parsed =
                id == acceptedId ? requireNonNull(schema) : snapshot.parsed(id, budget);
        String subject =
                switch (rule.strategy()) {
                    case TOPIC -> acceptedSubject;
                    case RECORD -> parsed.recordName(payload, budget);
                    case TOPIC_RECORD -> topic + "-" + parsed.recordName(payload, budget);
                };
        if ((id != acceptedId || !subject.equals(acceptedSubject)) && !accept(id, subject)) {
            return false;
        }
        schema = parsed;
        if (rule.depth() == SchemaRules.Depth.PAYLOAD) {
            parsed.validate(payload, budget);
        }
        return true;
    }

    private boolean accept(int id, String subject) {
        if (snapshot.state().uses(id, subject).noneMatch(VersionRecord::isLive)) {
            return unknown("that id is not a version of subject '" + subject + "'");
        }
        acceptedId = id;
        acceptedSubject = subject;
        return true;
    }

    private boolean unknown(String problem) {
        if (refreshed) {
            throw invalid(problem);
        }
        return false;
    }

    private static RejectedException invalid(String problem) {
        return new RejectedException(ErrorCode.INVALID_RECORD, problem);
    }
}
