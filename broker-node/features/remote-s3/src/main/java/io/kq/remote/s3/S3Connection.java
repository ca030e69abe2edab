package io.kq.remote.s3;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.useragent.BusinessMetricFeatureId;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * The SDK's client, created at the first request: finding the region and the credentials may take
 * requests of its own, which must neither delay nor fail a node's start. Any thread.
 */
final class S3Connection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(S3Connection.class);

    private static final int ATTEMPTS = 3;
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    private record Opened(S3Client client, AwsCredentialsProvider credentials) {}

    private final BucketAccess access;
    private final AtomicReference<String> credentialSource = new AtomicReference<>("");

    /** Written under this object's lock. */
    private volatile @Nullable Opened opened;

    S3Connection(BucketAccess access) {
        this.access = access;
    }

    /** The client, once it has credentials. Blocking. */
    S3Client client() throws ObjectStoreException {
        Opened known = opened;
        Opened current = known == null ? open() : known;
        try {
            String source = current.credentials().resolveCredentials().providerName().orElse("");
            // The SDK skips a source that fails, so a pod can end up with its host's role.
            if (!credentialSource.getAndSet(source).equals(source)) {
                LOG.info("Found credentials for remote storage source={}", readable(source));
            }
        } catch (RuntimeException e) {
            if (access.credentialsFile().isPresent()) {
                throw new ObjectStoreException(
                        Kind.CREDENTIALS,
                        "remote.storage.credentials.file="
                                + access.credentialsFile().get()
                                + " has no usable profile: it needs [default] with"
                                + " aws_access_key_id and aws_secret_access_key",
                        e);
            }
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    "there are no credentials for remote storage: set remote.storage.access.key"
                            + " and remote.storage.secret.key, or provide them as the AWS SDK"
                            + " expects (environment, web identity, profile or role)",
                    e);
        }
        return current.client();
    }

    /** The SDK names a source by the codes of its User-Agent header, such as "g". */
    static String readable(String codes) {
        Map<String, String> names = new HashMap<>();
        for (BusinessMetricFeatureId id : BusinessMetricFeatureId.values()) {
            names.put(id.value(), id.name().toLowerCase(Locale.ROOT).replace("credentials_", ""));
        }
        names.put(BusinessMetricFeatureId.CREDENTIALS_CODE.value(), "settings");
        return Stream.of(codes.split(",", -1))
                .map(code -> names.getOrDefault(code, code))
                .collect(Collectors.joining(","));
    }

    private synchronized Opened open() throws ObjectStoreException {
        Opened known = opened;
        if (known != null) {
            return known;
        }
        try {
            Opened created = create();
            opened = created;
            return created;
        } catch (RuntimeException e) {
            throw new ObjectStoreException(
                    Kind.REJECTED,
                    "the AWS SDK rejects its profile files or environment: " + e.getMessage(),
                    e);
        }
    }

    private Opened create() throws ObjectStoreException {
        Region region = region();
        AwsCredentialsProvider credentials = credentials();
        S3ClientBuilder builder =
                S3Client.builder()
                        .region(region)
                        .credentialsProvider(credentials)
                        .putAuthScheme(new ChecksumAuthScheme())
                        .httpClientBuilder(http())
                        .forcePathStyle(access.pathStyle())
                        // Google Cloud Storage and Ceph reject the SDK's default checksums and
                        // chunked encoding. A put has its checksum in a header instead.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                        .overrideConfiguration(client ->
                                client.retryStrategy(
                                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                                .maxAttempts(ATTEMPTS)
                                                .build()));
        access.endpoint().ifPresent(builder::endpointOverride);
        return new Opened(builder.build(), credentials);
    }

    private Region region() throws ObjectStoreException {
        if (access.region().isPresent()) {
            return Region.of(access.region().get());
        }
        if (access.endpoint().isPresent()) {
            return Region.US_EAST_1;
        }
        try {
            return DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkException e) {
            throw new ObjectStoreException(
                    Kind.REJECTED,
                    "the region of the bucket is unknown: set remote.storage.region",
                    e);
        }
    }

    private AwsCredentialsProvider credentials() {
        // Files are read for each request: a mounted secret can change without a newer timestamp.
        if (access.credentialsFile().isPresent()) {
            Path file = access.credentialsFile().get();
            return ProfileCredentialsProvider.builder()
                    .profileFile(() ->
                            ProfileFile.builder()
                                    .type(ProfileFile.Type.CREDENTIALS)
                                    .content(file)
                                    .build())
                    .build();
        }
        if (access.keys().isEmpty()) {
            return DefaultCredentialsProvider.builder()
                    .profileFile(ProfileFile::defaultProfileFile)
                    .build();
        }
        BucketAccess.Keys keys = access.keys().get();
        return StaticCredentialsProvider.create(
                AwsBasicCredentials.create(keys.accessKeyId(), keys.secretAccessKey()));
    }

    private UrlConnectionHttpClient.Builder http() {
        // Half of the time, so that a dead connection is retried within the request's timeout.
        UrlConnectionHttpClient.Builder http =
                UrlConnectionHttpClient.builder()
                        .connectionTimeout(access.timeout().dividedBy(4))
                        .socketTimeout(access.timeout().dividedBy(2));
        if (access.endpoint().map(URI::getHost).filter(LOOPBACK::contains).isPresent()) {
            // The SDK would send even these requests to the proxy of the environment.
            http.proxyConfiguration(
                    ProxyConfiguration.builder()
                            .useSystemPropertyValues(false)
                            .useEnvironmentVariablesValues(false)
                            .build());
        }
        if (!access.trusted().isEmpty()) {
            http.tlsTrustManagersProvider(this::trustManagers);
        }
        return http;
    }

    private TrustManager[] trustManagers() {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate certificate : access.trusted()) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JVM has no trust store in memory", e);
        }
    }

    @Override
    public void close() {
        Opened current = opened;
        if (current != null) {
            current.client().close();
        }
    }
}
