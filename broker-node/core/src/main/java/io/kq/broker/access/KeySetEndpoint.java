package io.kq.broker.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetBasedJWKSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.Resource;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * {@code auth.jwks.url}: fetched periodically, and when a token names an unknown key (OpenID
 * Connect Core, 10.1.1). Nimbus caches and rate-limits, but it fetches on the calling thread; so
 * event loops only {@link #request} a key, and the thread that polls fetches it.
 */
final class KeySetEndpoint implements KeySetSource {

    /** How long a key that the issuer has withdrawn is still accepted. */
    static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** Nimbus allows two fetches in each such window. */
    static final Duration RATE_WINDOW = Duration.ofSeconds(10);

    static final int RESPONSE_BYTES_MAX = 1 << 20;

    private static final int TIMEOUT_MILLIS = 5_000;

    /** Untrusted clients choose key ids, of up to 8 KiB each. */
    private static final int KEY_IDS_MAX = 256;

    private final URI url;
    private final Clock clock;
    private final long startNanos;
    private final JWKSetSource<SecurityContext> source;

    /** Key ids that the next fetch will look for. Guarded by this. */
    private final Set<String> requested = new HashSet<>();

    /** Key ids that a fetch begun after their request did not find. Guarded by this. */
    private final Set<String> absent = new HashSet<>();

    /** Whether a token has asked for a fetch since the last one began. Guarded by this. */
    private boolean fetchWanted;

    /**
     * Does not contact the URL yet.
     *
     * @param ca the CAs of the URL's server; empty: the system trust store
     * @throws IOException that file is unusable
     */
    KeySetEndpoint(URI url, Optional<Path> ca, Clock clock) throws IOException {
        this.url = url;
        this.clock = clock;
        this.startNanos = clock.nanoTime();

        JWKSource<SecurityContext> built =
                JWKSourceBuilder.create(url.toURL(), new Retriever(trust(ca)))
                        .cache(MAX_AGE.toMillis(), TIMEOUT_MILLIS)
                        .refreshAheadCache(false)
                        .rateLimited(RATE_WINDOW.toMillis())
                        .build();
        // One level down, time is a parameter and the result is the whole set.
        this.source = ((JWKSetBasedJWKSource<SecurityContext>) built).getJWKSetSource();
    }

    static Optional<TlsCredentials> trust(Optional<Path> ca) throws IOException {
        return ca.isEmpty()
                ? Optional.empty()
                : Optional.of(TlsCredentials.ofClient(new TlsFiles(ca.get(), Optional.empty())));
    }

    /** Reads the CA file again if it was replaced. */
    static SSLSocketFactory socketFactory(TlsCredentials trust) throws IOException {
        synchronized (trust) {
            trust.refresh();
        }
        try {
            return trust.toHttp().getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM has no TLS", e);
        }
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofMillis(500);
    }

    @Override
    public synchronized boolean request(String keyId) {
        fetchWanted = true;
        if (absent.contains(keyId)) {
            return false;
        }
        if (requested.size() < KEY_IDS_MAX) {
            requested.add(keyId);
        }
        return true;
    }

    @Override
    public Optional<JWKSet> poll() throws IOException {
        boolean force;
        Set<String> sought;
        synchronized (this) {
            force = fetchWanted;
            sought = Set.copyOf(requested);
        }
        JWKSet keys;
        try {
            keys =
                    source.getJWKSet(
                            force
                                    ? JWKSetCacheRefreshEvaluator.forceRefresh()
                                    : JWKSetCacheRefreshEvaluator.noRefresh(),
                            Duration.ofNanos(clock.nanoTime() - startNanos).toMillis(),
                            null);
        } catch (RateLimitReachedException tooSoon) {
            return Optional.empty();
        } catch (KeySourceException e) {
            throw new IOException("cannot load a JSON Web Key Set from " + url + ": " + why(e), e);
        }
        if (force) {
            fetched(sought, keys);
        }
        return Optional.of(keys);
    }

    private synchronized void fetched(Set<String> sought, JWKSet keys) {
        if (absent.size() >= KEY_IDS_MAX) {
            absent.clear();
        }
        absent.addAll(sought);
        absent.removeIf(keyId -> keys.getKeyByKeyId(keyId) != null);
        requested.removeAll(sought);
        fetchWanted = !requested.isEmpty();
    }

    private static String why(KeySourceException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        // Several of these have only a host or a URL as their message.
        return cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }

    @Override
    public String toString() {
        return url.toString();
    }

    /** Nimbus' HTTP client, with a CA file that may be replaced. */
    private static final class Retriever extends DefaultResourceRetriever {

        private final Optional<TlsCredentials> trust;

        Retriever(Optional<TlsCredentials> trust) {
            super(TIMEOUT_MILLIS, TIMEOUT_MILLIS, RESPONSE_BYTES_MAX);
            this.trust = trust;
        }

        @Override
        public Resource retrieveResource(URL url) throws IOException {
            Resource resource = super.retrieveResource(url);
            return new Resource(
                    resource.getContent().replaceFirst("^\ufeff", ""), resource.getContentType());
        }

        @Override
        protected HttpURLConnection openHTTPConnection(URL url) throws IOException {
            HttpURLConnection connection = super.openHTTPConnection(url);
            // The JDK keeps the scheme across redirects, so only plain HTTP could be led astray.
            connection.setInstanceFollowRedirects(connection instanceof HttpsURLConnection);
            if (connection instanceof HttpsURLConnection https && trust.isPresent()) {
                https.setSSLSocketFactory(socketFactory(trust.get()));
            }
            return connection;
        }
    }
}
