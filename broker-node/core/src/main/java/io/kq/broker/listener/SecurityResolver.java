package io.kq.broker.listener;

import static io.kq.broker.config.StartRefusedException.config;
import static io.kq.broker.listener.SecuredListeners.ADMIN_HTTP;
import static io.kq.broker.listener.SecuredListeners.SCHEMA_REGISTRY;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SaslMechanism;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.SecurityKeys;
import io.kq.broker.config.SecurityProtocol;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.CertificateRules.Demand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Works out each listener's security. A listener in the protocol map follows Kafka's rules for its
 * protocol. Any other follows the node-wide {@code tls.*} and {@code auth.*} settings, under which
 * a certificate, a password and a token are alternatives on one port.
 */
final class SecurityResolver {

    private static final String MAP = SecurityKeys.PROTOCOL_MAP.name();

    private final Settings settings;
    private final Map<String, SecurityProtocol> protocols;
    private final boolean hasNodeTls;
    private final SaslRules nodeSasl;
    private final Demand nodeDemand;

    SecurityResolver(Settings settings) {
        this.settings = settings;
        this.protocols = settings.find(SecurityKeys.PROTOCOL_MAP).map(Map::copyOf).orElse(Map.of());
        this.hasNodeTls = settings.find(NodeKeys.TLS_CERT).isPresent();
        this.nodeSasl =
                SaslRules.carrying(
                        settings.get(AccessKeys.AUTH_PASSWORD_ENABLED),
                        settings.find(AccessKeys.AUTH_JWKS_FILE).isPresent()
                                || settings.find(AccessKeys.AUTH_JWKS_URL).isPresent());
        this.nodeDemand = demand(settings.get(NodeKeys.TLS_CLIENT_AUTH));
    }

    Map<String, SecurityProtocol> protocols() {
        return protocols;
    }

    SecuredListeners resolve() {
        List<String> names = clientNames();
        boolean hasRegistry = settings.find(SchemaKeys.LISTENER).isPresent();
        requireKnown(names, hasRegistry);
        requireOneClientAuth();
        List<ListenerSecurity> clients = names.stream().map(this::client).toList();
        Optional<ListenerSecurity> registry =
                hasRegistry ? Optional.of(registry(clients)) : Optional.empty();
        return new SecuredListeners(clients, registry, admin(clients, registry));
    }

    private List<String> clientNames() {
        String defaultName = settings.get(SecurityKeys.DEFAULT_LISTENER_NAME);
        List<String> names = new ArrayList<>(NamedListeners.of(settings).bound().keySet());
        if (names.contains(defaultName)) {
            throw config(
                    "INVALID_CONFIG",
                    "default.listener.name=" + defaultName + " is in named.listeners too",
                    "give each listener its own name");
        }
        names.add(0, defaultName);
        return names;
    }

    private void requireKnown(List<String> clients, boolean hasRegistry) {
        List<String> known = new ArrayList<>(clients);
        if (hasRegistry) {
            known.add(SCHEMA_REGISTRY);
        }
        known.add(ADMIN_HTTP);
        for (String name : protocols.keySet()) {
            if (!known.contains(name)) {
                throw config(
                        "INVALID_CONFIG",
                        MAP + " has " + name + ", which is not a listener of this node",
                        "remove it, or use one of " + String.join(", ", known));
            }
            if (known.indexOf(name) != known.lastIndexOf(name)) {
                throw config(
                        "INVALID_CONFIG",
                        MAP + " has " + name + ", which names a client listener and an HTTP port",
                        "rename the client listener");
            }
        }
    }

    private void requireOneClientAuth() {
        Optional<Demand> shared =
                settings.find(SecurityKeys.CLIENT_AUTH).map(SecurityResolver::demand);
        if (nodeDemand != Demand.NONE && shared.filter(one -> one != nodeDemand).isPresent()) {
            throw config(
                    "INVALID_CONFIG",
                    "tls.client.auth and ssl.client.auth differ",
                    "remove one, or set listener.name.NAME.ssl.client.auth for a single listener");
        }
    }

    private ListenerSecurity client(String name) {
        ListenerSettings listener = new ListenerSettings(settings, name);
        SecurityProtocol protocol = protocols.get(name);
        if (protocol != null) {
            return mapped(listener, protocol, sasl(listener, protocol));
        }
        if (!hasNodeTls && nodeDemand != Demand.NONE) {
            throw config(
                    "MISSING_CONFIG",
                    "tls.client.auth="
                            + settings.get(NodeKeys.TLS_CLIENT_AUTH)
                            + ", but client certificates need TLS, and tls.cert is not set",
                    "set tls.cert, tls.key and tls.ca, or tls.client.auth=none");
        }
        ListenerSecurity security = unmapped(listener, nodeSasl, Demand.NONE, true);
        if (!protocols.isEmpty() && security.logins().admitsAnonymous()) {
            throw config(
                    "MISSING_CONFIG",
                    MAP + " lacks the listener " + name + ", which would admit anonymous clients",
                    "add it; to leave it open, add " + name + (hasNodeTls ? ":SSL" : ":PLAINTEXT"));
        }
        return security;
    }

