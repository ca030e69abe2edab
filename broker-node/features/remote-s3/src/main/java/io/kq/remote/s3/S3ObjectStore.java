package io.kq.remote.s3;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectKeys;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.StoredObject;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Objects in an S3 bucket. It uses only five requests, which every compatible server has: a segment
 * fits into one PUT, so there are no multipart uploads to clean up.
 */
final class S3ObjectStore implements ObjectStore {

    /** The MD5 of a smaller object costs about as little as its request. */
    static final int CRC_BYTES_MIN = 1 << 20;

    private static final String GET = "s3:GetObject";
    private static final String VERSION_PROBE = "version-probe";
    private static final int READER_COUNT = 4;

    /** A listing shows neither a restored copy nor the access tier of Intelligent-Tiering. */
    private static final Set<String> COLD_CLASSES =
            Set.of("GLACIER", "DEEP_ARCHIVE", "INTELLIGENT_TIERING");

    private final StoreUrl.Bucket bucket;
    private final BucketAccess access;
    private final String root;
    private final S3Connection connection;
    private final S3Failures failures;
    private final ChecksumProbe probe;

    /** Each put has at most one task here. */
    private final ExecutorService readers =
            Threads.refusing("kq-upload-read", READER_COUNT, Integer.MAX_VALUE);

    S3ObjectStore(StoreUrl.Bucket bucket, BucketAccess access) {
        this.bucket = bucket;
        this.access = access;
        this.root = bucket.prefix().isEmpty() ? "" : bucket.prefix() + "/";
        this.connection = new S3Connection(access);
        this.failures = new S3Failures(bucket, access);
        this.probe = new ChecksumProbe(failures, root, timeout(0));
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        PutObjectRequest.Builder request =
                PutObjectRequest.builder()
                        .bucket(bucket.name())
                        .key(pathOf(key))
                        .overrideConfiguration(timeout(content.sizeBytes()));
        S3Client client = connection.client();
        boolean large = content.sizeBytes() >= CRC_BYTES_MIN;
        if (large && probe.isEnforced()) {
            sendWithCrc(
                    client,
                    request.checksumCRC32C(Checksums.crc32c(content)).build(),
                    key,
                    content);
            return;
        }
        send(client, request.contentMD5(Checksums.md5(content)).build(), key, content);
        // Not before: the caller's proof that it owns the bucket is valid only for a short time.
        if (large) {
            probe.runIfNeeded(client);
        }
    }

