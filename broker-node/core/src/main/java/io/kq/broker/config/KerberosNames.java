package io.kq.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * {@code sasl.kerberos.principal.to.local.rules}: turns a Kerberos principal into a user name, as
 * Kafka does. The first rule that matches decides. Immutable.
 */
public final class KerberosNames {

    private static final String DEFAULT = "DEFAULT";

    private static final Pattern RULE =
            Pattern.compile(
                    "RULE:\\[(?<count>\\d{1,9}):(?<format>[^\\]]*)](?:\\((?<filter>[^)]*)\\))?"
                            + "(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?/?(?<letters>[LU])?");

    private static final Pattern PART = Pattern.compile("\\$(\\d*)");

    private final List<Rule> rules;

    /** Gives a name, or none if the rule does not match. */
    private interface Rule {
        Optional<String> apply(KerberosName principal, String defaultRealm);
    }

    private record Substitution(Pattern from, String to, boolean all) {
        String apply(String text) {
            Matcher matcher = from.matcher(text);
            return all ? matcher.replaceAll(to) : matcher.replaceFirst(to);
        }
    }

    private record Written(
            int componentCount,
            String format,
            Optional<Pattern> filter,
            Optional<Substitution> substitution,
            String letterCase)
            implements Rule {

        @Override
        public Optional<String> apply(KerberosName principal, String defaultRealm) {
            List<String> parts = new ArrayList<>(List.of(principal.realm(), principal.primary()));
            principal.instance().ifPresent(parts::add);
            if (parts.size() - 1 != componentCount) {
                return Optional.empty();
            }
            String text =
                    PART.matcher(format)
                            .replaceAll(part ->
                                    Matcher.quoteReplacement(
                                            parts.get(Integer.parseInt(part.group(1)))));
            if (filter.isPresent() && !filter.get().matcher(text).matches()) {
                return Optional.empty();
            }
            String name = substitution.map(one -> one.apply(text)).orElse(text);
            return Optional.of(
                    switch (letterCase) {
                        case "L" -> name.toLowerCase(Locale.ROOT);
                        case "U" -> name.toUpperCase(Locale.ROOT);
                        default -> name;
                    });
        }
    }

    private KerberosNames(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Parses the setting. As in Kafka, every comma ends a rule. A rule that would fail at each
     * login in Kafka is rejected here.
     *
     * @throws IllegalArgumentException with the end of a sentence about the value
     */
    public static KerberosNames parse(String text) {
        List<Rule> rules = new ArrayList<>();
        for (String rule : text.strip().split("\\s*,\\s*", -1)) {
            rules.add(rule.equals(DEFAULT) ? KerberosNames::byDefault : written(rule));
        }
        return new KerberosNames(rules);
    }

    private static Optional<String> byDefault(KerberosName principal, String defaultRealm) {
        return Optional.of(principal.primary())
                .filter(name -> principal.realm().equals(defaultRealm));
    }

    private static Rule written(String text) {
        Matcher rule = RULE.matcher(text);
        if (!rule.matches()) {
            throw new IllegalArgumentException(
                    "has '"
                            + text
                            + "' where DEFAULT or RULE:[n:format](pattern)s/from/to/[g][/L|/U] is"
                            + " expected");
        }
        int count = Integer.parseInt(rule.group("count"));
        for (Matcher part = PART.matcher(rule.group("format")); part.find(); ) {
            if (!part.group(1).matches("\\d{1,9}") || Integer.parseInt(part.group(1)) > count) {
                throw new IllegalArgumentException(
                        "has " + part.group() + " in '" + text + "', which has $0 to $" + count);
            }
        }
        return new Written(
                count,
                rule.group("format"),
                Optional.ofNullable(rule.group("filter")).map(KerberosNames::pattern),
                Optional.ofNullable(rule.group("from"))
                        .map(from ->
                                substitution(from, rule.group("to"), rule.group("all") != null)),
                Optional.ofNullable(rule.group("letters")).orElse(""));
    }

    private static Substitution substitution(String from, String to, boolean all) {
        Pattern pattern = pattern(from);
        try {
            // The empty alternative matches, so the replacement is expanded once before any login.
            String _ = Pattern.compile("|" + from).matcher("").replaceAll(to);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "has the invalid replacement '" + to + "': " + e.getMessage(), e);
        }
        return new Substitution(pattern, to, all);
    }

    private static Pattern pattern(String regex) {
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "has the invalid pattern '" + regex + "': " + e.getDescription(), e);
        }
    }

    /**
     * The user name. Empty if no rule matches, or the first that does leaves a {@code /} or an
     * {@code @} in the name: Kafka does not try a later rule then.
     *
     * @param defaultRealm the only realm that {@code DEFAULT} maps; empty: there is none
     */
    public Optional<String> nameOf(String principal, String defaultRealm) {
        return KerberosName.parse(principal)
                .filter(name -> !name.realm().isEmpty())
                .flatMap(name ->
                        rules.stream()
                                .flatMap(rule -> rule.apply(name, defaultRealm).stream())
                                .findFirst())
                .filter(name -> !name.contains("/") && !name.contains("@"));
    }
}
