package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import io.kq.client.ClientProperties;
import io.kq.client.properties.LoginProperties;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * The JAAS file in {@code KAFKA_OPTS}, from which Kafka's tools take a login that their settings
 * lack.
 */
final class JaasFile {

    private static final Pattern OPTION =
            Pattern.compile("(?s).*-Djava\\.security\\.auth\\.login\\.config==?(?:file:)?(\\S+).*");

    private JaasFile() {}

    /** Adds the login of the section {@code KafkaClient}, if the settings need one. */
    static ClientProperties complete(ClientProperties own, Map<String, String> environment) {
        Matcher option = OPTION.matcher(environment.getOrDefault("KAFKA_OPTS", ""));
        boolean usesSasl =
                own.get("security.protocol").orElse("").toUpperCase(Locale.ROOT).startsWith("SASL");
        if (!usesSasl || !option.matches() || LoginProperties.namesCredentials(own.values())) {
            return own;
        }
        AppConfigurationEntry[] modules =
                read(Path.of(option.group(1))).getAppConfigurationEntry("KafkaClient");
        if (modules != null && modules[0].getLoginModuleName().endsWith(".Krb5LoginModule")) {
            return own.overriddenBy(
                    ClientProperties.of(Map.of("sasl.jaas.config", inline(modules[0]))));
        }
        Map<String, ?> login = modules == null ? Map.of() : modules[0].getOptions();
        if (own.get("sasl.mechanism").orElse("").equalsIgnoreCase("GSSAPI")) {
            throw CommandFailure.usage(
                            "the JAAS file "
                                    + option.group(1)
                                    + " in KAFKA_OPTS has no Krb5LoginModule in KafkaClient")
                    .next("correct it, or set sasl.jaas.config");
        }
        return login.get("username") instanceof String user
                        && login.get("password") instanceof String password
                ? own.overriddenBy(
                        ClientProperties.of(
                                Map.of("sasl.username", user, "sasl.password", password)))
                : own;
    }

    private static String inline(AppConfigurationEntry module) {
        StringBuilder text = new StringBuilder(module.getLoginModuleName()).append(" required");
        module.getOptions()
                .forEach((name, value) ->
                        text.append(' ')
                                .append(name)
                                .append("=\"")
                                .append(String.valueOf(value).replaceAll("[\\\\\"]", "\\\\$0"))
                                .append('"'));
        return text.append(';').toString();
    }

    private static Configuration read(Path file) {
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (NoSuchAlgorithmException unreadable) {
            // The parser's message can quote a password.
            throw CommandFailure.usage(
                            "the JAAS file "
                                    + file
                                    + " in KAFKA_OPTS is missing, unreadable or malformed")
                    .next("correct it, or set sasl.jaas.config");
        }
    }
}
