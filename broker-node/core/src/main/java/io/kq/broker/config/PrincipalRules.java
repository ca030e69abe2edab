package io.kq.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * {@code ssl.principal.mapping.rules} (KIP-371): turns a certificate's subject into a user name.
 * The first rule whose pattern matches the whole subject applies. Immutable.
 */
public final class PrincipalRules {

    /** A pattern or a replacement: it ends at the first slash that is not escaped. */
    private static final String FIELD = "((?:[^/\\\\]++|\\\\.)*+)";

    private static final Pattern NEXT =
            Pattern.compile(
                    "\\G\\s*+(?:(DEFAULT)|RULE:" + FIELD + "/" + FIELD + "/([LU]?))?\\s*+(,|\\z)");

    private static final Rule WHOLE_SUBJECT = new Rule(Pattern.compile("(?s)^.*"), "$0", "");

    private final List<Rule> rules;

    private record Rule(Pattern pattern, String replacement, String letterCase) {

        Optional<String> apply(String subject) {
            Matcher matcher = pattern.matcher(subject);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            // Every match is replaced, not only the whole one: ACLs were written for Kafka's names.
            String name = matcher.replaceAll(replacement);
            return Optional.of(
                    switch (letterCase) {
                        case "L" -> name.toLowerCase(Locale.ROOT);
                        case "U" -> name.toUpperCase(Locale.ROOT);
                        default -> name;
                    });
        }
    }

    private PrincipalRules(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Parses the setting. Kafka skips text that is not a rule; a later, wider rule would then apply
     * in its place, so it is rejected here.
     *
     * @throws IllegalArgumentException with the end of a sentence about the value
     */
    public static PrincipalRules parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher next = NEXT.matcher(text);
        for (int end = 0; end < text.length(); end = next.end()) {
            if (!next.find()) {
                throw new IllegalArgumentException(
                        "has '"
                                + text.substring(end).strip()
                                + "' where DEFAULT or RULE:pattern/replacement/[L|U] is expected");
            }
            if (next.group(1) != null) {
                rules.add(WHOLE_SUBJECT);
            } else if (next.group(2) != null) {
                rules.add(rule(next.group(2), next.group(3), next.group(4)));
            }
        }
        if (rules.isEmpty()) {
            throw new IllegalArgumentException("has no rule");
        }
        return new PrincipalRules(rules);
    }

    private static Rule rule(String regex, String replacement, String letterCase) {
        Pattern pattern;
        try {
            pattern = Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "has the invalid pattern '" + regex + "': " + e.getDescription(), e);
        }
        String usable = quoteMissingGroups(replacement, pattern.matcher("").groupCount());
        try {
            // The empty alternative matches, so the replacement is expanded once before any login.
            String _ = Pattern.compile("|" + regex).matcher("").replaceAll(usable);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "has the invalid replacement '" + replacement + "': " + e.getMessage(), e);
        }
        return new Rule(pattern, usable, letterCase);
    }

    /** To Kafka, {@code $4} is literal text if the pattern has one to three groups. */
    private static String quoteMissingGroups(String replacement, int groupCount) {
        StringBuilder quoted = new StringBuilder();
        boolean isEscaped = false;
        for (int i = 0; i < replacement.length(); i++) {
            char c = replacement.charAt(i);
            char following = i + 1 < replacement.length() ? replacement.charAt(i + 1) : ' ';
            boolean isMissing = groupCount > 0 && following <= '9' && following - '0' > groupCount;
            if (c == '$' && !isEscaped && isMissing) {
                quoted.append('\\');
            }
            quoted.append(c);
            isEscaped = c == '\\' && !isEscaped;
        }
        return quoted.toString();
    }

    /**
     * The user name; empty: no rule matches.
     *
     * @param subject as RFC 2253 writes it
     */
    public Optional<String> nameOf(String subject) {
        return rules.stream().flatMap(rule -> rule.apply(subject).stream()).findFirst();
    }
}
