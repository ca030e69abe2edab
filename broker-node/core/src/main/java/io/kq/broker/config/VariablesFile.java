package io.kq.broker.config;

import io.kq.runtime.text.InputException;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Kafka container's variables: an env file, or the entries of Compose's {@code environment}. */
final class VariablesFile {

    private static final Pattern VARIABLE =
            Pattern.compile("(?s)(?:export\\h+|-\\h+)?([A-Z][A-Z0-9_-]*)\\h*[=:]\\h*(.*)");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1(\\h+#.*)?");
    private static final Pattern COMMENT = Pattern.compile("\\h#");

    private VariablesFile() {}

    /** Empty unless every line is a variable, and one is Kafka's. */
    static List<Property> parse(TextFile file) throws InputException {
        List<Property> variables = new ArrayList<>();
        for (TextFile.Line line : file.lines()) {
            String text = TextFile.trim(line.text());
            if (text.isEmpty() || text.startsWith("#") || text.equals("environment:")) {
                continue;
            }
            Matcher parts = VARIABLE.matcher(text);
            if (line.malformed() || !parts.matches()) {
                return List.of();
            }
            variables.add(
                    variable(
                            parts.group(1),
                            parts.group(2),
                            InputException.place(file.name(), line.number())));
        }
        return variables.stream().anyMatch(one -> one.key().startsWith("KAFKA_"))
                ? variables
                : List.of();
    }

    private static Property variable(String name, String written, String place) {
        Matcher quoted = QUOTED.matcher(written);
        if (quoted.matches()) {
            return new Property(name, quoted.group(2), place, Optional.empty(), quoted.group(2));
        }
        Optional<String> ambiguity =
                COMMENT.matcher(written).find()
                        ? Optional.of(
                                "docker run keeps the comment in the value, and Compose does not;"
                                        + " put it on a line of its own")
                        : Optional.empty();
        return new Property(name, written, place, ambiguity, written);
    }
}
