package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.access.AccessConfig;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.LoginRules;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Translates random broker files. Each result either names a line and is refused, or gives every
 * port the security that Kafka's rules give it.
 */
class TranslationSimulationTest {

    private static final List<String> NAMES =
            List.of("INTERNAL", "CLIENT", "MY-APP", "MY_APP", "SSL", "ADMIN_HTTP", "KAFKA_CLIENT");
    private static final List<String> PROTOCOLS =
            List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final String SECRET = "hunter2";

    /** A key that a listener can override, and its values. */
    private static final List<List<String>> PER_LISTENER =
            List.of(
                    List.of("ssl.client.auth", "none", "requested", "required"),
                    List.of("ssl.truststore.location", "/a.jks", "/b.jks"),
                    List.of("ssl.keystore.password", SECRET, "${file:/x:" + SECRET + "}"),
                    List.of("ssl.enabled.protocols", "TLSv1.3", "TLSv1.2,TLSv1.3", "TLSv1.2"),
                    List.of("ssl.principal.mapping.rules", "DEFAULT", "RULE:^CN=(.*)$/$1/"),
                    List.of("connections.max.reauth.ms", "0", "1000", "5000"),
                    List.of(
                            "sasl.enabled.mechanisms",
                            "SCRAM-SHA-256",
                            "SCRAM-SHA-512",
                            "SCRAM-SHA-256, SCRAM-SHA-512",
                            "PLAIN",
                            "GSSAPI,SCRAM-SHA-512"));

    private static final List<List<String>> OTHERS =
            List.of(
                    List.of("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer", ""),
                    List.of("allow.everyone.if.no.acl.found", "true", "false", "yes"),
                    List.of("log.dirs", "/data", "${env:DATA}"),
                    List.of("log.dir", "/tmp/data"),
                    List.of("log.retention.ms", "5", "${env:MS}"),
                    List.of("log.retention.hours", "5"),
                    List.of("broker.id", "1"),
                    List.of("node.id", "1", "2"));

    private static final List<String> UNENFORCEABLE =
            List.of(
                    "principal.builder.class=x.Y",
                    "alter.config.policy.class.name=x.Y",
                    "client.quota.callback.class=x.Y",
                    "vendor.acl.mode=${env:MODE}",
                    "vendor.${x}.password=" + SECRET);

    /** One file: its lines, and each client listener's protocol in the order of its ports. */
    private static final class Broker {
        final Map<String, String> protocols = new LinkedHashMap<>();
        final List<String> lines = new ArrayList<>();
        final Properties read = new Properties();
        final RandomSource random;
        final String controllerProtocol;

        Broker(long seed) throws IOException {
            random = RandomSource.seeded(seed);
            controllerProtocol = pick(PROTOCOLS);
            for (int count = 1 + random.nextInt(3); protocols.size() < count; ) {
                protocols.put(pick(NAMES), pick(PROTOCOLS));
            }
            List<String> names = List.copyOf(protocols.keySet());
            Map<String, String> settings = new LinkedHashMap<>();
            settings.put("super.users", "User:admin");
            settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
            settings.put("ssl.keystore.location", "/broker.jks");
            settings.put("ssl.truststore.location", "/all.jks");
            settings.put("inter.broker.listener.name", pick(names));
            for (int more = random.nextInt(12); more > 0; more--) {
                List<String> key = pick(random.nextInt(4) == 0 ? OTHERS : PER_LISTENER);
                String prefix = PER_LISTENER.contains(key) ? prefix(names, key.get(0)) : "";
                settings.put(prefix + key.get(0), pick(key.subList(1, key.size())));
            }
            settings.put(
                    "listeners", join(names, name -> "://127.0.0.1:" + port(name), "://:8999"));
            settings.put(
                    "listener.security.protocol.map",
                    join(names, name -> ":" + protocols.get(name), ":" + controllerProtocol));
            settings.forEach((key, value) -> insert(key + "=" + value));
            read.load(new StringReader(text()));
        }

        private String prefix(List<String> names, String key) {
            String name = pick(names);
            String own = "listener.name." + name.toLowerCase(Locale.ROOT) + ".";
            return switch (random.nextInt(6)) {
                case 0, 1 -> "";
                case 2 -> "listener.name.controller.";
                case 3 -> key.contains("reauth") ? own + "scram-sha-512." : own;
                default -> random.nextInt(20) == 0 ? "listener.name." + name + "." : own;
            };
        }

        private static String join(
                List<String> names, UnaryOperator<String> rest, String controllers) {
            return names.stream()
                            .map(name -> name + rest.apply(name))
                            .collect(Collectors.joining(","))
                    + ",CONTROLLER"
                    + controllers;
        }

        /** Returns its line number. */
        int insert(String line) {
            int index = random.nextInt(lines.size() + 1);
            lines.add(index, line);
            return index + 1;
        }

        <T> T pick(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }

        int port(String name) {
            return 9000 + List.copyOf(protocols.keySet()).indexOf(name);
        }

        String text() {
            return String.join("\n", lines);
        }

        Optional<String> own(String name, String key) {
            return Optional.ofNullable(
                    read.getProperty("listener.name." + name.toLowerCase(Locale.ROOT) + "." + key));
        }

        String value(String name, String key, String kafkasDefault) {
            return own(name, key).orElse(read.getProperty(key, kafkasDefault));
        }
    }

