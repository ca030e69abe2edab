package io.kq.broker.kafka.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.access.TokenIssuer;
import io.kq.broker.access.TokenRules;
import io.kq.broker.access.TokenVerifier;
import io.kq.broker.config.SaslMechanism;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.listener.SaslRules;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.Authenticators;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.login.PasswordVerifier;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SaslSessionTest {

    private static final TokenIssuer ISSUER = TokenIssuer.make();
    private static final ScramCredential SECRET =
            ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_256, "secret", 4096);

    private final ManualClock clock = new ManualClock();
    private final OpenLogins logins = new OpenLogins(clock);
    private final TestConnection connection = new TestConnection();
    private final Map<String, Collection<ScramCredential>> users =
            new HashMap<>(Map.of("alice", List.of(SECRET)));
    private final PasswordVerifier passwords;
    private final ClientAuthenticator secured;

    SaslSessionTest(@TempDir Path directory) {
        TokenRules rules =
                new TokenRules(
                        ISSUER.publish(directory.resolve("keys")).toUri(),
                        Optional.empty(),
                        TokenIssuer.ISSUER,
                        TokenIssuer.AUDIENCE,
                        "sub",
                        "aud",
                        "groups");
        passwords =
                new PasswordVerifier(
                        user -> users.getOrDefault(user, List.of()),
                        Optional::empty,
                        clock,
                        RandomSource.seeded(1));
        secured =
                Authenticators.of(
                        Optional.of(TokenVerifier.open(rules, clock)),
                        Optional.of(passwords),
                        clock);
    }

    /** A plaintext connection that only remembers why it was closed. */
    private static final class TestConnection implements KafkaConnection {

        private final List<String> disconnects = new ArrayList<>();

        @Override
        public String listenerName() {
            return "CLIENT";
        }

        @Override
        public InetSocketAddress remoteAddress() {
            return InetSocketAddress.createUnresolved("client", 1);
        }

        @Override
        public Optional<SSLSession> tlsSession() {
            return Optional.empty();
        }

        @Override
        public ScheduledExecutorService eventLoop() {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> T state(Class<T> type, Supplier<T> create) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void disconnect(String reason) {
            disconnects.add(reason);
        }
    }

    private SaslSession after(String mechanism) {
        SaslSession session = new SaslSession(connection, secured, logins, clock);
        assertThat(session.handshake(mechanism, true)).isEqualTo(Errors.NONE);
        return session;
    }

    private String token(String user) {
        return ISSUER.token(user, clock.epochMillis() + Duration.ofHours(1).toMillis());
    }

    private static byte[] bearer(String token) {
        return ("n,,\u0001auth=Bearer " + token + "\u0001\u0001").getBytes(UTF_8);
    }

    private static void assertAdmitsNothing(SaslSession session) {
        assertThatThrownBy(session::identify).isInstanceOf(AuthenticationException.class);
    }

    @Test
    void nothingIsAdmittedBeforeTheExchangeEnds() throws AuthenticationException {
        SaslSession fresh = new SaslSession(connection, secured, logins, clock);
        assertThat(fresh.isAuthenticated()).isFalse();
        assertAdmitsNothing(fresh);

        SaslSession scram = after("SCRAM-SHA-256");
        assertAdmitsNothing(scram);
        assertThat(scram.evaluate("n,,n=alice,r=nonce".getBytes(UTF_8)).identity()).isEmpty();
        assertThat(scram.isAuthenticated()).isFalse();
        assertAdmitsNothing(scram);
    }

    @Test
    void reauthenticationHasTheSizeLimitOfTheFirstLogin() throws AuthenticationException {
        SaslSession session = after("OAUTHBEARER");
        String token = token("alice");
        session.evaluate(bearer(token));
        assertThat(session.handshake("OAUTHBEARER", true)).isEqualTo(Errors.NONE);
        byte[] padded = bearer(token + "\u0001x".repeat(SaslSession.MESSAGE_BYTES_MAX / 2));

        assertThatThrownBy(() -> session.evaluate(padded))
                .isInstanceOf(AuthenticationException.class)
                .hasMessageContaining("the maximum is 131072");
        assertAdmitsNothing(session);
    }

    @Test
    void anOpenNodeOffersNoMechanismAndAFailedHandshakeIsNotAnonymous()
            throws AuthenticationException {
        ClientAuthenticator open = Authenticators.of(Optional.empty(), Optional.empty(), clock);
        assertThat(new SaslSession(connection, open, logins, clock).identify().principal())
                .isEqualTo(Principal.ANONYMOUS);

        SaslSession session = new SaslSession(connection, open, logins, clock);
        assertThat(session.handshake("PLAIN", true)).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM);
        assertAdmitsNothing(session);
    }

    @Test
    void plainTakesAPasswordOrAToken() throws AuthenticationException {
        SaslSession password = after("PLAIN");
        password.evaluate("alice\0alice\0secret".getBytes(UTF_8));
        assertThat(password.identify().principal()).hasToString("User:alice");

        SaslSession token = after("PLAIN");
        token.evaluate(("root\0root\0" + token("bob")).getBytes(UTF_8));
        assertThat(token.identify().principal()).as("the token decides").hasToString("User:bob");
    }

    @Test
    void nobodyActsAsAnotherUser() {
        assertThatThrownBy(() -> after("PLAIN").evaluate("root\0alice\0secret".getBytes(UTF_8)))
                .hasMessageContaining("authorization id");
        byte[] bearer =
                ("n,a=root,\u0001auth=Bearer " + token("bob") + "\u0001\u0001").getBytes(UTF_8);
        assertThatThrownBy(() -> after("OAUTHBEARER").evaluate(bearer))
                .hasMessageContaining("authorization id");
        assertThatThrownBy(() ->
                        after("SCRAM-SHA-256").evaluate("n,a=root,n=alice,r=x".getBytes(UTF_8)))
                .hasMessageContaining("authorization id");
        assertThatThrownBy(() ->
                        after("SCRAM-SHA-256")
                                .evaluate("n,,n=alice,r=x,tokenauth=true".getBytes(UTF_8)))
                .hasMessageContaining("delegation token");
    }

    @Test
    void aConnectionEndsWithItsTokenUnlessItAuthenticatesAgain() throws AuthenticationException {
        SaslSession session = after("OAUTHBEARER");
        Identity first = session.evaluate(bearer(token("bob"))).identity().orElseThrow();
        assertThat(session.lifetimeMillis(first)).isBetween(3_600_000L, 3_630_000L);

        clock.advance(Duration.ofMinutes(50));
        assertThat(session.handshake("OAUTHBEARER", true)).isEqualTo(Errors.NONE);
        assertThat(session.isAuthenticated()).isTrue();
        assertAdmitsNothing(session);
        session.evaluate(bearer(token("bob")));
        clock.advance(Duration.ofMinutes(50));
        logins.endExpired();
        assertThat(session.identify().principal()).hasToString("User:bob");
        assertThat(connection.disconnects).isEmpty();

        clock.advance(Duration.ofMinutes(11));
        assertAdmitsNothing(session);
        logins.endExpired();
        assertThat(connection.disconnects).containsExactly("its token has expired");
    }

    @Test
    void reauthenticationChangesNeitherPrincipalNorMechanism() throws AuthenticationException {
        SaslSession session = after("OAUTHBEARER");
        session.evaluate(bearer(token("bob")));
        session.handshake("OAUTHBEARER", true);
        assertThatThrownBy(() -> session.evaluate(bearer(token("root"))))
                .hasMessageContaining("from User:bob to User:root");
        assertAdmitsNothing(session);

        SaslSession other = after("OAUTHBEARER");
        other.evaluate(bearer(token("bob")));
        assertThat(other.handshake("PLAIN", true)).isEqualTo(Errors.ILLEGAL_SASL_STATE);
        assertAdmitsNothing(other);
    }

    @Test
    void aDeletedUserIsAdmittedNoMoreAndAClosedSessionIsNotWatched()
            throws AuthenticationException {
        SaslSession session = after("PLAIN");
        session.evaluate("\0alice\0secret".getBytes(UTF_8));
        users.clear();
        assertAdmitsNothing(session);
        session.close();
        logins.endUnless(secured::isValid);
        assertThat(connection.disconnects).isEmpty();
    }

    @Test
    void theLongestScramNameDoesNotOverflowTheStack() throws AuthenticationException {
        String name = "a".repeat(ScramExchange.MESSAGE_BYTES_MAX - "n,,n=,r=x".length());
        assertThat(
                        after("SCRAM-SHA-256")
                                .evaluate(("n,,n=" + name + ",r=x").getBytes(UTF_8))
                                .challenge())
                .isNotEmpty();
        assertThatThrownBy(() ->
                        after("SCRAM-SHA-256").evaluate(("n,,n=" + name + ",r=xx").getBytes(UTF_8)))
                .hasMessageContaining("the maximum is 1024");
    }

    /** Each message is made of the pieces that the parsers look for, but never a valid secret. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "OAUTHBEARER", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void malformedMessagesFailCleanlyAndAuthenticateNobody(String mechanism) {
        List<String> pieces =
                List.of(
                        "n,,",
                        "n=",
                        "alice",
                        ",r=",
                        "c=biws",
                        ",p=",
                        "AAAA",
                        "=",
                        "=2C",
                        ",",
                        "\0",
                        "\u0001",
                        "auth=Bearer ",
                        "eyJ",
                        ".",
                        "e30",
                        "bnVsbA",
                        "ü",
                        " ");
        for (long seed = 0; seed < 500; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            Supplier<String> noise =
                    () ->
                            IntStream.range(0, random.nextInt(8))
                                    .mapToObj(i -> pieces.get(random.nextInt(pieces.size())))
                                    .collect(Collectors.joining());
            String start =
                    List.of("", "\0alice\0", "n,,\u0001auth=Bearer ", "n,,n=alice,r=x")
                            .get(random.nextInt(4));
            SaslSession session = after(mechanism);
            assertThatThrownBy(
                            () -> {
                                String challenge =
                                        new String(
                                                session.evaluate(
                                                                (start + noise.get())
                                                                        .getBytes(UTF_8))
                                                        .challenge(),
                                                UTF_8);
                                session.evaluate(
                                        ("c=biws,"
                                                        + challenge.split(",", 2)[0]
                                                        + ",p="
                                                        + noise.get())
                                                .getBytes(UTF_8));
                            })
                    .as("seed " + seed)
                    .isInstanceOf(AuthenticationException.class);
            assertAdmitsNothing(session);
        }
    }

    private ClientAuthenticator offering(SaslMechanism mechanism, Duration lifetime) {
        return Authenticators.of(
                Optional.empty(),
                Optional.of(passwords),
                SaslRules.of(List.of(mechanism)),
                lifetime,
                clock);
    }

    private static long logInAsAlice(SaslSession session) throws AuthenticationException {
        assertThat(session.handshake("PLAIN", true)).isEqualTo(Errors.NONE);
        return session.lifetimeMillis(
                session.evaluate("\0alice\0secret".getBytes(UTF_8)).identity().orElseThrow());
    }

    @Test
    void aLoginLastsForTheListenersLifetimeFromEachReauthentication()
            throws AuthenticationException {
        SaslSession session =
                new SaslSession(
                        connection,
                        offering(SaslMechanism.PLAIN, Duration.ofMinutes(1)),
                        logins,
                        clock);
        assertThat(logInAsAlice(session)).isEqualTo(60_000);
        clock.advance(Duration.ofMinutes(5));
        logins.endExpired();
        assertThat(connection.disconnects).as("an idle connection stays open").isEmpty();

        assertThat(logInAsAlice(session)).isEqualTo(60_000);
        clock.advance(Duration.ofSeconds(59));
        assertThat(session.identify().principal().name()).isEqualTo("alice");
        clock.advance(Duration.ofSeconds(1));
        assertThatThrownBy(session::identify).hasMessageContaining("connections.max.reauth.ms");
    }

    @Test
    void aPlainPasswordNeedsACredentialOfTheListenersMechanism() throws AuthenticationException {
        assertThat(
                        offering(SaslMechanism.SCRAM_SHA_256, Duration.ZERO)
                                .byPassword("alice", "secret", "client")
                                .principal()
                                .name())
                .isEqualTo("alice");
        assertThatThrownBy(() ->
                        offering(SaslMechanism.SCRAM_SHA_512, Duration.ZERO)
                                .byPassword("alice", "secret", "client"))
                .isInstanceOf(AuthenticationException.class);
    }
}
