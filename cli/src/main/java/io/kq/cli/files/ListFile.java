package io.kq.cli.files;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.UserFiles;
import io.kq.runtime.text.TextFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file of one of Kafka's tools: a JSON object with {@code version} 1 and one list of objects.
 * Everything in it is understood or the file is refused, naming the line: a misspelt field must not
 * do more than was meant. Used once, by one thread.
 */
final class ListFile {

    /** gson's reader tells the line it is at in no other way than as text. */
    private static final Pattern LINE = Pattern.compile(" at line (\\d+) column");

    private static final int BYTES_MAX = 64 << 20;

    private final Path file;
    private final JsonReader json;
    private final Form form;

    /** The fields of the item that is being read. */
    private final Set<String> itemFields = new HashSet<>();

    /**
     * What such a file looks like.
     *
     * @param list name of its list
     * @param item what an item of the list is called
     * @param example for whoever has to write one
     */
    record Form(String list, String item, String example) {}

    /** Reads one item of the list, from its first field on. */
    interface ItemReader {
        void read(ListFile file, JsonReader json) throws IOException;
    }

    private ListFile(Path file, JsonReader json, Form form) {
        this.file = file;
        this.json = json;
        this.form = form;
    }

    /**
     * Reads the file, handing each item to {@code items}.
     *
     * @throws CommandFailure it cannot be read, or is not such a file, or its list is empty
     */
    static void read(Path file, Form form, ItemReader items) {
        try (JsonReader json = new JsonReader(new StringReader(text(file)))) {
            json.setStrictness(Strictness.STRICT);
            new ListFile(file, json, form).readAll(items);
        } catch (IOException e) {
            throw UserFiles.unreadable(file, e);
        }
    }

    /** With LF, by which gson counts lines. */
    private static String text(Path file) throws IOException {
        TextFile content = TextFile.read(file, BYTES_MAX);
        StringJoiner text = new StringJoiner("\n");
        for (TextFile.Line line : content.lines()) {
            text.add(content.textOf(line));
        }
        return text.toString();
    }

    private void readAll(ItemReader items) throws IOException {
        int count;
        try {
            count = readDocument(items);
        } catch (MalformedJsonException
                | EOFException
                | IllegalStateException
                | NumberFormatException e) {
            throw refused("it is not JSON in the expected format: " + cause(e));
        }
        if (count == 0) {
            throw refused("it lists no " + form.item());
        }
    }

    private String cause(Exception e) {
        if (e instanceof EOFException) {
            return "it ends too early";
        } else if (e instanceof MalformedJsonException) {
            return "look for a comment, a missing or extra comma, or quotes other than \"";
        }
        return "the value of " + json.getPath() + " has the wrong type or is out of range";
    }

    /** The name of the item's next field, in lower case. */
    String nextField() throws IOException {
        return nextField(itemFields);
    }

    private String nextField(Set<String> seen) throws IOException {
        String name = json.nextName().toLowerCase(Locale.ROOT);
        if (!seen.add(name)) {
            throw refused("\"" + name + "\" is given twice");
        }
        return name;
    }

    private int readDocument(ItemReader items) throws IOException {
        Set<String> fields = new HashSet<>();
        int count = 0;
        json.beginObject();
        while (json.hasNext()) {
            String field = nextField(fields);
            if (field.equals("version")) {
                if (json.nextLong() != 1) {
                    throw refused("its version is not 1");
                }
            } else if (field.equals(form.list())) {

                json.beginArray();
                while (json.hasNext()) {
                    json.beginObject();
                    itemFields.clear();
                    items.read(this, json);
                    json.endObject();
                    count++;
                }
                json.endArray();
            } else {
                throw refused("unknown field \"" + field + "\"");
            }
        }
        json.endObject();
        if (!fields.contains(form.list())) {
            throw refused("\"" + form.list() + "\" is missing");
        }
        if (json.peek() != JsonToken.END_DOCUMENT) {
            throw refused("unexpected content after the JSON object");
        }
        return count;
    }

    /** An array of numbers. */
    static List<Integer> numbers(JsonReader json) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        json.beginArray();
        while (json.hasNext()) {
            numbers.add(json.nextInt());
        }
        json.endArray();
        return numbers;
    }

    /** The value of a field that each item must have. */
    <T> T require(@Nullable T value, String field) {
        if (value == null) {
            throw refused("a " + form.item() + " without \"" + field + "\"");
        }
        return value;
    }

    /** The number of a partition. */
    int partition(@Nullable Integer value) {
        int partition = require(value, "partition");
        if (partition < 0) {
            throw refused("partition " + partition + " is negative");
        }
        return partition;
    }

    /** What an item has is not known. */
    CommandFailure unknown(String field) {
        return refused("unknown field \"" + field + "\" in a " + form.item());
    }

    /** The file is not as it should be, at the line where the reader is. */
    CommandFailure refused(String problem) {
        Matcher line = LINE.matcher(json.toString());
        String place = line.find() ? " line " + line.group(1) : "";
        return CommandFailure.local("UNREADABLE_FILE", file + place + ": " + problem, null)
                .withExitCode(ExitCode.USAGE)
                .next("expected format: " + form.example());
    }
}