    @Test
    void resultIsRefusedOrAsStrictAsKafka() throws IOException {
        long first = Long.getLong("kq.seed", 0);
        int count = Long.getLong("kq.seed") == null ? Seeds.count(1_500) : 1;
        int accepted = 0;
        for (long seed = first; seed < first + count; seed++) {
            Broker broker = new Broker(seed);
            try {
                accepted += check(broker) ? 1 : 0;
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dkq.seed=" + seed + "\n" + broker.text(), e);
            }
        }
        assertThat(accepted).isGreaterThanOrEqualTo(count / 2);
    }

    /** Returns whether a node accepts the result. */
    private static boolean check(Broker broker) throws IOException {
        String expectedError =
                broker.random.nextInt(10) == 0
                        ? "f line " + broker.insert(broker.pick(UNENFORCEABLE)) + ": "
                        : "";
        Translated translated = Translated.of(broker.text());

        assertThat(translated.text() + translated.errors()).doesNotContain("${", SECRET);
        assertThat(translated.settings().stream().map(line -> line.split("=", 2)[0]))
                .doesNotHaveDuplicates();
        assertThat(translated.errors()).contains(expectedError);
        if (!translated.errors().isEmpty()) {
            assertThatThrownBy(translated::resolve).hasMessageContaining("unresolved");
            return false;
        }
        assertThat(Translated.of(translated.text()).lines()).as("a second translation").isEmpty();
        Settings settings = translated.resolve();
        AccessConfig access = AccessConfig.of(settings);
        checkNode(broker, settings, access);
        assertThat(access.listeners().clients()).hasSameSizeAs(broker.protocols.keySet());
        for (ListenerSecurity listener : access.listeners().clients()) {
            HostPort address =
                    NamedListeners.of(settings)
                            .bound()
                            .getOrDefault(listener.name(), settings.get(NodeKeys.LISTENERS));
            assertThat(address.host()).isEqualTo("127.0.0.1");
            String name = List.copyOf(broker.protocols.keySet()).get(address.port() - 9000);
            checkTls(broker, name, listener, settings);
            checkSasl(broker, name, listener.logins());
            if (!listener.logins().admitsAnonymous()) {
                assertThat(access.listeners().admin().logins().admitsAnonymous()).isFalse();
            }
        }
        return true;
    }

    private static void checkNode(Broker broker, Settings settings, AccessConfig access) {
        Properties kafka = broker.read;
        assertThat(access.authorizes())
                .isEqualTo(!kafka.getProperty("authorizer.class.name", "").isEmpty());
        assertThat(access.allowsIfNoAcl())
                .isEqualTo("true".equals(kafka.getProperty("allow.everyone.if.no.acl.found")));
        assertThat(settings.get(NodeKeys.SECURITY_INSECURE)).isFalse();
        String interBroker = broker.protocols.get(kafka.getProperty("inter.broker.listener.name"));
        assertThat(settings.find(NodeKeys.TLS_CERT).isEmpty())
                .isEqualTo(
                        "PLAINTEXT".equals(interBroker)
                                && broker.controllerProtocol.equals("PLAINTEXT"));
    }

    private static void checkTls(
            Broker broker, String name, ListenerSecurity listener, Settings settings) {
        String protocol = String.valueOf(broker.protocols.get(name));
        assertThat(listener.tls().isPresent()).isEqualTo(protocol.endsWith("SSL"));
        String demand =
                switch (protocol) {
                    case "SSL" -> broker.value(name, "ssl.client.auth", "none");
                    case "SASL_SSL" -> broker.own(name, "ssl.client.auth").orElse("none");
                    default -> "none";
                };
        assertThat(listener.logins().certificates().demand().name()).isEqualToIgnoringCase(demand);
        if (listener.tls().isEmpty()) {
            return;
        }
        assertThat(listener.tls().get().versions().name().contains("1_2"))
                .isEqualTo(broker.value(name, "ssl.enabled.protocols", "1.2").contains("1.2"));
        if (!demand.equals("none")) {
            assertThat(listener.tls().get().trust().orElseThrow().files())
                    .isEqualTo(Path.of(broker.value(name, "ssl.truststore.location", "")));
        }
        if (!demand.equals("none") && protocol.equals("SSL")) {
            String rules = broker.value(name, "ssl.principal.mapping.rules", "DEFAULT");
            assertThat(settings.get(AccessKeys.AUTH_CERTIFICATE_NAME)).isEqualTo("dn");
            assertThat(
                            settings.find(SecurityKeys.PRINCIPAL_RULES.forListener(listener.name()))
                                    .or(() -> settings.find(SecurityKeys.PRINCIPAL_RULES))
                                    .map(found -> found.nameOf("CN=a").orElseThrow())
                                    .orElse("CN=a"))
                    .isEqualTo(rules.equals("DEFAULT") ? "CN=a" : "a");
        }
    }

    private static void checkSasl(Broker broker, String name, LoginRules logins) {
        List<String> mechanisms =
                String.valueOf(broker.protocols.get(name)).startsWith("SASL")
                        ? List.of(broker.value(name, "sasl.enabled.mechanisms", "").split(", ?"))
                        : List.of();
        assertThat(logins.sasl().mechanisms().stream().map(SaslMechanism::saslName))
                .containsExactlyInAnyOrderElementsOf(mechanisms);
        String key = "connections.max.reauth.ms";
        for (String mechanism : mechanisms) {
            long millis =
                    Long.parseLong(
                            broker.own(name, mechanism.toLowerCase(Locale.ROOT) + "." + key)
                                    .orElse(broker.value(name, key, "0")));
            if (millis > 0) {
                assertThat(logins.lifetime().toMillis()).isBetween(1L, millis);
            }
        }
    }
}
