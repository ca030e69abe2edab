package io.kq.cli.consume;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object for each record, one a line, or all of them in one array. {@code kq produce
 * --input-format jsonl} reads the lines back; {@code schema/record.json} says what is in them.
 */
final class JsonRecords implements RecordWriter {

    private final boolean array;
    private boolean first = true;

    /** 0: not of a share group. */
    private int deliveryCount;

    JsonRecords(boolean array) {
        this.array = array;
    }

    @Override
    public void begin(Terminal terminal) {
        if (array) {
            terminal.print("[");
        }
    }

    @Override
    public void setDeliveryCount(int count) {
        deliveryCount = count;
    }

    @Override
    public void write(Terminal terminal, ConsumerRecord record) {
        writeDecoded(terminal, record, false, false);
    }

    @Override
    public void writeDecoded(
            Terminal terminal, ConsumerRecord record, boolean keyIsJson, boolean valueIsJson) {
        if (array) {
            terminal.print(first ? "\n" : ",\n");
            first = false;
        }
        terminal.print(json(record, keyIsJson, valueIsJson));
        if (!array) {
            terminal.print("\n");
        }
    }

    @Override
    public void end(Terminal terminal) {
        if (array) {
            terminal.print(first ? "]\n" : "\n]\n");
        }
    }

    /** A decoded scalar stays text, since {@code kq produce} reads a string as raw bytes. */
    private static void field(JsonText json, String name, byte @Nullable [] bytes, boolean isJson) {
        if (isJson && bytes != null && (bytes[0] == '{' || bytes[0] == '[')) {
            json.name(name).raw(new String(bytes, UTF_8));
        } else {
            json.bytes(name, bytes);
        }
    }

    private String json(ConsumerRecord record, boolean keyIsJson, boolean valueIsJson) {
        JsonText json = new JsonText();
        json.beginObject();
        json.name("topic").value(record.topic());
        json.name("partition").value(record.partition());
        json.name("offset").value(record.offset());
        if (deliveryCount > 0) {
            json.name("deliveryCount").value(deliveryCount);
        }
        json.time("timestamp", record.timestampMillis());
        json.name("timestampType").value(record.logAppendTime() ? "LogAppendTime" : "CreateTime");
        field(json, "key", record.key(), keyIsJson);
        field(json, "value", record.value(), valueIsJson);
        json.name("headers").beginArray();
        record.headers()
                .forEach(header -> {
                    json.beginObject().name("key").value(header.key());
                    json.bytes("value", header.value()).endObject();
                });
        return json.endArray().endObject().toString();
    }
}
