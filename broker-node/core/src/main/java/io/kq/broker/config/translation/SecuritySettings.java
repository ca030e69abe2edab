package io.kq.broker.config.translation;

import static io.kq.broker.config.translation.KeyGroup.group;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells which keys can restrict clients, and which of those can be left out. A key that looks like
 * one and is not listed as harmless counts as a restriction.
 */
final class SecuritySettings {

    private static final Pattern SECURITY =
            Pattern.compile(
                    "ssl|tls|sasl|auth|acl|secur|principal|kerberos|jaas|token|password|secret"
                            + "|credential|encrypt|fips|rbac|ldap|super|allow|deny|permi|cipher"
                            + "|(key|trust).?store|cert|quota|listener|connection|\\.class"
                            + "|^host\\.name$|^(delete|auto\\.create)\\.topic");

    private static final Pattern SECRET =
            Pattern.compile(
                    ".*(\\.password|\\.secret|secret\\.key|access\\.key(\\.id)?|master\\.key|jaas\\.config"
                        + "|ssl\\.keystore\\.(key|certificate\\.chain)|auth\\.bootstrap\\.users)");

    private static final List<KeyGroup> HARMLESS =
            List.of(
                    group(
                            "kq has no ZooKeeper; nodes discover each other through metadata.peers",
                            "zookeeper.*"),
                    group(
                            "nodes authenticate each other with tls.cert, on ports of their own",
                            """
                            control.plane.listener.name controller.listener.names
                            early.start.listeners inter.broker.listener.name
                            sasl.client.callback.handler.class sasl.login.*
                            sasl.mechanism.controller.protocol sasl.mechanism.inter.broker.protocol
                            sasl.oauthbearer.assertion.* sasl.oauthbearer.client.credentials.*
                            sasl.oauthbearer.header.urlencode sasl.oauthbearer.jwt.retriever.class
                            sasl.oauthbearer.scope sasl.oauthbearer.token.endpoint.url
                            security.inter.broker.protocol ssl.endpoint.identification.algorithm
                            """),
                    group(
                            "kq does not have this feature",
                            """
                            delegation.token.expiry.* delegation.token.max.lifetime.ms
                            """),
                    // KerberosTranslation has those that decide who a client is.
                    group(
                            "a node only verifies tickets, and never logs in at a KDC",
                            "sasl.kerberos.*"),
                    group(
                            "Kafka's broker has no such setting either; the listeners decide",
                            "sasl.mechanism security.protocol ssl.enabled.mechanisms"),
                    group("kq's share groups do not need this setting", "group.share.*"),
                    group("kq's streams groups do not have this setting", "group.streams.*"),
                    group(
                            "kq has tiered storage without plug-ins; see remote.storage.url",
                            "remote.log.* rsm.config.* rlmm.config.*"),
                    group("kq loads no config providers", "config.providers config.providers.*"),
                    group(
                            "kq does not need this setting of Kafka",
                            """
                            alter.log.dirs.replication.quota.window.* controller.quota.window.*
                            password.encoder.* quota.window.* replication.quota.window.*
                            sasl.oauthbearer.jwks.endpoint.retry.* sasl.oauthbearer.scope.claim.name
                            socket.connection.setup.* ssl.allow.dn.changes ssl.allow.san.changes
                            ssl.protocol ssl.secure.random.implementation
                            """));

    private static final List<KeyGroup> RESTRICTIONS =
            List.of(
                    group(
                            "kq loads no plug-ins, and would name clients differently. Its"
                                    + " principal is the SASL user, or the certificate's subject"
                                    + " after ssl.principal.mapping.rules",
                            "principal.builder.class"),
                    group(
                            "kq loads no plug-ins, and would accept what this one rejects. Restrict"
                                    + " clients with ACLs and quotas",
                            """
                            alter.config.policy.class.name client.quota.callback.class
                            create.topic.policy.class.name
                            """),
                    group(
                            "kq cannot use another implementation of TLS or of certificate checks",
                            """
                            security.providers ssl.engine.factory.class ssl.keymanager.algorithm
                            ssl.provider ssl.trustmanager.algorithm
                            """),
                    group(
                            "kq has no delegation tokens, so their holders could not log in. Give"
                                    + " them SCRAM users",
                            "delegation.token.master.key delegation.token.secret.key"),
                    group(
                            "kq stores default quotas in the cluster. Set them with kq configs"
                                    + " --alter --client-defaults",
                            "quota.consumer.default quota.producer.default"));

    private static final Set<String> JVM_ALGORITHMS = Set.of("PKIX", "SunX509");

    /** The values, besides the empty one, with which a key restricts nothing. */
    private static final Map<String, Set<String>> NEUTRAL =
            Map.of(
                    "principal.builder.class",
                    Set.of(
                            "org.apache.kafka.common.security.authenticator"
                                    + ".DefaultKafkaPrincipalBuilder"),
                    "ssl.engine.factory.class",
                    Set.of("org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"),
                    "ssl.keymanager.algorithm",
                    JVM_ALGORITHMS,
                    "ssl.trustmanager.algorithm",
                    JVM_ALGORITHMS,
                    "quota.consumer.default",
                    Set.of(String.valueOf(Long.MAX_VALUE)),
                    "quota.producer.default",
                    Set.of(String.valueOf(Long.MAX_VALUE)));

    /** These match {@link #SECURITY}, but only tell clients where to go. */
    private static final Set<String> ROUTING =
            Set.of("advertised.listeners", "replica.selector.class");

    /** Harmless as settings, but the translation of the listeners depends on their values. */
    private static final Set<String> LISTENER_ROLES =
            Set.of(
                    "controller.listener.names",
                    "inter.broker.listener.name",
                    "security.inter.broker.protocol");

    private SecuritySettings() {}

    /** Whether a wrong or missing value could admit a client that Kafka denies. */
    static boolean isRelevant(String key) {
        return LISTENER_ROLES.contains(key)
                || (SECURITY.matcher(key).find()
                        && !ROUTING.contains(key)
                        && whyHarmless(key).isEmpty());
    }

    static boolean isSecret(String key) {
        return SECRET.matcher(key).matches();
    }

    /** Why a key that looks like a restriction can be left out; empty: it cannot. */
    static Optional<String> whyHarmless(String key) {
        return KeyGroup.reason(HARMLESS, KafkaFile.unprefixed(key));
    }

    /** Why a node cannot enforce one of Kafka's own restrictions; empty: it is not one of them. */
    static Optional<String> whyUnenforceable(String key) {
        return KeyGroup.reason(RESTRICTIONS, KafkaFile.unprefixed(key));
    }

    /** Whether such a restriction is turned off by this value. */
    static boolean isNeutral(String key, String value) {
        return value.isEmpty()
                || NEUTRAL.getOrDefault(KafkaFile.unprefixed(key), Set.of()).contains(value);
    }
}
