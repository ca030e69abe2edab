package io.kq.broker.access;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.StartRefusedException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code auth.jwks.url} through rotations and outages of the identity provider. */
class KeySetEndpointIT {

    private static final Path PEM = Path.of("../../protocol/src/test/resources/pem");

    private final ManualClock clock = new ManualClock();
    private final TokenIssuer first = TokenIssuer.make("first");
    private final TokenIssuer second = TokenIssuer.make("second");
    private KeySetServer provider;
    private TokenVerifier verifier;

    @BeforeEach
    void start() throws IOException {
        provider = KeySetServer.http();
        provider.publish(first);
        verifier = open(provider, Optional.empty());
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private TokenVerifier open(KeySetServer server, Optional<Path> ca) {
        return TokenVerifier.open(
                new TokenRules(
                        server.url(),
                        ca,
                        TokenIssuer.ISSUER,
                        TokenIssuer.AUDIENCE,
                        "sub",
                        "aud",
                        "groups"),
                clock);
    }

    private String token(TokenIssuer issuer) {
        return issuer.token("alice", clock.epochMillis() + Duration.ofHours(1).toMillis());
    }

    private void assertAccepted(TokenIssuer issuer) {
        assertThat(verifier.verify(token(issuer)).principal().name()).isEqualTo("alice");
    }

    private void assertRejected(TokenIssuer issuer, ErrorCode code) {
        assertThatThrownBy(() -> verifier.verify(token(issuer)))
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void unknownKeyIsFetchedWhileTheClientRetries() {
        assertThat(verifier.refresh()).isTrue();
        provider.publish(first, second);
        assertThat(verifier.refresh()).isFalse();

        assertRejected(second, ErrorCode.NOT_READY);
        assertThat(provider.requests()).isEqualTo(1);
        assertThat(verifier.refresh()).isTrue();

        assertAccepted(first);
        assertAccepted(second);
        assertThat(provider.requests()).isEqualTo(2);
    }

    @Test
    void keyThatTheProviderDoesNotHaveIsRejectedUntilItIsPublished() {
        verifier.refresh();
        assertRejected(second, ErrorCode.NOT_READY);
        assertThat(verifier.refresh()).isFalse();
        assertRejected(second, ErrorCode.UNAUTHENTICATED);

        provider.publish(second);
        clock.advance(KeySetEndpoint.RATE_WINDOW);
        assertThat(verifier.refresh()).isTrue();
        assertAccepted(second);
    }

    @Test
    void fetchesAreRateLimitedAndARotationMeanwhileIsNotFatal() {
        verifier.refresh();
        for (int i = 0; i < 10; i++) {
            assertRejected(TokenIssuer.make("unknown-" + i), ErrorCode.NOT_READY);
            verifier.refresh();
        }
        provider.publish(first, second);
        assertRejected(second, ErrorCode.NOT_READY);
        verifier.refresh();
        assertRejected(second, ErrorCode.NOT_READY);
        assertThat(provider.requests()).isEqualTo(2);
        assertThat(verifier.refusesNewer()).isFalse();

        clock.advance(KeySetEndpoint.RATE_WINDOW);
        verifier.refresh();
        assertAccepted(second);
    }

    @Test
    void withdrawnKeyStopsWorkingEvenForCachedTokens() {
        verifier.refresh();
        String token = token(first);
        assertThat(verifier.holds(token)).isTrue();

        provider.publish(second);
        clock.advance(KeySetEndpoint.MAX_AGE.plusMillis(1));

        assertThat(verifier.refresh()).isTrue();
        assertThat(verifier.holds(token)).isFalse();
    }

    @Test
    void outageKeepsTheLastKeys() {
        verifier.refresh();
        provider.respond(500, "down");
        assertOutageIsSurvived();
        provider.respond(200, "<html>maintenance</html>");
        assertOutageIsSurvived();
        provider.respond(200, "{\"keys\":[]}" + " ".repeat(KeySetEndpoint.RESPONSE_BYTES_MAX));
        assertOutageIsSurvived();
        provider.respond(302, "moved");
        assertOutageIsSurvived();

        provider.publish(first, second);
        clock.advance(KeySetEndpoint.RATE_WINDOW);
        assertThat(verifier.refresh()).isTrue();
        assertThat(verifier.refusesNewer()).isFalse();
        assertAccepted(second);
    }

    private void assertOutageIsSurvived() {
        int before = provider.requests();
        clock.advance(Duration.ofDays(1));
        for (int i = 0; i < 5; i++) {
            assertThat(verifier.refresh()).isFalse();
            assertThat(verifier.refusesNewer()).isTrue();
        }
        assertThat(provider.requests() - before).isEqualTo(2);
        assertAccepted(first);
        assertRejected(second, ErrorCode.NOT_READY);
    }

    @Test
    void nodeStartsDuringAnOutageAndRecovers() {
        provider.respond(503, "down");
        assertThat(verifier.refresh()).isFalse();
        assertRejected(first, ErrorCode.NOT_READY);

        provider.publish(first);
        assertThat(verifier.refresh()).isTrue();
        assertAccepted(first);
    }

    @Test
    void verificationDoesNotWaitForAFetch() {
        verifier.refresh();
        clock.advance(KeySetEndpoint.MAX_AGE.plusMillis(1));
        CompletableFuture<Void> response = provider.stall();
        CompletableFuture<Boolean> fetch = CompletableFuture.supplyAsync(verifier::refresh);
        eventually("the fetch reaches the provider", () -> provider.requests() >= 2);

        assertAccepted(first);
        assertRejected(second, ErrorCode.NOT_READY);

        response.complete(null);
        assertThat(fetch.join()).isFalse();
        // That fetch began before the token arrived, so it says nothing about its key.
        assertRejected(second, ErrorCode.NOT_READY);
    }

    @Test
    void httpsServerMustBeCertifiedByTheCaFile() throws Exception {
        Path ca = PEM.resolve("public-ca.pem");
        TlsFiles.Own own = new TlsFiles.Own(PEM.resolve("public.pem"), PEM.resolve("public.pem"));
        TlsCredentials credentials = TlsCredentials.ofClient(new TlsFiles(ca, Optional.of(own)));
        try (KeySetServer secured = KeySetServer.https(credentials.forHttp())) {
            secured.publish(first);
            verifier = open(secured, Optional.of(ca));
            assertThat(verifier.refresh()).isTrue();
            assertAccepted(first);

            Optional<Path> another = Optional.of(PEM.resolve("ca.pem"));
            assertThatIOException()
                    .isThrownBy(new KeySetEndpoint(secured.url(), another, clock)::poll)
                    .withMessageContaining("SSLHandshakeException");
            assertThatIOException()
                    .isThrownBy(new KeySetEndpoint(secured.url(), Optional.empty(), clock)::poll)
                    .withMessageContaining("SSLHandshakeException");
            assertThatThrownBy(() -> open(secured, Optional.of(PEM.resolve("missing.pem"))))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining("missing.pem");
        }
    }
}