    private void sendWithCrc(
            S3Client client, PutObjectRequest request, String key, ObjectContent content)
            throws ObjectStoreException {
        PutObjectResponse response;
        try {
            response = send(client, request, key, content);
        } catch (ObjectStoreException e) {
            probe.forget();
            throw e;
        }
        if (!request.checksumCRC32C().equals(response.checksumCRC32C())) {
            probe.distrust();
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "the server of "
                            + location()
                            + " did not confirm the CRC-32C of an upload; the next ones use MD5");
        }
    }

    private PutObjectResponse send(
            S3Client client, PutObjectRequest request, String key, ObjectContent content)
            throws ObjectStoreException {
        long sizeBytes = content.sizeBytes();
        try {
            return client.putObject(
                    request,
                    RequestBody.fromContentProvider(
                            () -> new UploadStream(content.open(), sizeBytes, readers),
                            sizeBytes,
                            "application/octet-stream"));
        } catch (RuntimeException e) {
            ObjectStoreException failure = failures.of(e, "s3:PutObject", key, 0);
            if (S3Failures.lacksReason(e) || failure.kind() == Kind.UNREACHABLE) {
                throw explained(failure, key);
            }
            throw failure;
        }
    }

    /**
     * The JDK's HTTP client drops the response to a put that is refused before its body is sent. A
     * list gets the same refusal with its reason, if that concerns the bucket or the credentials.
     */
    private ObjectStoreException explained(ObjectStoreException failure, String key) {
        try {
            list(key, "", 1);
            return failure;
        } catch (ObjectStoreException reason) {
            boolean general =
                    reason.kind() == Kind.NO_SUCH_BUCKET
                            || reason.kind() == Kind.CREDENTIALS
                            || reason.kind() == Kind.REJECTED;
            return general ? reason : failure;
        }
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        GetObjectRequest request = getRequest(key, 0).build();
        S3Client client = connection.client();
        try {
            return client.getObjectAsBytes(request).asByteArrayUnsafe();
        } catch (RuntimeException e) {
            throw failures.of(e, GET, key, 0);
        }
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        long end = position + sizeBytes;
        GetObjectRequest request =
                getRequest(key, sizeBytes).range("bytes=" + position + "-" + (end - 1)).build();
        S3Client client = connection.client();
        try {
            // The timeout covers the body only if it is read within the call.
            return client.getObject(
                    request,
                    (response, body) -> {
                        checkRange(response, body, key, position, end);
                        return readFully(body, sizeBytes);
                    });
        } catch (RuntimeException e) {
            throw failures.of(e, GET, key, end);
        }
    }

    private GetObjectRequest.Builder getRequest(String key, int sizeBytes)
            throws ObjectStoreException {
        return GetObjectRequest.builder()
                .bucket(bucket.name())
                .key(pathOf(key))
                .overrideConfiguration(timeout(sizeBytes));
    }

    private void checkRange(
            GetObjectResponse response,
            AbortableInputStream body,
            String key,
            long position,
            long end)
            throws ObjectStoreException {
        String range = String.valueOf(response.contentRange());
        if (range.startsWith("bytes " + position + "-" + (end - 1) + "/")) {
            return;
        }
        body.abort();
        if (range.startsWith("bytes " + position + "-")) {
            throw ObjectStoreException.truncated(location(), key, end);
        }
        throw new ObjectStoreException(
                Kind.REJECTED, "the server of " + location() + " ignores the range of a request");
    }

    private static byte[] readFully(InputStream body, int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        try {
            if (body.readNBytes(bytes, 0, sizeBytes) < sizeBytes) {
                throw new IOException("the response ended early");
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the response was cut off", e);
        }
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        ListObjectsV2Request.Builder request =
                ListObjectsV2Request.builder()
                        .bucket(bucket.name())
                        .prefix(root + ObjectKeys.checkedPrefix(prefix))
                        .startAfter(afterKey.isEmpty() ? null : root + afterKey)
                        .overrideConfiguration(timeout(0));
        S3Client client = connection.client();
        List<StoredObject> page = new ArrayList<>();
        try {
            // A server may return fewer keys than requested, and more later.
            while (true) {
                ListObjectsV2Response response =
                        client.listObjectsV2(request.maxKeys(countMax - page.size()).build());
                response.contents().forEach(object -> add(object, page));
                if (page.size() >= countMax || !Boolean.TRUE.equals(response.isTruncated())) {
                    return page;
                }
                if (response.nextContinuationToken() == null) {
                    throw new ObjectStoreException(
                            Kind.REJECTED,
                            "the server of " + location() + " does not support ListObjectsV2");
                }
                request.continuationToken(response.nextContinuationToken());
            }
        } catch (RuntimeException e) {
            throw failures.of(e, "s3:ListBucket", prefix, 0);
        }
    }

    @Override
    public Optional<String> archival(String key) throws ObjectStoreException {
        HeadObjectRequest request =
                HeadObjectRequest.builder()
                        .bucket(bucket.name())
                        .key(pathOf(key))
                        .overrideConfiguration(timeout(0))
                        .build();
        S3Client client = connection.client();
        try {
            return archiveOf(client.headObject(request)).map(tier -> failures.archived(key, tier));
        } catch (RuntimeException e) {
            if (S3Failures.isNotFound(e)) {
                return Optional.empty();
            }
            throw failures.of(e, GET, key, 0);
        }
    }

    /** A restored object keeps its class, unless that is Intelligent-Tiering. */
    private static Optional<String> archiveOf(HeadObjectResponse object) {
        if (String.valueOf(object.restore()).contains("ongoing-request=\"false\"")) {
            return Optional.empty();
        }
        return Optional.ofNullable(object.archiveStatusAsString())
                .or(() ->
                        Optional.ofNullable(object.storageClassAsString())
                                .filter(COLD_CLASSES::contains)
                                .filter(name -> !name.equals("INTELLIGENT_TIERING")));
    }

    /** Leaves out what no put has written, such as the folder markers of web consoles. */
    private void add(S3Object object, List<StoredObject> page) {
        String key = object.key().substring(root.length());
        if (ObjectKeys.isValid(key)) {
            page.add(
                    new StoredObject(
                            key,
                            object.size(),
                            object.lastModified().toEpochMilli(),
                            COLD_CLASSES.contains(String.valueOf(object.storageClassAsString()))));
        }
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        var _ = deleteLeavesVersion(key);
    }

    /** GetBucketVersioning would need a further permission. */
    @Override
    public boolean keepsVersions() throws ObjectStoreException {
        put(VERSION_PROBE, ObjectContent.of(new byte[1]));
        return deleteLeavesVersion(VERSION_PROBE);
    }

    private boolean deleteLeavesVersion(String key) throws ObjectStoreException {
        DeleteObjectRequest request =
                DeleteObjectRequest.builder()
                        .bucket(bucket.name())
                        .key(pathOf(key))
                        .overrideConfiguration(timeout(0))
                        .build();
        S3Client client = connection.client();
        try {
            return Boolean.TRUE.equals(client.deleteObject(request).deleteMarker());
        } catch (RuntimeException e) {
            ObjectStoreException failure = failures.of(e, "s3:DeleteObject", key, 0);
            // Google Cloud Storage reports a missing object.
            if (failure.kind() != Kind.NOT_FOUND) {
                throw failure;
            }
            return false;
        }
    }

    /** A stalled put ignores the socket timeout; only this one ends it. */
    private AwsRequestOverrideConfiguration timeout(long sizeBytes) {
        return AwsRequestOverrideConfiguration.builder()
                .apiCallTimeout(BucketAccess.timeoutOf(access.timeout(), sizeBytes))
                .build();
    }

    private String pathOf(String key) throws ObjectStoreException {
        return root + ObjectKeys.checked(key);
    }

    @Override
    public String location() {
        return bucket.toString();
    }

    @Override
    public void close() {
        connection.close();
        readers.shutdown();
    }
}
