package io.kq.runtime;

import static java.util.stream.Collectors.joining;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A planted bug, or a part of one, as a change to the source of a production class.
 *
 * @param className the simple name of a top-level class
 * @param original must occur exactly once; white space is ignored
 */
public record SourceEdit(String className, String original, String replacement) {

    /** Returns the changed source. */
    public String applyTo(String source) {
        String pattern =
                original.replaceAll("\\s", "")
                        .chars()
                        .mapToObj(one -> Pattern.quote(Character.toString(one)))
                        .collect(joining("\\s*"));
        Matcher matcher = Pattern.compile(pattern).matcher(source);
        long count = matcher.results().count();
        if (count != 1) {
            throw new IllegalStateException(
                    "'" + original + "' occurs " + count + " times in " + className);
        }
        return matcher.replaceFirst(Matcher.quoteReplacement(replacement));
    }
}
