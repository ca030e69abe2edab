package io.kq.cli.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordHeader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A line is a JSON object as {@code kq consume -o jsonl} prints it: {@code key}, {@code value},
 * {@code headers}, {@code timestamp} or {@code timestampMs} are taken, bytes that are no text from
 * {@code keyBase64} and {@code valueBase64}; where the record came from is skipped. A value that is
 * no string stands for its JSON text.
 */
final class JsonLines implements RecordFormat {

    private static final int NESTING_MAX = 100;
    private static final Pattern COLUMN = Pattern.compile("at line \\d+ (column \\d+)");

    private final Destination destination;
    private final Consumer<String> warnings;
    private boolean unitReported;

    JsonLines(Destination destination, Consumer<String> warnings) {
        this.destination = destination;
        this.warnings = warnings;
    }

    /** What was read so far. */
    private static final class Fields {
        private final Set<String> names = new HashSet<>();
        private final LineTimestamp timestamp = new LineTimestamp();
        private byte @Nullable [] key;
        private byte @Nullable [] value;
        private List<RecordHeader> headers = List.of();
        private int partition = -1;
    }

    @Override
    public boolean skips(byte[] line) {
        return RecordFormat.isBlank(line);
    }

    @Override
    public ProducerRecord parse(byte[] line) throws UnreadableLineException {
        Fields fields = read(RecordFormat.text("it", line, 0, line.length));
        if (!fields.names.contains("value")) {
            throw new UnreadableLineException("the JSON object has no \"value\"");
        }
        if (destination.keepPartitions() && fields.partition < 0) {
            throw new UnreadableLineException(
                    "--keep-partitions requires a \"partition\" of at least 0");
        }
        Optional<String> doubt = unitReported ? Optional.empty() : fields.timestamp.doubt();
        if (doubt.isPresent()) {
            unitReported = true;
            warnings.accept(doubt.get() + ".");
        }
        return RecordFormat.record(
                destination.topic(),
                destination.keepPartitions() ? fields.partition : destination.partition(),
                fields.names.contains("key") ? fields.key : destination.key(),
                fields.value,
                fields.headers,
                fields.timestamp.resolve());
    }

    private Fields read(String line) throws UnreadableLineException {
        Fields fields = new Fields();
        try (JsonReader json = new JsonReader(new StringReader(line))) {
            json.setStrictness(Strictness.STRICT);
            json.beginObject();
            while (json.hasNext()) {
                read(json, fields);
            }
            json.endObject();
            if (json.peek() != JsonToken.END_DOCUMENT) {
                throw new UnreadableLineException("unexpected content after the JSON object");
            }
        } catch (IOException | IllegalStateException | IllegalArgumentException e) {
            throw new UnreadableLineException("not a valid JSON record: " + reason(line, e));
        }
        return fields;
    }

    private static String reason(String line, Exception e) {
        if (line.strip().startsWith("[") || line.strip().equals("{")) {
            return "each line must be one whole object, as jq -c writes them";
        }
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        Matcher column = COLUMN.matcher(message);
        return column.replaceFirst("at $1").replaceFirst("Use JsonReader\\S* to accept ", "");
    }

    private void read(JsonReader json, Fields fields) throws IOException, UnreadableLineException {
        String name = json.nextName();
        switch (nameOnce(name, fields.names)) {
            case "key" -> fields.key = bytes(json);
            case "keybase64" -> fields.key = Base64.getDecoder().decode(json.nextString());
            case "value" -> fields.value = bytes(json);
            case "valuebase64" -> fields.value = Base64.getDecoder().decode(json.nextString());
            case "headers" -> fields.headers = headers(json);
            case "timestamp" -> fields.timestamp.readText(json);
            case "timestampms" -> fields.timestamp.readMillis(json);
            case "partition" -> {
                if (destination.keepPartitions()) {
                    fields.partition = json.nextInt();
                } else {
                    json.skipValue();
                }
            }
            case "kind", "topic", "offset", "timestamptype", "deliverycount" -> json.skipValue();
            default -> throw new UnreadableLineException("unknown record field \"" + name + "\"");
        }
    }

    /** The name in lower case. A field and its Base64 form count as one. */
    private static String nameOnce(String name, Set<String> seen) throws UnreadableLineException {
        String lower = name.toLowerCase(Locale.ROOT);
        String field = lower.replace("base64", "");
        if (!seen.add(field)) {
            throw new UnreadableLineException("\"" + field + "\" is given twice");
        }
        return lower;
    }

    /** An array of {@code key} and {@code value} objects, or one object of names and values. */
    private static List<RecordHeader> headers(JsonReader json)
            throws IOException, UnreadableLineException {
        List<RecordHeader> headers = new ArrayList<>();
        if (json.peek() == JsonToken.NULL) {
            json.nextNull();
        } else if (json.peek() == JsonToken.BEGIN_OBJECT) {
            json.beginObject();
            while (json.hasNext()) {
                headers.add(new RecordHeader(json.nextName(), bytes(json)));
            }
            json.endObject();
        } else {
            json.beginArray();
            while (json.hasNext()) {
                headers.add(header(json));
            }
            json.endArray();
        }
        return headers;
    }

    private static RecordHeader header(JsonReader json)
            throws IOException, UnreadableLineException {
        Set<String> seen = new HashSet<>();
        String name = null;
        byte[] value = null;
        json.beginObject();
        while (json.hasNext()) {
            String field = json.nextName();
            switch (nameOnce(field, seen)) {
                case "key" -> name = json.nextString();
                case "value" -> value = bytes(json);
                case "valuebase64" -> value = Base64.getDecoder().decode(json.nextString());
                default ->
                        throw new UnreadableLineException("unknown header field \"" + field + "\"");
            }
        }
        json.endObject();
        if (name == null) {
            throw new UnreadableLineException("a header has no \"key\"");
        }
        return new RecordHeader(name, value);
    }

    private static byte @Nullable [] bytes(JsonReader json) throws IOException {
        if (json.peek() == JsonToken.NULL) {
            json.nextNull();
            return null;
        }
        if (json.peek() == JsonToken.STRING) {
            return json.nextString().getBytes(UTF_8);
        }
        StringWriter text = new StringWriter();
        copy(json, new JsonWriter(text), 0);
        return text.toString().getBytes(UTF_8);
    }

    private static void copy(JsonReader json, JsonWriter out, int depth) throws IOException {
        if (depth > NESTING_MAX) {
            throw new IOException("nested more than " + NESTING_MAX + " deep");
        }
        switch (json.peek()) {
            case BEGIN_OBJECT -> {
                json.beginObject();
                out.beginObject();
                while (json.hasNext()) {
                    out.name(json.nextName());
                    copy(json, out, depth + 1);
                }
                json.endObject();
                out.endObject();
            }
            case BEGIN_ARRAY -> {
                json.beginArray();
                out.beginArray();
                while (json.hasNext()) {
                    copy(json, out, depth + 1);
                }
                json.endArray();
                out.endArray();
            }
            case STRING -> out.value(json.nextString());
            case NUMBER -> out.jsonValue(json.nextString());
            case BOOLEAN -> out.value(json.nextBoolean());
            case NULL -> {
                json.nextNull();
                out.nullValue();
            }
            case END_ARRAY, END_OBJECT, END_DOCUMENT, NAME ->
                    throw new IOException("a value is missing");
        }
    }
}
