package io.kq.cli.produce;

import io.kq.client.ProducerRecord;
import io.kq.protocol.RejectedException;
import io.kq.serde.Serializer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes the JSON keys and values of another format's records. Null ones stay null. */
record EncodedLines(
        RecordFormat plain, Optional<Serializer<String>> keys, Optional<Serializer<String>> values)
        implements RecordFormat {

    @Override
    public boolean skips(byte[] line) {
        return plain.skips(line) || (values.isPresent() && RecordFormat.isBlank(line));
    }

    @Override
    public ProducerRecord parse(byte[] line) throws UnreadableLineException {
        ProducerRecord record = plain.parse(line);
        return RecordFormat.record(
                record.topic(),
                record.partition(),
                encode("key", keys, record.topic(), record.key()),
                encode("value", values, record.topic(), record.value()),
                record.headers(),
                record.timestampMillis());
    }

    private static byte @Nullable [] encode(
            String part,
            Optional<Serializer<String>> serializer,
            String topic,
            byte @Nullable [] json)
            throws UnreadableLineException {
        if (json == null || serializer.isEmpty()) {
            return json;
        }
        try {
            return serializer
                    .get()
                    .serialize(topic, RecordFormat.text("its " + part, json, 0, json.length));
        } catch (RejectedException mismatch) {
            throw new UnreadableLineException(
                    "its " + part + " does not match the schema: " + mismatch.getMessage());
        }
    }
}
