package io.kq.mirror.fetch;

import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordBytes;
import io.kq.protocol.record.RecordReader;
import io.kq.schema.WireFormat;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the schemas that a batch needs and this cluster lacks. Pure.
 *
 * @param known the ids that this cluster has
 * @param plainBytesMax a batch that is larger when decompressed is not read
 */
record SchemaIds(IntPredicate known, int plainBytesMax) {

    /** A batch cannot be read, or names its schema by a GUID. */
    static final int UNREADABLE = WireFormat.NO_ID;

    /** A record may name a schema in a format other than Confluent's. Real ids start at 1. */
    static final int POSSIBLE = 0;

    private static final String KEY_HEADER = "__key_schema_id";
    private static final String VALUE_HEADER = "__value_schema_id";

    /** A missing id or {@link #UNREADABLE}; otherwise {@link #POSSIBLE} or empty. */
    OptionalInt firstMissing(BatchBytes batch) {
        if (batch.header().isControl() || batch.header().recordCount() == 0) {
            return OptionalInt.empty();
        }
        try {
            boolean possible = false;
            RecordReader records = RecordReader.open(batch.toContiguous(), plainBytesMax);
            while (records.advance()) {
                OptionalInt missing = missing(records);
                if (missing.orElse(POSSIBLE) != POSSIBLE) {
                    return missing;
                }
                possible |= missing.isPresent();
            }
            return possible ? OptionalInt.of(POSSIBLE) : OptionalInt.empty();
        } catch (RejectedException unreadable) {
            return OptionalInt.of(UNREADABLE);
        }
    }

    private OptionalInt missing(RecordReader record) {
        RecordBytes bytes = record.bytes();
        OptionalInt key = inPrefix(bytes.key());
        OptionalInt value = inPrefix(bytes.value());
        OptionalInt other = OptionalInt.empty();
        if (record.headerCount() > 0) {
            for (BatchRecord.Header header : record.headers()) {
                switch (header.key()) {
                    case KEY_HEADER -> key = inHeader(header, key);
                    case VALUE_HEADER -> value = inHeader(header, value);
                    default -> other = OptionalInt.of(POSSIBLE);
                }
            }
        }
        return stronger(stronger(key, value), other);
    }

    private static OptionalInt stronger(OptionalInt first, OptionalInt second) {
        return second.isEmpty() || first.orElse(POSSIBLE) != POSSIBLE ? first : second;
    }

    private OptionalInt inPrefix(@Nullable ByteBuffer field) {
        if (field == null) {
            return OptionalInt.empty();
        }
        int id = WireFormat.schemaId(field, 0, field.limit());
        return id > 0 ? unlessKnown(id) : OptionalInt.of(POSSIBLE);
    }

    /** Confluent's header tells the format of its field, but does not excuse a missing id. */
    private OptionalInt inHeader(BatchRecord.Header header, OptionalInt inField) {
        byte[] value = header.value();
        if (value == null || inField.orElse(POSSIBLE) != POSSIBLE) {
            return inField;
        }
        int id = WireFormat.schemaId(value);
        return id > 0 ? unlessKnown(id) : OptionalInt.of(UNREADABLE);
    }

    private OptionalInt unlessKnown(int id) {
        return known.test(id) ? OptionalInt.empty() : OptionalInt.of(id);
    }
}
