package io.kq.broker.config;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.protocol.rpc.tls.PemFile;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings of tiered storage; part of {@link KeyCatalog#ALL}. */
public final class RemoteKeys {

    public static final ConfigKey<StoreUrl> URL =
            ConfigKey.absent(
                    "remote.storage.url",
                    new ConfigType<>(ConfigType.URL, "", StoreUrl::parse),
                    "none: no tiered storage",
                    "Where topics with `remote.storage.enable` keep their older records:"
                            + " `s3://bucket/prefix`, or `file:///directory` for a directory that"
                            + " all nodes share. It must be the same on every node.");

    public static final ConfigKey<URI> ENDPOINT =
            ConfigKey.absent(
                    "remote.storage.endpoint",
                    new ConfigType<>(ConfigType.URL, "", RemoteKeys::endpoint),
                    "Amazon S3",
                    "The address of an S3-compatible server, such as"
                            + " `https://s3.example.com:9000`.");

    public static final ConfigKey<String> REGION =
            ConfigKey.absent(
                    "remote.storage.region",
                    new ConfigType<>("text", "", RemoteKeys::region),
                    "as the AWS SDK finds it; `us-east-1` with `remote.storage.endpoint`",
                    "The region of the bucket.");

    public static final ConfigKey<Boolean> PATH_STYLE =
            ConfigKey.absent(
                    "remote.storage.path.style",
                    ConfigType.flag(),
                    "true with `remote.storage.endpoint`, else false",
                    "Whether requests name the bucket in the path instead of the host name.");

    public static final ConfigKey<String> ACCESS_KEY =
            ConfigKey.absent(
                    "remote.storage.access.key",
                    ConfigType.secret(),
                    "as the AWS SDK finds it: environment, web identity, profile, container or"
                            + " instance role",
                    "The id of a static access key for the bucket.");

    public static final ConfigKey<String> SECRET_KEY =
            ConfigKey.absent(
                    "remote.storage.secret.key",
                    ConfigType.secret(),
                    "required with `remote.storage.access.key`",
                    "The secret of that access key.");

    public static final ConfigKey<String> CREDENTIALS_FILE =
            ConfigKey.absent(
                    "remote.storage.credentials.file",
                    ConfigType.text(),
                    "none",
                    "An AWS credentials file, in place of a static access key. The node reads it"
                            + " for each request, so its keys can be rotated without a restart.");

    public static final ConfigKey<String> TLS_CA =
            ConfigKey.absent(
                    "remote.storage.tls.ca",
                    ConfigType.text(),
                    "the JVM's trust store",
                    "A PEM file with the CAs to trust for `remote.storage.endpoint`.");

    public static final ConfigKey<Duration> REQUEST_TIMEOUT =
            ConfigKey.of(
                    "remote.storage.request.timeout",
                    ConfigType.duration(
                            Duration.ofMillis(100), Duration.ofMinutes(10), "100ms .. 10m"),
                    "20s",
                    "How long a request to the store may take, with its retries. A transfer gets"
                            + " another second for each MiB.");

    public static final ConfigKey<Long> CACHE_BYTES =
            ConfigKey.of(
                    "remote.storage.cache.bytes",
                    ConfigType.bytesOrShare(
                            MemoryPlan.PROCESS.heapBytes(), "the heap", 8 << 20, "at least 8MiB"),
                    "15%",
                    "The heap for downloaded records and indexes. The cache shares the memory of"
                            + " requests, and is smaller while they need it.");

    public static final ConfigKey<Integer> READ_THREADS =
            ConfigKey.of(
                    "remote.storage.read.threads",
                    ConfigType.integer(1, 256),
                    "16",
                    "How many downloads a node runs at the same time.");

    static final List<ConfigKey<?>> ALL =
            List.of(
                    URL,
                    ENDPOINT,
                    REGION,
                    PATH_STYLE,
                    ACCESS_KEY,
                    SECRET_KEY,
                    CREDENTIALS_FILE,
                    TLS_CA,
                    REQUEST_TIMEOUT,
                    CACHE_BYTES,
                    READ_THREADS,
                    TieringKeys.UPLOAD_INTERVAL,
                    TieringKeys.UPLOAD_THREADS,
                    TieringKeys.DELETED_TOPIC_RETENTION,
                    TieringKeys.DELETE_DELAY,
                    TieringKeys.BACKUP_INTERVAL,
                    TieringKeys.BACKUP_ENABLE,
                    TieringKeys.BACKUP_KEEP_DELETED,
                    TieringKeys.BACKUP_COMPACTION_WAIT,
                    TieringKeys.BACKUP_RETENTION,
                    TieringKeys.BACKUP_OFFSETS_EXCLUDE);

    private RemoteKeys() {}

    /**
     * Checks these settings against each other. It makes no request: a node starts without its
     * store.
     *
     * @throws StartRefusedException INVALID_CONFIG
     */
    public static void check(Settings settings) {
        Optional<StoreUrl> url = settings.find(URL);
        if (url.isEmpty()) {
            if (settings.get(TieringKeys.BACKUP_ENABLE)) {
                throw config(
                        "INVALID_CONFIG",
                        "remote.backup.enable=true needs an object store",
                        "set " + URL.name() + " on every node");
            }
            return;
        }
        if (settings.find(ACCESS_KEY).isPresent() != settings.find(SECRET_KEY).isPresent()) {
            throw config(
                    "INVALID_CONFIG",
                    "only one of " + ACCESS_KEY.name() + " and " + SECRET_KEY.name() + " is set",
                    "set both, or neither for the credentials that the AWS SDK finds");
        }
        checkCredentialsFile(settings);
        var _ = trusted(settings);
        if (!ObjectStores.canOpen(url.get())) {
            throw config(
                    "INVALID_CONFIG",
                    URL.name()
                            + "="
                            + url.get()
                            + " needs the S3 client, which the embedded node does not contain",
                    "use a file:/// URL here, or run a node of the distribution");
        }
    }

    /** How to reach the bucket of {@link #URL}. */
    public static BucketAccess access(Settings settings) {
        Optional<URI> endpoint = settings.find(ENDPOINT);
        return new BucketAccess(
                endpoint,
                settings.find(REGION),
                settings.find(PATH_STYLE).orElse(endpoint.isPresent()),
                settings.find(ACCESS_KEY)
                        .map(id -> new BucketAccess.Keys(id, settings.get(SECRET_KEY))),
                settings.get(REQUEST_TIMEOUT),
                settings.find(CREDENTIALS_FILE).map(Path::of),
                trusted(settings));
    }

    private static void checkCredentialsFile(Settings settings) {
        Optional<Path> file = settings.find(CREDENTIALS_FILE).map(Path::of);
        if (file.isPresent() && settings.find(ACCESS_KEY).isPresent()) {
            throw config(
                    "INVALID_CONFIG",
                    "both " + CREDENTIALS_FILE.name() + " and " + ACCESS_KEY.name() + " are set",
                    "remove one of them");
        }
        if (file.isPresent()
                && !(Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
            throw config(
                    "INVALID_CONFIG",
                    CREDENTIALS_FILE.name() + "=" + file.get() + " is not a readable file",
                    "correct the path or the file's permissions");
        }
    }

    private static List<X509Certificate> trusted(Settings settings) {
        Optional<Path> file = settings.find(TLS_CA).map(Path::of);
        try {
            return file.isEmpty() ? List.of() : PemFile.read(file.get()).certificates();
        } catch (IOException e) {
            throw config(
                    "INVALID_CONFIG",
                    TLS_CA.name()
                            + "="
                            + file.orElseThrow()
                            + " cannot be used: "
                            + FileProblem.of(e),
                    "name a PEM file with the certificate of the endpoint's CA");
        }
    }

    private static URI endpoint(String text) {
        if (text.contains("@") || text.contains("?")) {
            throw new IllegalArgumentException(
                    "has credentials or parameters, which belong in settings of their own");
        }
        String invalid = "is not an address such as https://s3.example.com:9000";
        try {
            URI uri = new URI(text);
            if (!text.matches("https?://[^#]+") || uri.getHost() == null) {
                throw new IllegalArgumentException(invalid);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(invalid);
        }
    }

    private static String region(String text) {
        if (!text.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,62}")) {
            throw new IllegalArgumentException("is not a region such as eu-west-1");
        }
        return text;
    }
}
