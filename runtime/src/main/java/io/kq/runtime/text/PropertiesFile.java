package io.kq.runtime.text;

import io.kq.runtime.text.TextFile.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A settings file in the syntax of {@link java.util.Properties}. Unlike that class it keeps line
 * numbers, and reports what that class reads differently from how it looks: a comment after a
 * value, quotes, a Windows path, a repeated key.
 *
 * @param properties in the file's order, with keys in lower case; the last of a repeated key
 * @param warnings one for each value that a later line overrides with another
 */
public record PropertiesFile(List<Property> properties, List<String> warnings) {

    private static final Pattern TRAILING_COMMENT = Pattern.compile("(^|\\h)(#|//\\h)");
    private static final Pattern DRIVE_PATH = Pattern.compile("(^|[,=\\h])[A-Za-z]:\\\\(?!\\\\)");
    private static final String QUOTES = "\"'`\u201c\u201d\u201e\u2018\u2019";

    public PropertiesFile {
        properties = List.copyOf(properties);
        warnings = List.copyOf(warnings);
    }

    /**
     * Reads a file.
     *
     * @throws IOException it is unreadable; an {@link InputException} if a line is
     */
    public static PropertiesFile read(Path file) throws IOException {
        return parse(TextFile.read(file));
    }

    /** Parses a file that has been read. */
    public static PropertiesFile parse(TextFile file) throws InputException {
        Map<String, Property> byKey = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        List<Line> lines = file.lines();
        for (int i = 0; i < lines.size(); i++) {
            if (isSkipped(lines.get(i))) {
                continue;
            }
            int number = lines.get(i).number();
            StringBuilder joined = new StringBuilder(withoutIndent(file.textOf(lines.get(i))));
            while (takeContinuation(joined, lines, i) && i + 1 < lines.size()) {
                joined.append(withoutIndent(file.textOf(lines.get(++i))));
            }
            if (joined.isEmpty()) {
                continue;
            }
            Property property = property(file, number, joined.toString());
            Property earlier = byKey.remove(property.key());
            if (earlier != null && !earlier.value().equals(property.value())) {
                warnings.add(
                        property.at("'" + property.key() + "' overrides " + earlier.place() + "."));
            }
            byKey.put(property.key(), property);
        }
        return new PropertiesFile(List.copyOf(byKey.values()), warnings);
    }

