package io.kq.broker.console.rpc;

import com.google.protobuf.ByteString;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import io.kq.v1.Record;
import io.kq.v1.RegisteredSchema;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the JSON text of a key or value with a subject's schema. The parameters {@code
 * valueSubject}, {@code valueVersion} and {@code valueMessage} select it, and likewise for keys.
 *
 * @param part "key" or "value"
 */
record RecordEncoder(String part, int id, ParsedSchema schema, String message, OwnNode node) {

    /** Each record may cost a payload's minimum of steps, however short it is. */
    private static final int RECORDS_MAX = 100;

    /**
     * The records as they are to be stored. A null key or value stays null.
     *
     * @throws RejectedException if a schema cannot be read, or a record does not match it
     */
    static List<Record> encode(List<Record> records, ApiCall call, OwnNode node) {
        Optional<RecordEncoder> keys = of("key", call, node);
        Optional<RecordEncoder> values = of("value", call, node);
        if (keys.isEmpty() && values.isEmpty()) {
            return records;
        }
        if (records.size() > RECORDS_MAX) {
            throw ApiCall.invalid(
                    "The request has "
                            + records.size()
                            + " records, but the limit with a schema is "
                            + RECORDS_MAX
                            + ".");
        }
        return records.stream()
                .map(record -> {
                    Record.Builder encoded = record.toBuilder();
                    keys.filter(any -> record.hasKey())
                            .ifPresent(key -> encoded.setKey(key.encode(record.getKey())));
                    values.filter(any -> record.hasValue())
                            .ifPresent(value -> encoded.setValue(value.encode(record.getValue())));
                    return encoded.build();
                })
                .toList();
    }

    private static Optional<RecordEncoder> of(String part, ApiCall call, OwnNode node) {
        String subject = call.parameter(part + "Subject", "");
        if (subject.isEmpty()) {
            return Optional.empty();
        }
        long wanted = call.number(part + "Version").orElse(SubjectVersion.LATEST);
        RegisteredSchemas schemas = new RegisteredSchemas(node);
        RegisteredSchema version =
                schemas.version(subject, (int) Math.min(Integer.MAX_VALUE, wanted), false);
        return Optional.of(
                new RecordEncoder(
                        part,
                        version.getId(),
                        schemas.parse(version.getDefinition()),
                        call.parameter(part + "Message", ""),
                        node));
    }

    private ByteString encode(ByteString text) {
        if (!text.isValidUtf8()) {
            throw ApiCall.invalid("The " + part + " must be JSON in UTF-8 to be encoded.");
        }
        String json = text.toStringUtf8();
        long keptBytes = node.memory().bytes();
        node.memory().add(BodyAdmission.heapBytesToParse(json));
        byte[] payload;
        try {
            payload = schema.encode(json, message);
        } catch (RejectedException mismatch) {
            throw new RejectedException(
                    mismatch.code(),
                    "The " + part + " cannot be encoded: " + mismatch.getMessage());
        } finally {
            node.memory().shrinkTo(keptBytes);
        }
        // Default values can make it much longer than its text. The batch is another copy.
        node.memory().add(2L * payload.length);
        return ByteString.copyFrom(WireFormat.frame(id, payload));
    }
}
