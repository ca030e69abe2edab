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

/** Reads the {@code user_NAME="PASSWORD"} options of a JAAS entry for SASL/PLAIN. */
final class PlainUsers {

    private static final String PREFIX = "user_";

    /** A comment, a string or an option. Strings match whole, so none is taken for a name. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    String.format(
                            Locale.ROOT,
                            "/\\*.*?\\*/|//.*|%1$s|([^\\s=;\"']++)(?:\\s*+=\\s*+(%1$s|[^\\s;]++))?",
                            "\"(?:[^\"\\\\]|\\\\.)*+\"?|'(?:[^'\\\\]|\\\\.)*+'?"));

    private PlainUsers() {}

    /** The passwords as they are written, by user. */
    static SortedMap<String, String> of(String jaas) {
        SortedMap<String, String> users = new TreeMap<>();
        for (Matcher token = TOKEN.matcher(jaas); token.find(); ) {
            if (token.group(2) != null && token.group(1).startsWith(PREFIX)) {
                users.put(token.group(1).substring(PREFIX.length()), token.group(2));
            }
        }
        return users;
    }

    /** The same without their quotes and escapes, as Kafka's parser reads them. */
    static SortedMap<String, String> passwords(String jaas) {
        SortedMap<String, String> users = of(jaas);
        users.replaceAll(
                (user, written) -> written.matches("(?s)[\"'].*") ? unquote(written) : written);
        return users;
    }

    private static String unquote(String quoted) {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(quoted));
        try {
            tokens.nextToken();
            return tokens.sval;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