    /** Writes a value so that it is read back as it is, and is not ambiguous. */
    public static String escape(String value) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean atEdge = i == 0 || i == value.length() - 1;
            if (c < ' ' || (atEdge && TextFile.isBlank(c))) {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
                continue;
            }
            boolean startsWord = i == 0 || TextFile.isBlank(value.charAt(i - 1));
            boolean marker = c == '#' || value.startsWith("//", i) || QUOTES.indexOf(c) >= 0;
            text.append(c == '\\' || (startsWord && marker) ? "\\" : "").append(c);
        }
        return text.toString();
    }

    /** No key starts with the comment markers of INI files or Java either. */
    private static boolean isSkipped(Line line) {
        String text = withoutIndent(line.text());
        boolean comment =
                text.startsWith("#")
                        || text.startsWith("!")
                        || text.startsWith(";")
                        || text.startsWith("//");
        // Text that was appended in another encoding can look like the rest of a comment.
        return text.isEmpty() || (comment && text.indexOf(0) < 0);
    }

    private static String withoutIndent(String text) {
        int start = 0;
        while (start < text.length() && TextFile.isBlank(text.charAt(start))) {
            start++;
        }
        return text.substring(start);
    }

    /** Removes the backslash that continues line {@code index}, if it ends with one. */
    private static boolean takeContinuation(StringBuilder joined, List<Line> lines, int index) {
        int end = joined.length();
        while (end > 0 && TextFile.isBlank(joined.charAt(end - 1))) {
            end--;
        }
        if (!endsWithinEscape(joined, end)) {
            return false;
        }
        if (end < joined.length()) {
            // To Java this is an escaped space. Only a next line with more indentation shows that
            // a continuation was meant.
            String next = index + 1 < lines.size() ? lines.get(index + 1).text() : "";
            int indent = indent(lines.get(index).text());
            boolean continuing = index > 0 && lines.get(index - 1).text().strip().endsWith("\\");
            if (indent(next) <= (continuing ? 0 : indent)) {
                return false;
            }
        }
        joined.setLength(end - 1);
        return true;
    }

    private static int indent(String text) {
        return text.length() - withoutIndent(text).length();
    }

    /** Whether an odd number of backslashes comes before {@code end}. */
    private static boolean endsWithinEscape(CharSequence text, int end) {
        int backslashes = 0;
        while (backslashes < end && text.charAt(end - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static Property property(TextFile file, int line, String text) throws InputException {
        int keyEnd = 0;
        while (keyEnd < text.length() && !endsKey(text.charAt(keyEnd))) {
            keyEnd += text.charAt(keyEnd) == '\\' ? 2 : 1;
        }
        keyEnd = Math.min(keyEnd, text.length());
        String rest = withoutIndent(text.substring(keyEnd));
        boolean separated = rest.startsWith("=") || rest.startsWith(":");
        String untrimmed = separated ? rest.substring(1) : rest;
        String raw = TextFile.trim(untrimmed);
        if (endsWithinEscape(raw, raw.length())) {
            raw += " ";
        }
        String key = unescape(file, line, text.substring(0, keyEnd)).toLowerCase(Locale.ROOT);
        if (key.isEmpty()) {
            throw file.problem(line, "it has no key; write KEY=VALUE");
        }
        return new Property(
                key,
                unescape(file, line, raw),
                InputException.place(file.name(), line),
                ambiguity(raw),
                unescape(file, line, untrimmed));
    }

    private static boolean endsKey(char c) {
        return c == '=' || c == ':' || TextFile.isBlank(c);
    }

    private static String unescape(TextFile file, int line, String raw) throws InputException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c != '\\' || i + 1 == raw.length()) {
                text.append(c);
            } else if (raw.charAt(++i) != 'u') {
                int control = "tnrf".indexOf(raw.charAt(i));
                text.append(control < 0 ? raw.charAt(i) : "\t\n\r\f".charAt(control));
            } else if (i + 4 < raw.length()
                    && raw.substring(i + 1, i + 5).chars().allMatch(HexFormat::isHexDigit)) {
                text.append((char) HexFormat.fromHexDigits(raw, i + 1, i + 5));
                i += 4;
            } else {
                throw file.problem(
                        line,
                        "\\u must be followed by four hexadecimal digits; in a path, write / or"
                                + " \\\\ for \\");
            }
        }
        return text.toString();
    }

    private static Optional<String> ambiguity(String raw) {
        if (TRAILING_COMMENT.matcher(raw).find()) {
            return Optional.of(
                    "the comment is part of the value; put it on a line of its own, or write"
                            + " \\# to keep a # in the value");
        }
        if (!raw.isEmpty() && QUOTES.indexOf(raw.charAt(0)) >= 0) {
            return Optional.of(
                    "the quotes are part of the value; remove them, or put \\ before the first to"
                            + " keep them");
        }
        if (raw.endsWith(" ")) {
            return Optional.of(
                    "spaces follow the backslash at its end, so the line is not continued; remove"
                            + " them, or write \\u0020 for a space");
        }
        if (DRIVE_PATH.matcher(raw).find() || dropsBackslash(raw)) {
            return Optional.of("a single backslash starts an escape and is lost; write / or \\\\");
        }
        return Optional.empty();
    }

    private static boolean dropsBackslash(String raw) {
        for (int i = raw.indexOf('\\'); i >= 0 && i + 1 < raw.length(); ) {
            char next = raw.charAt(i + 1);
            if (Character.isLetterOrDigit(next) && "tnrfu".indexOf(next) < 0) {
                return true;
            }
            i = raw.indexOf('\\', i + 2);
        }
        return false;
    }
}
