package io.kq.broker.console.filter;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import io.kq.broker.console.filter.Comparison.Operator;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;

/**
 * A test of one field of a record. JSON is read as a stream, so that a large record builds no tree.
 * An array matches if one of its elements does.
 */
public final class Condition {

    /** The part of the record in which a path starts. */
    enum Root {
        KEY,
        VALUE,
        HEADER
    }

    private final Root root;
    private final List<String> path;
    private final Comparison comparison;

    /** The path of a header is its name. A number in a path also selects an array's element. */
    Condition(Root root, List<String> path, Comparison comparison) {
        this.root = root;
        this.path = List.copyOf(path);
        this.comparison = comparison;
    }

    public boolean matches(RecordView shown) {
        RecordView record = comparison.time().isPresent() ? shown.withTimes() : shown;
        boolean found =
                switch (root) {
                    case KEY -> matches(record.key());
                    case VALUE -> matches(record.value());
                    case HEADER ->
                            record.anyHeader((name, value) ->
                                    name.equals(path.get(0))
                                            && (comparison.operator() == Operator.EXISTS
                                                    || matchesWhole(value)));
                };
        return found != comparison.isNegated();
    }

    private boolean matches(Optional<Content> content) {
        if (path.isEmpty()) {
            // A schema of a primitive type decodes to a JSON string, with its quotes.
            return matchesWhole(content)
                    || content.filter(it -> it.text().startsWith("\"") && matchesJson(it.text()))
                            .isPresent();
        }
        return content.isPresent() && matchesJson(content.get().text());
    }

    private boolean matchesWhole(Optional<Content> content) {
        return comparison.matches(content.map(it -> it.hex().isEmpty() ? it.text() : it.hex()));
    }

    private boolean matchesJson(String json) {
        try (JsonReader in = new JsonReader(new StringReader(json))) {
            in.setStrictness(Strictness.STRICT);
            return matchesNext(in, 0);
        } catch (IOException notJsonOrTooDeep) {
            return false;
        }
    }

    /**
     * Consumes the next value unless it matches. The reader's nesting limit bounds the recursion.
     */
    private boolean matchesNext(JsonReader in, int depth) throws IOException {
        boolean arrived = depth == path.size();
        return switch (in.peek()) {
            case BEGIN_ARRAY -> (arrived && isExistence()) || matchesArray(in, depth);
            case BEGIN_OBJECT -> (arrived && isExistence()) || matchesObject(in, depth);
            case STRING, NUMBER -> matchesScalar(Optional.of(in.nextString()), arrived);
            case BOOLEAN -> matchesScalar(Optional.of(Boolean.toString(in.nextBoolean())), arrived);
            case NULL -> {
                in.nextNull();
                yield matchesScalar(Optional.empty(), arrived);
            }
            case NAME, END_ARRAY, END_OBJECT, END_DOCUMENT -> false;
        };
    }

    private boolean isExistence() {
        return comparison.operator() == Operator.EXISTS;
    }

    private boolean matchesScalar(Optional<String> scalar, boolean arrived) {
        return arrived && comparison.matches(scalar);
    }

    private boolean matchesArray(JsonReader in, int depth) throws IOException {
        boolean indexed =
                depth < path.size() && path.get(depth).chars().allMatch(Character::isDigit);
        in.beginArray();
        for (int index = 0; in.hasNext(); index++) {
            if (indexed && !path.get(depth).equals(Integer.toString(index))) {
                in.skipValue();
            } else if (matchesNext(in, indexed ? depth + 1 : depth)) {
                return true;
            }
        }
        in.endArray();
        return false;
    }

    private boolean matchesObject(JsonReader in, int depth) throws IOException {
        in.beginObject();
        while (in.hasNext()) {
            String name = in.nextName();
            if (depth == path.size() || !name.equals(path.get(depth))) {
                in.skipValue();
            } else if (matchesNext(in, depth + 1)) {
                return true;
            }
        }
        in.endObject();
        return false;
    }
}
