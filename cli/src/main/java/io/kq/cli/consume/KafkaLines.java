package io.kq.cli.consume;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.DidYouMean;
import io.kq.cli.shell.Dialect;
import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;
import io.kq.client.RecordHeader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The lines of Kafka's {@code DefaultMessageFormatter}: the value, and before it what {@code
 * print.*} asks for, in its order. Keys and values are written as the bytes they are, unless a
 * deserializer is named.
 */
final class KafkaLines implements RecordWriter {

    private static final Set<String> KNOWN =
            Set.of(
                    "print.timestamp",
                    "print.partition",
                    "print.offset",
                    "print.delivery",
                    "print.headers",
                    "print.key",
                    "print.value",
                    "key.separator",
                    "line.separator",
                    "headers.separator",
                    "null.literal",
                    "key.deserializer",
                    "value.deserializer",
                    "headers.deserializer");

    private final boolean timestamp;
    private final boolean partition;
    private final boolean offset;
    private final boolean delivery;
    private final boolean headers;
    private final boolean key;
    private final boolean value;
    private final byte[] separator;
    private final byte[] lineSeparator;
    private final byte[] headersSeparator;
    private final byte[] nullLiteral;
    private final UnaryOperator<byte[]> keyText;
    private final UnaryOperator<byte[]> valueText;
    private final UnaryOperator<byte[]> headerText;
    private final Optional<Consumer<String>> skipped;

    /** Whether something stands before the next field of the line that is being written. */
    private boolean continued;

    /** 0: not of a share group. */
    private int deliveryCount;

    /**
     * Of properties such as {@code print.key=true}, checked here.
     *
     * @param skipped is told of each record that a deserializer rejects; empty: that is an error
     */
    KafkaLines(
            Map<String, String> properties, Dialect dialect, Optional<Consumer<String>> skipped) {
        properties.keySet().forEach(KafkaLines::check);
        this.skipped = skipped;
        keyText = deserializer(properties, "key.deserializer", dialect);
        valueText = deserializer(properties, "value.deserializer", dialect);
        headerText = deserializer(properties, "headers.deserializer", dialect);
        timestamp = flag(properties, "print.timestamp", false);
        partition = flag(properties, "print.partition", false);
        offset = flag(properties, "print.offset", false);
        delivery = flag(properties, "print.delivery", false);
        headers = flag(properties, "print.headers", false);
        key = flag(properties, "print.key", false);
        value = flag(properties, "print.value", true);
        separator = bytes(properties, "key.separator", "\t");
        lineSeparator = bytes(properties, "line.separator", "\n");
        headersSeparator = bytes(properties, "headers.separator", ",");
        nullLiteral = bytes(properties, "null.literal", "null");
    }

    private static UnaryOperator<byte[]> deserializer(
            Map<String, String> properties, String name, Dialect dialect) {
        return KafkaDeserializer.named(name, properties.getOrDefault(name, ""), dialect);
    }

    /**
     * Whether Kafka's formatter obeys the property, so that ignoring it would change the output.
     */
    static boolean affectsOutput(String property) {
        return KNOWN.contains(property)
                || property.equals("print.epoch")
                || property.endsWith(".encoding");
    }

    private static void check(String property) {
        if (!KNOWN.contains(property)) {
            throw CommandFailure.usage("unknown property '" + property + "' of --property")
                    .didYouMean(DidYouMean.among(KNOWN, property));
        }
    }

    private static boolean flag(Map<String, String> properties, String name, boolean otherwise) {
        String text = properties.get(name);
        if (text == null) {
            return otherwise;
        }
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw CommandFailure.usage(name + ": '" + text + "' is not true or false");
        };
    }

    private static byte[] bytes(Map<String, String> properties, String name, String otherwise) {
        return properties.getOrDefault(name, otherwise).getBytes(UTF_8);
    }

    @Override
    public void setDeliveryCount(int count) {
        deliveryCount = count;
    }

    @Override
    public void write(Terminal terminal, ConsumerRecord record) {
        // Converted first, so that a record that fails leaves no partial line.
        byte[] keyBytes;
        byte[] valueBytes;
        List<byte[]> headerValues;
        try {
            keyBytes = text(keyText, key ? record.key() : null);
            valueBytes = text(valueText, value ? record.value() : null);
            headerValues =
                    headers
                            ? record.headers().stream()
                                    .map(one -> text(headerText, one.value()))
                                    .toList()
                            : List.of();
        } catch (IllegalArgumentException e) {
            rejected(record, e);
            return;
        }
        continued = false;
        if (timestamp) {
            field(terminal, timestamp(record));
        }
        if (partition) {
            field(terminal, ("Partition:" + record.partition()).getBytes(UTF_8));
        }
        if (offset) {
            field(terminal, ("Offset:" + record.offset()).getBytes(UTF_8));
        }
        if (delivery) {
            String count = deliveryCount > 0 ? Integer.toString(deliveryCount) : "NOT_PRESENT";
            field(terminal, ("Delivery:" + count).getBytes(UTF_8));
        }
        if (headers) {
            headers(terminal, record.headers(), headerValues);
        }
        if (key) {
            field(terminal, keyBytes);
        }
        if (value) {
            field(terminal, valueBytes);
        }
        terminal.write(lineSeparator);
    }

    private void rejected(ConsumerRecord record, IllegalArgumentException cause) {
        String problem =
                "Cannot deserialize "
                        + record.topic()
                        + "-"
                        + record.partition()
                        + " offset "
                        + record.offset()
                        + ": "
                        + cause.getMessage()
                        + ".";
        skipped.orElseThrow(() ->
                        CommandFailure.local("UNREADABLE_RECORD", problem, cause)
                                .next("add --skip-message-on-error to skip such records"))
                .accept(problem);
    }

    private static byte[] timestamp(ConsumerRecord record) {
        long millis = record.timestampMillis();
        if (millis < 0) {
            return "NO_TIMESTAMP".getBytes(UTF_8);
        }
        return ((record.logAppendTime() ? "LogAppendTime:" : "CreateTime:") + millis)
                .getBytes(UTF_8);
    }

    private void headers(Terminal terminal, List<RecordHeader> list, List<byte[]> values) {
        if (list.isEmpty()) {
            field(terminal, "NO_HEADERS".getBytes(UTF_8));
            return;
        }
        for (int i = 0; i < list.size(); i++) {
            byte[] name = (list.get(i).key() + ":").getBytes(UTF_8);
            if (i == 0) {
                field(terminal, name);
            } else {
                terminal.write(headersSeparator);
                terminal.write(name);
            }
            terminal.write(values.get(i));
        }
    }

    private void field(Terminal terminal, byte[] bytes) {
        if (continued) {
            terminal.write(separator);
        }
        terminal.write(bytes);
        continued = true;
    }

    private byte[] text(UnaryOperator<byte[]> deserializer, byte @Nullable [] bytes) {
        return bytes == null ? nullLiteral : deserializer.apply(bytes);
    }
}
