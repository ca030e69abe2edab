package io.kq.broker.config;

import io.kq.broker.config.translation.ImageVariables;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Kafka container's variables: an env file, or the entries of Compose's {@code environment}. */
public final class VariablesFile {

    private static final Pattern VARIABLE =
            Pattern.compile(
                    "(?s)(?:export\\h+|-\\h+)?([A-Z][A-Z0-9_-]*|\\w+(?==))\\h*[=:]\\h*(.*)");
    private static final Pattern NAME_ONLY = Pattern.compile("(?:-\\h+)?([A-Za-z_]\\w*)");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1(\\h+#.*)?");
    private static final Pattern COMMENT = Pattern.compile("\\h#");

    private VariablesFile() {}

    /**
     * Empty unless every line is a variable, and one configures a container.
     *
     * @param shell gives a name without a value its value; otherwise Docker leaves it out
     */
    public static List<Property> parse(TextFile file, Map<String, String> shell)
            throws InputException {
        List<Property> variables = new ArrayList<>();
        for (TextFile.Line line : file.lines()) {
            String text = TextFile.trim(line.text());
            if (text.isEmpty() || text.startsWith("#") || text.equals("environment:")) {
                continue;
            }
            Matcher nameOnly = NAME_ONLY.matcher(text);
            if (nameOnly.matches()) {
                String name = nameOnly.group(1);
                String value = shell.get(name);
                if (value != null) {
                    variables.add(new Property(name, value, name, Optional.empty(), value));
                }
                continue;
            }
            Matcher parts = VARIABLE.matcher(text);
            if (line.malformed() || !parts.matches()) {
                return List.of();
            }
            variables.add(variable(parts.group(1), parts.group(2)));
        }
        return variables.stream()
                        .anyMatch(one ->
                                one.key().matches("(KAFKA|KQ)_.*")
                                        || ImageVariables.configuresBroker(one.key(), one.value()))
                ? variables
                : List.of();
    }

    private static Property variable(String name, String written) {
        Matcher quoted = QUOTED.matcher(written);
        if (quoted.matches()) {
            return new Property(name, quoted.group(2), name, Optional.empty(), quoted.group(2));
        }
        Optional<String> ambiguity =
                COMMENT.matcher(written).find()
                        ? Optional.of(
                                "docker run keeps the comment in the value, and Compose does not;"
                                        + " put it on a line of its own")
                        : Optional.empty();
        return new Property(name, written, name, ambiguity, written);
    }
}
