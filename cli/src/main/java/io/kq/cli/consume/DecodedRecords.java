package io.kq.cli.consume;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.schema.WireFormat;
import io.kq.serde.Deserializer;
import io.kq.serde.Serdes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values to JSON before another writer prints them. What cannot be decoded is
 * printed as it is, with a warning, so that one bad record hides no others.
 */
final class DecodedRecords implements RecordWriter {

    private static final int WARNINGS_MAX = 10;
    private static final int UNKNOWN_IDS_MAX = 10_000;

    /** These are about one record or its schema. Any other error ends the command. */
    private static final Set<ErrorCode> OF_RECORD =
            Set.of(
                    ErrorCode.INVALID_RECORD,
                    ErrorCode.SCHEMA_NOT_FOUND,
                    ErrorCode.SUBJECT_NOT_FOUND,
                    ErrorCode.INVALID_SCHEMA);

    private final Session session;
    private final RecordWriter writer;
    private final boolean keys;
    private final boolean values;
    private final Deserializer<String> deserializer;
    private final Map<Integer, RejectedException> unknownIds = new HashMap<>();
    private long failures;

    DecodedRecords(Session session, RecordWriter writer, boolean keys, boolean values) {
        this.session = session;
        this.writer = writer;
        this.keys = keys;
        this.values = values;
        this.deserializer = Serdes.of(session.admin().schemas()).jsonDeserializer();
    }

    @Override
    public void begin(Terminal terminal) {
        writer.begin(terminal);
    }

    @Override
    public void setDeliveryCount(int count) {
        writer.setDeliveryCount(count);
    }

    @Override
    @SuppressWarnings(
            "NullAway") // the class file does not say that the record's arrays may be null
    public void write(Terminal terminal, ConsumerRecord record) {
        byte[] key = keys ? decode("key", record.key(), record) : null;
        byte[] value = values ? decode("value", record.value(), record) : null;
        writer.writeDecoded(
                terminal,
                new ConsumerRecord(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestampMillis(),
                        record.logAppendTime(),
                        key == null ? record.key() : key,
                        value == null ? record.value() : value,
                        record.headers()),
                key != null,
                value != null);
    }

    /** Null if there is nothing to decode, or it cannot be. */
    private byte @Nullable [] decode(String part, byte @Nullable [] bytes, ConsumerRecord record) {
        if (bytes == null) {
            return null;
        }
        int id = WireFormat.schemaId(bytes);
        RejectedException failure = unknownIds.get(id);
        if (failure == null) {
            try {
                return deserializer.deserialize(bytes).getBytes(UTF_8);
            } catch (RejectedException rejection) {
                if (!OF_RECORD.contains(rejection.code())) {
                    throw rejection;
                }
                failure = rejection;
            }
            if (failure.code() != ErrorCode.INVALID_RECORD && unknownIds.size() < UNKNOWN_IDS_MAX) {
                unknownIds.put(id, failure);
            }
        }
        if (++failures <= WARNINGS_MAX) {
            session.notice(
                    "WARNING: The "
                            + part
                            + " at "
                            + record.topic()
                            + "-"
                            + record.partition()
                            + " offset "
                            + record.offset()
                            + " is not decoded: "
                            + failure.getMessage());
        }
        return null;
    }

    @Override
    public void end(Terminal terminal) {
        writer.end(terminal);
        if (failures > WARNINGS_MAX) {
            session.notice("WARNING: " + failures + " keys or values were not decoded.");
        }
    }
}
