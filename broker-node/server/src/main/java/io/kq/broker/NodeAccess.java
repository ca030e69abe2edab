package io.kq.broker;

import io.kq.broker.access.AccessConfig;
import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Authorizer;
import io.kq.broker.access.OidcClient;
import io.kq.broker.access.SignOuts;
import io.kq.broker.access.TokenVerifier;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.feature.HttpAccess;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.health.Finding;
import io.kq.broker.health.NodeReport;
import io.kq.broker.health.UserFindings;
import io.kq.broker.kafka.security.sasl.KafkaAuthenticator;
import io.kq.broker.kerberos.TicketVerifiers;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.SecuredListeners;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.login.PasswordVerifier;
import io.kq.broker.net.ListenerTls;
import io.kq.broker.net.PortTls;
import io.kq.broker.quota.ClientQuotas;
import io.kq.broker.request.AccessRecord;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.request.RequestPolicy;
import io.kq.broker.rpc.access.Authentication;
import io.kq.broker.rpc.access.ClientAccess;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpLimits;
import io.kq.broker.rpc.node.ControllerSignOuts;
import io.kq.broker.rpc.quota.QuotaGate;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.DecoySecret;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/**
 * Wires up authentication for each listener, and the ACLs, quotas and audit log that they share.
 */
final class NodeAccess {

    private final SecuredListeners listeners;

    private final PortTls tls;
    private final Optional<TokenVerifier> tokens;
    private final Optional<OidcClient> singleSignOn;
    private final Optional<PasswordVerifier> passwords;
    private final TicketVerifiers tickets;
    private final Map<String, ClientAuthenticator> ofClients = new HashMap<>();
    private final ClientAuthenticator ofAdmin;
    private final Clock clock;
    private final OpenLogins logins;
    private final RequestPolicy policy;
    private final QuotaGate quotaGate;

    /**
     * Reads the token signing keys and the keytabs, if any are configured.
     *
     * @throws io.kq.broker.config.StartRefusedException they cannot be used
     */
    NodeAccess(NodeContext node, PortTls tls, LogTraffic traffic, StopSequence stop) {
        AccessConfig config = node.config().access();
        MetadataSource metadata = node.metadata();
        NodeEnvironment environment = node.environment();
        SignOuts signOuts = new ControllerSignOuts(node.controller(), metadata);
        this.listeners = config.listeners();
        this.tls = tls;

        clock = environment.clock();
        AuditLog audit = new AuditLog(clock);
        tokens = config.tokens().map(rules -> TokenVerifier.open(rules, clock));
        singleSignOn =
                config.singleSignOn()
                        .map(oidc -> new OidcClient(oidc, signOuts, metadata::image, clock));
        passwords =
                config.passwords()
                        ? Optional.of(
                                new PasswordVerifier(
                                        user -> metadata.image().users().of(user).values(),
                                        () ->
                                                metadata.image()
                                                        .users()
                                                        .decoySecret()
                                                        .map(DecoySecret::key),
                                        clock,
                                        RandomSource.secure()))
                        : Optional.empty();
        tickets =
                TicketVerifiers.open(
                        node.config().settings(), listeners, node.config().dataDirectory(), clock);
        stop.add(Stage.REST, "Kerberos", tickets);
        for (ListenerSecurity listener : listeners.clients()) {
            ofClients.put(
                    listener.name(), authenticator(listener, trust(tls.client(listener.name()))));
        }
        ofAdmin = adminAuthenticator();
        logins = new OpenLogins(clock);
        policy =
                new RequestPolicy(
                        config.authorizes()
                                ? Optional.of(
                                        new Authorizer(
                                                () -> metadata.image().acls(),
                                                config.superUsers(),
                                                config.allowsIfNoAcl(),
                                                () ->
                                                        config.groupsApply(
                                                                metadata.image().cluster()),
                                                () ->
                                                        config.rangesApply(
                                                                metadata.image().cluster())))
                                : Optional.empty(),
                        new AccessRecord(audit),
                        new ClientQuotas(() -> metadata.image().quotas(), clock),
                        traffic,
                        NodeClients.start(node, stop),
                        clock);
        AccessUpkeep upkeep = new AccessUpkeep(ofAdmin::isValid, logins, audit);
        stop.add(Stage.REST, "access", upkeep);
        upkeep.refresh(verifiers(), policy.record());
        upkeep.refresh(tickets);
        EventLoop timers = EventLoop.start("kq-quotas", environment.faults());
        // Stopped before the sockets, because its timers make them read again.
        stop.add(Stage.PARTITIONS, "quotas", timers);
        quotaGate = new QuotaGate(policy, timers);
    }

    private List<TokenVerifier> verifiers() {
        return Stream.concat(tokens.stream(), singleSignOn.map(OidcClient::verifier).stream())
                .toList();
    }

    private ClientAuthenticator adminAuthenticator() {
        return new ClientAuthenticator(
                tokens,
                singleSignOn.map(OidcClient::verifier),
                passwords,
                tickets.of(listeners.admin()),
                listeners.admin().logins(),
                tls::nodeTrusts,
                clock);
    }

    NodeReport addFindings(NodeReport report) {
        int nodeId = report.nodeId();
        List<Finding> findings = new ArrayList<>();
        verifiers().stream()
                .flatMap(verifier -> verifier.problem().stream())
                .forEach(cause -> findings.add(UserFindings.ofTokenKeys(nodeId, cause)));
        tickets.problems().forEach(cause -> findings.add(UserFindings.ofKeytab(nodeId, cause)));
        tickets.missingKeys()
                .forEach(cause -> findings.add(UserFindings.ofOutdatedKeytab(nodeId, cause)));
        return report.withFindings(findings);
    }

    private ClientAuthenticator authenticator(
            ListenerSecurity listener, Predicate<SSLSession> trust) {
        return new ClientAuthenticator(
                tokens,
                Optional.empty(),
                passwords,
                tickets.of(listener),
                listener.logins(),
                trust,
                clock);
    }

    private static Predicate<SSLSession> trust(Optional<ListenerTls> tls) {
        return session -> tls.isPresent() && tls.get().trusts(session);
    }

    /** The failed authentications and denials since the start. */
    AccessRecord record() {
        return policy.record();
    }

    RequestPolicy policy() {
        return policy;
    }

    ClientAccess grpcClients() {
        return new ClientAccess(new Authentication(ofClients, ofAdmin), logins, policy);
    }

    HttpAccess http(Settings settings, HttpLimits limits, BooleanSupplier caughtUp) {
        Set<String> domains = settings.get(NodeKeys.HTTP_ALLOWED_HOSTS);
        AllowedHosts adminHosts =
                new AllowedHosts(settings.get(NodeKeys.ADMIN_LISTENER).isLoopback(), domains);
        return new HttpAccess(
                new HttpAccess.Port(ofAdmin, tls::nodeTrusts, adminHosts),
                settings.find(SchemaKeys.LISTENER)
                        .map(address -> new AllowedHosts(address.isLoopback(), domains))
                        .map(this::registryPort),
                singleSignOn,
                limits,
                caughtUp);
    }

    private HttpAccess.Port registryPort(AllowedHosts hosts) {
        Predicate<SSLSession> trust = trust(tls.registry());
        return new HttpAccess.Port(
                authenticator(listeners.registry().orElseThrow(), trust), trust, hosts);
    }

    QuotaGate grpcQuotas() {
        return quotaGate;
    }

    /** For Kafka connections. Its handlers have to be served along with it. */
    KafkaAuthenticator kafkaAuthenticator() {
        return new KafkaAuthenticator(ofClients, logins, policy);
    }
}