    private ListenerSecurity mapped(
            ListenerSettings listener, SecurityProtocol protocol, SaslRules sasl) {
        if (!protocol.hasTls()) {
            return withoutTls(listener, sasl, Demand.NONE);
        }
        // KIP-684: the shared setting predates client certificates on SASL_SSL listeners.
        Optional<String> clientAuth =
                protocol.hasSasl()
                        ? listener.own(SecurityKeys.CLIENT_AUTH)
                        : listener.find(SecurityKeys.CLIENT_AUTH);
        Demand demand = clientAuth.map(SecurityResolver::demand).orElse(nodeDemand);
        return withTls(listener, sasl, demand, !protocol.hasSasl());
    }

    private ListenerSecurity unmapped(
            ListenerSettings listener, SaslRules sasl, Demand atLeast, boolean certificatesName) {
        if (!hasNodeTls) {
            return withoutTls(listener, sasl, atLeast);
        }
        Demand demand =
                listener.find(SecurityKeys.CLIENT_AUTH)
                        .map(SecurityResolver::demand)
                        .orElse(nodeDemand);
        return withTls(
                listener, sasl, atLeast == Demand.REQUIRED ? atLeast : demand, certificatesName);
    }

    private ListenerSecurity withTls(
            ListenerSettings listener, SaslRules sasl, Demand demand, boolean certificatesName) {
        TlsRules tls = TlsRules.of(listener);
        if (demand != Demand.NONE && tls.trust().isEmpty() && !hasNodeTls) {
            throw config(
                    "MISSING_CONFIG",
                    "the listener "
                            + listener.name()
                            + " asks for client certificates (ssl.client.auth), but trusts no CA",
                    "set " + listener.ownName(SecurityKeys.TRUSTSTORE_LOCATION));
        }
        CertificateRules certificates =
                new CertificateRules(
                        demand,
                        certificatesName
                                ? Optional.of(CertificateNaming.of(listener))
                                : Optional.empty(),
                        tls.trust().isEmpty());
        return new ListenerSecurity(
                listener.name(),
                Optional.of(tls),
                new LoginRules(sasl, certificates, listener.get(SecurityKeys.MAX_REAUTH)));
    }

    /** No client can present a certificate here, so requiring one closes the port to all. */
    private static ListenerSecurity withoutTls(
            ListenerSettings listener, SaslRules sasl, Demand demand) {
        return new ListenerSecurity(
                listener.name(),
                Optional.empty(),
                new LoginRules(
                        sasl,
                        new CertificateRules(demand, Optional.empty(), false),
                        listener.get(SecurityKeys.MAX_REAUTH)));
    }

    private SaslRules sasl(ListenerSettings listener, SecurityProtocol protocol) {
        if (!protocol.hasSasl()) {
            return SaslRules.NONE;
        }
        SaslRules sasl =
                listener.find(SecurityKeys.SASL_MECHANISMS).map(SaslRules::of).orElse(nodeSasl);
        if (!sasl.isEnabled()) {
            throw config(
                    "MISSING_CONFIG",
                    MAP + " has " + listener.name() + ":" + protocol + ", but it has no mechanism",
                    "set " + listener.ownName(SecurityKeys.SASL_MECHANISMS));
        }
        if (sasl.acceptsTokens() && !nodeSasl.acceptsTokens()) {
            throw config(
                    "MISSING_CONFIG",
                    "sasl.enabled.mechanisms gives the listener "
                            + listener.name()
                            + " OAUTHBEARER, but there are no keys to verify tokens with",
                    "set auth.jwks.url or auth.jwks.file, auth.jwt.issuer and auth.jwt.audience");
        }
        return sasl.mechanisms().contains(SaslMechanism.GSSAPI)
                ? sasl.with(KerberosRules.of(listener))
                : sasl;
    }

    private ListenerSecurity registry(List<ListenerSecurity> clients) {
        ListenerSettings listener = new ListenerSettings(settings, SCHEMA_REGISTRY);
        SecurityProtocol protocol = protocols.get(SCHEMA_REGISTRY);
        if (protocol != null) {
            return mapped(listener, protocol, sasl(listener, protocol).onHttp(listener));
        }
        SaslRules sasl = saslOfAny(clients).onHttp(listener);
        boolean certificatesName =
                listener.own(SecurityKeys.CLIENT_AUTH).isPresent()
                        || hasOwnPrincipals(SCHEMA_REGISTRY)
                        || clients.stream()
                                .filter(one -> one.logins().certificates().nameClients())
                                .anyMatch(one -> !hasOwnPrincipals(one.name()));
        return unmapped(listener, sasl, demandOfHttp(sasl, clients), certificatesName);
    }

