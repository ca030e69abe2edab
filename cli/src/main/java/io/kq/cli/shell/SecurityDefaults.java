package io.kq.cli.shell;

import io.kq.client.ClientProperties;
import io.kq.client.properties.KnownKeys;
import io.kq.client.properties.LoginProperties;
import io.kq.runtime.text.Property;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Completes a command's TLS settings and credentials from the environment and the profile. */
final class SecurityDefaults {

    private static final Map<String, String> LOGIN_VARIABLES =
            Map.of(
                    "auth.token.file", "KQ_TOKEN_FILE",
                    "auth.user", "KQ_USER",
                    "auth.password.file", "KQ_PASSWORD_FILE");

    private SecurityDefaults() {}

    static ClientProperties apply(
            ClientProperties own, Map<String, String> environment, ClientProperties profile) {
        ClientProperties merged = fromProfile(own, environment, profile).overriddenBy(own);
        Map<String, String> defaults = new HashMap<>();
        if (!mentions(
                merged,
                key -> key.matches("tls\\.ca|ssl\\.truststore\\.(location|certificates)"))) {
            defaults.put("tls.ca", environment.getOrDefault("KQ_TLS_CA", ""));
        }
        if (!mentions(merged, key -> key.matches("ssl\\.keystore\\.(location|key)"))) {
            defaults.put("tls.cert", environment.getOrDefault("KQ_TLS_CERT", ""));
            defaults.put("tls.key", environment.getOrDefault("KQ_TLS_KEY", ""));
        }
        merged = ClientProperties.of(defaults).overriddenBy(merged);
        if (LoginProperties.hasSaslCredentials(own.values())) {
            return merged;
        }
        Map<String, String> variables = new HashMap<>();
        LOGIN_VARIABLES.forEach(
                (key, name) -> variables.put(key, environment.getOrDefault(name, "")));
        return merged.overriddenBy(login(profile))
                .overriddenBy(login(ClientProperties.of(variables)))
                .overriddenBy(login(own));
    }

    /** TLS and SASL settings belong together, so they come from one file. */
    private static ClientProperties fromProfile(
            ClientProperties own, Map<String, String> environment, ClientProperties profile) {
        Predicate<String> sasl = key -> key.startsWith("sasl.");
        Predicate<String> security = sasl.or(KnownKeys::isTls);
        if (mentions(own, security)) {
            return ClientProperties.of(Map.of());
        }
        if (!environment.containsKey("KQ_TLS_CA")) {
            return profile.only(security.or("config.providers"::equals));
        }
        boolean saslOverTls =
                profile.get("security.protocol").orElse("").equalsIgnoreCase("SASL_SSL");
        return profile.only(
                key -> saslOverTls && (sasl.test(key) || key.equals("security.protocol")));
    }

    private static ClientProperties login(ClientProperties source) {
        return source.only(key -> LOGIN_VARIABLES.containsKey(key) && source.values().has(key));
    }

    private static boolean mentions(ClientProperties properties, Predicate<String> keys) {
        return properties.values().all().stream().map(Property::key).anyMatch(keys);
    }
}
