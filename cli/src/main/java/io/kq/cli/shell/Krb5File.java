package io.kq.cli.shell;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Kerberos configuration of Kafka's tools or of {@code kinit}, which the JVM would not find.
 */
final class Krb5File {

    private static final String PROPERTY = "java.security.krb5.conf";

    private static final Pattern OPTION =
            Pattern.compile("(?s).*-D" + Pattern.quote(PROPERTY) + "=(\\S+).*");

    private Krb5File() {}

    /** Makes it the JVM's, unless that has one. The JDK reads one file, so of a list the first. */
    static void select(Map<String, String> environment) {
        Matcher option = OPTION.matcher(environment.getOrDefault("KAFKA_OPTS", ""));
        String file =
                option.matches()
                        ? option.group(1)
                        : environment.getOrDefault("KRB5_CONFIG", "").replaceFirst(":/.*", "");
        if (!file.isEmpty()) {
            System.getProperties().putIfAbsent(PROPERTY, file);
        }
    }
}
