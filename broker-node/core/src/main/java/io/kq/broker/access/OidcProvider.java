package io.kq.broker.access;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID Connect provider's endpoints and signing keys. The thread that polls the keys also
 * discovers the endpoints, so a node starts while the provider is down.
 */
final class OidcProvider implements KeySetSource {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private record Discovered(OIDCProviderMetadata metadata, KeySetEndpoint keys) {}

    private final TokenRules rules;
    private final Optional<TlsCredentials> trust;
    private final Clock clock;
    private volatile @Nullable Discovered discovered;

    /** Polling thread only. */
    private long nextAttemptNanos;

    OidcProvider(TokenRules rules, Clock clock) throws IOException {
        this.rules = rules;
        this.trust = KeySetEndpoint.trust(rules.keysCa());
        this.clock = clock;
        this.nextAttemptNanos = clock.nanoTime();
    }

    /** Empty until the discovery has succeeded. Any thread. */
    Optional<OIDCProviderMetadata> metadata() {
        return Optional.ofNullable(discovered).map(Discovered::metadata);
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofMillis(500);
    }

    @Override
    public Optional<JWKSet> poll() throws IOException {
        Discovered known = discovered;
        if (known == null) {
            if (clock.nanoTime() - nextAttemptNanos < 0) {
                return Optional.empty();
            }
            nextAttemptNanos = clock.nanoTime() + RETRY_INTERVAL.toNanos();
            OIDCProviderMetadata metadata = discover();
            known =
                    new Discovered(
                            metadata,
                            new KeySetEndpoint(metadata.getJWKSetURI(), rules.keysCa(), clock));
            discovered = known;
        }
        return known.keys().poll();
    }

    @Override
    public boolean request(String keyId) {
        Discovered known = discovered;
        return known == null || known.keys().request(keyId);
    }

    private OIDCProviderMetadata discover() throws IOException {
        HTTPRequest request =
                new OIDCProviderConfigurationRequest(new Issuer(rules.issuer())).toHTTPRequest();
        OIDCProviderMetadata metadata;
        try {
            HTTPResponse response = send(request);
            response.ensureStatusCode(HTTPResponse.SC_OK);
            metadata = OIDCProviderMetadata.parse(response.getBodyAsJSONObject());
        } catch (IOException | ParseException e) {
            throw new IOException(
                    String.format(
                            Locale.ROOT,
                            "cannot load %s (console.oidc.issuer): %s: %s",
                            request.getURL(),
                            e.getClass().getSimpleName(),
                            e.getMessage()),
                    e);
        }
        if (!metadata.getIssuer().getValue().equals(rules.issuer())) {
            throw new IOException(
                    String.format(
                            Locale.ROOT,
                            "console.oidc.issuer is %s, but the provider's issuer is %s",
                            rules.issuer(),
                            metadata.getIssuer()));
        }
        requireProtected("authorization_endpoint", metadata.getAuthorizationEndpointURI());
        requireProtected("token_endpoint", metadata.getTokenEndpointURI());
        requireProtected("jwks_uri", metadata.getJWKSetURI());
        if (metadata.getRevocationEndpointURI() != null) {
            requireProtected("revocation_endpoint", metadata.getRevocationEndpointURI());
        }
        return metadata;
    }

    private void requireProtected(String name, @Nullable URI endpoint) throws IOException {
        if (endpoint == null || !TokenRules.isProtected(endpoint)) {
            throw new IOException("the " + name + " of " + this + " is not https: " + endpoint);
        }
    }

    /** Blocks. Follows no redirect, because requests carry the client's secret. Any thread. */
    HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setFollowRedirects(false);
        request.setAccept("application/json");
        if (trust.isPresent()) {
            request.setSSLSocketFactory(KeySetEndpoint.socketFactory(trust.get()));
        }
        return request.send();
    }

    @Override
    public String toString() {
        return rules.issuer();
    }
}