    /** Whether the shared CAs and rules could give a certificate another name than it has here. */
    private boolean hasOwnPrincipals(String name) {
        ListenerSettings listener = new ListenerSettings(settings, name);
        return listener.own(SecurityKeys.TRUSTSTORE_LOCATION).isPresent()
                || listener.own(SecurityKeys.TRUSTSTORE_CERTIFICATES).isPresent()
                || listener.own(SecurityKeys.PRINCIPAL_RULES).isPresent();
    }

    private ListenerSecurity admin(
            List<ListenerSecurity> clients, Optional<ListenerSecurity> registry) {
        ListenerSettings listener = new ListenerSettings(settings, ADMIN_HTTP);
        SecurityProtocol protocol = protocols.get(ADMIN_HTTP);
        if (protocol == null) {
            List<ListenerSecurity> others = new ArrayList<>(clients);
            registry.filter(one -> protocols.containsKey(SCHEMA_REGISTRY)).ifPresent(others::add);
            SaslRules sasl = saslOfAny(others).onHttp(listener);
            Optional<CertificateNaming> naming =
                    others.stream()
                            .map(one -> one.logins().certificates())
                            .filter(rules -> rules.nameClients() && rules.hasNodeTrust())
                            .flatMap(rules -> rules.naming().stream())
                            .findFirst();
            Demand otherwise = naming.isPresent() ? Demand.REQUESTED : nodeDemand;
            Demand demand = demandOfHttp(sasl, others);
            return onAdminPort(sasl, demand == Demand.REQUIRED ? demand : otherwise, naming);
        }
        boolean hasTls = hasNodeTls && !settings.get(NodeKeys.ADMIN_LISTENER).isLoopback();
        if (protocol.hasTls() != hasTls) {
            throw config(
                    "INVALID_CONFIG",
                    MAP
                            + " has "
                            + ADMIN_HTTP
                            + ":"
                            + protocol
                            + ", but admin.listener has TLS exactly if tls.cert is set and it is"
                            + " not on loopback",
                    hasTls ? "use SSL or SASL_SSL" : "use PLAINTEXT or SASL_PLAINTEXT");
        }
        Demand demand =
                settings.find(SecurityKeys.CLIENT_AUTH)
                        .filter(shared -> !protocol.hasSasl())
                        .map(SecurityResolver::demand)
                        .orElse(nodeDemand);
        return onAdminPort(
                sasl(listener, protocol).onHttp(listener),
                hasTls ? demand : Demand.NONE,
                protocol.hasSasl()
                        ? Optional.empty()
                        : Optional.of(CertificateNaming.of(listener)));
    }

    /** Its TLS, if any, is the node's. Every request carries its credential, so none lasts. */
    private ListenerSecurity onAdminPort(
            SaslRules sasl, Demand demand, Optional<CertificateNaming> naming) {
        CertificateRules certificates = new CertificateRules(demand, naming, hasNodeTls);
        return new ListenerSecurity(
                ADMIN_HTTP, Optional.empty(), new LoginRules(sasl, certificates, Duration.ZERO));
    }

    /** Leaves out a login that needs a certificate too, unless the port will require one. */
    private SaslRules saslOfAny(List<ListenerSecurity> listeners) {
        SaslRules sufficient = saslWithoutCertificate(listeners);
        if (anyNeedsLoginAndCertificate(listeners) && sufficient.isEnabled()) {
            return sufficient;
        }
        return listeners.stream().map(one -> one.logins().sasl()).reduce(nodeSasl, SaslRules::plus);
    }

    private static SaslRules saslWithoutCertificate(List<ListenerSecurity> listeners) {
        return listeners.stream()
                .map(ListenerSecurity::logins)
                .filter(logins -> !logins.certificates().areRequired())
                .map(LoginRules::sasl)
                .reduce(SaslRules.NONE, SaslRules::plus);
    }

    private static boolean anyNeedsLoginAndCertificate(List<ListenerSecurity> listeners) {
        return listeners.stream()
                .map(ListenerSecurity::logins)
                .anyMatch(
                        logins -> logins.sasl().isEnabled() && logins.certificates().areRequired());
    }

    /** An HTTP port that the map does not name must not be a way around the other listeners. */
    private Demand demandOfHttp(SaslRules sasl, List<ListenerSecurity> others) {
        long requiring =
                others.stream().filter(one -> one.logins().certificates().areRequired()).count();
        boolean isRequired =
                nodeDemand == Demand.REQUIRED
                        || requiring == others.size()
                        || (requiring > 0 && !sasl.isEnabled())
                        || (anyNeedsLoginAndCertificate(others)
                                && !saslWithoutCertificate(others).isEnabled());
        return isRequired ? Demand.REQUIRED : Demand.NONE;
    }

    private static Demand demand(String text) {
        return Demand.valueOf(text.toUpperCase(Locale.ROOT));
    }
}
