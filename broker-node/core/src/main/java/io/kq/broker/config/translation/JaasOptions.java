package io.kq.broker.config.translation;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@code NAME="VALUE"} options in a value of {@code sasl.jaas.config}. */
final class JaasOptions {

    /** A comment, a string or an option. Strings match whole, so none is taken for a name. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    String.format(
                            Locale.ROOT,
                            "/\\*.*?\\*/|//.*|%1$s|([^\\s=;\"']++)(?:\\s*+=\\s*+(%1$s|[^\\s;]++))?",
                            "\"(?:[^\"\\\\]|\\\\.)*+\"?|'(?:[^'\\\\]|\\\\.)*+'?"));

    private JaasOptions() {}

    /** The values as they are written, by name. */
    static SortedMap<String, String> written(String jaas) {
        SortedMap<String, String> options = new TreeMap<>();
        for (Matcher token = TOKEN.matcher(jaas); token.find(); ) {
            if (token.group(2) != null) {
                options.put(token.group(1), token.group(2));
            }
        }
        return options;
    }

    /** A value without its quotes and escapes, as Kafka's parser reads it. */
    static String unquote(String written) {
        if (!written.matches("(?s)[\"'].*")) {
            return written;
        }
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(written));
        try {
            tokens.nextToken();
            return tokens.sval;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
