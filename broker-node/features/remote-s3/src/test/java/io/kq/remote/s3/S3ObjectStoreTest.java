package io.kq.remote.s3;

import static io.kq.log.remote.ObjectStoreContract.assertFails;
import static io.kq.log.remote.ObjectStoreContract.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import io.kq.log.io.LogBytes;
import io.kq.log.remote.BucketAccess.Keys;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreContract;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3ObjectStoreTest implements ObjectStoreContract {

    private static final Keys KEYS = new Keys(MockS3.ACCESS_KEY, "test-secret");
    private static final String URL = "s3://bucket/some/prefix";

    private final MockS3 server = new MockS3();
    private final ObjectStore store = Buckets.open(server.endpoint(), URL, KEYS, Buckets.TIMEOUT);

    S3ObjectStoreTest() throws IOException {}

    @Override
    public ObjectStore store() {
        return store;
    }

    @AfterEach
    void stop() {
        store.close();
        server.close();
    }

    @Test
    void namesTheSourceOfCredentialsInWords() {
        assertThat(S3Connection.readable("e,g,other")).isEqualTo("settings,env_vars,other");
    }

    @Test
    void aDeleteMarkerShowsThatTheBucketKeepsVersions() throws IOException {
        assertThat(store.keepsVersions()).isFalse();
        server.versioned = true;
        assertThat(store.keepsVersions()).isTrue();
        assertThat(server.objects).isEmpty();
    }

    @Test
    void staysBelowItsPrefix() throws IOException {
        server.objects.put("some/prefix2/a", new byte[1]);
        server.objects.put("some/prefix/", new byte[0]);

        store.put("a", text("a"));

        assertThat(server.objects).containsKey("some/prefix/a");
        assertThat(store.listAll("")).extracting(StoredObject::key).containsExactly("a");
    }

    @Test
    void putsWithAnMd5AndNothingThatOtherServersReject() throws IOException {
        store.put("a", text("abc"));

        Headers headers = server.requests.get(0);
        assertThat(headers.getFirst("Content-MD5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
        assertThat(headers.getFirst("Content-Encoding")).isNull();
        assertThat(headers.keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer).*"));
    }

    @Test
    void signsTheMd5InPlaceOfTheBodyAlsoInARetry() throws IOException {
        server.faults.add(exchange -> MockS3.error(exchange, 500, "InternalError"));

        store.put("a", text("abc"));

        assertThat(server.requests).hasSize(2);
        for (Headers headers : server.requests) {
            assertThat(headers.getFirst("x-amz-content-sha256")).isEqualTo("UNSIGNED-PAYLOAD");
            assertThat(headers.getFirst("Authorization"))
                    .containsPattern("SignedHeaders=[^,]*content-md5");
        }
        assertThat(store.get("a")).asString(UTF_8).isEqualTo("abc");
    }

    @Test
    void namesAWrongBucket() {
        try (ObjectStore wrong =
                Buckets.open(server.endpoint(), "s3://buckte", KEYS, Buckets.TIMEOUT)) {
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.get("a"))
                    .hasMessageStartingWith("the bucket buckte does not exist at http://127.0.0.1");
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.put("a", text("a")));
        }
    }

    @Test
    void namesWrongCredentialsWithoutRepeatingThem() {
        Keys keys = new Keys("wrong-id", "wrong-secret");
        try (ObjectStore wrong = Buckets.open(server.endpoint(), URL, keys, Buckets.TIMEOUT)) {
            // The first refusal has no body, as when the client drops it.
            server.faults.add(exchange -> {
                exchange.getRequestBody().readAllBytes();
                MockS3.respond(exchange, 403, new byte[0]);
            });

            assertFails(Kind.CREDENTIALS, () -> wrong.put("a", text("a")))
                    .hasMessageEndingWith(
                            "does not accept the credentials (HTTP 403 InvalidAccessKeyId)")
                    .hasNoCause();
        }
    }

    @Test
    void namesAMissingPermissionAWrongRegionAndAForeignServer() {
        server.faults.add(exchange -> MockS3.error(exchange, 403, "AccessDenied"));
        assertFails(Kind.ACCESS_DENIED, () -> store.delete("a"))
                .hasMessageContaining("s3:DeleteObject");

        server.faults.add(exchange -> {
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            MockS3.error(exchange, 301, "PermanentRedirect");
        });
        assertFails(Kind.REJECTED, () -> store.get("a")).hasMessageContaining("region eu-west-1");

        // Taking this for a missing object would report damage.
        server.faults.add(exchange -> MockS3.respond(exchange, 404, "<html/>".getBytes(UTF_8)));
        assertFails(Kind.REJECTED, () -> store.get("a"))
                .hasMessageContaining("remote.storage.endpoint");
    }

    @Test
    void listsWhichObjectsMayBeArchived() throws IOException {
        StringBuilder xml = new StringBuilder("<ListBucketResult>");
        for (String storageClass : List.of("DEEP_ARCHIVE", "GLACIER", "GLACIER_IR", "STANDARD")) {
            xml.append("<Contents><Key>")
                    .append("a".repeat(40))
                    .append("</Key><Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified>")
                    .append("<StorageClass>" + storageClass + "</StorageClass></Contents>");
        }
        byte[] body = (xml + "</ListBucketResult>").getBytes(UTF_8);
        server.faults.add(exchange -> MockS3.respond(exchange, 200, body));

        assertThat(store.list("", "", 10))
                .map(StoredObject::cold)
                .containsExactly(true, true, false, false);
    }

    @Test
    void tellsWithoutReadingItWhetherAnObjectIsArchived() throws IOException {
        String type = "x-amz-storage-class";
        String restore = "x-amz-restore";
        String restored =
                "ongoing-request=\"false\", expiry-date=\"Fri, 21 Dec 2012 00:00:00 GMT\"";

        assertThat(archival(200, Map.of(type, "DEEP_ARCHIVE")).orElseThrow())
                .contains("is archived", "DEEP_ARCHIVE");
        assertThat(archival(200, Map.of(type, "GLACIER", restore, "ongoing-request=\"true\"")))
                .isPresent();
        assertThat(archival(200, Map.of(type, "GLACIER", restore, restored))).isEmpty();
        assertThat(archival(200, Map.of(type, "INTELLIGENT_TIERING"))).isEmpty();
        assertThat(
                        archival(
                                200,
                                Map.of(
                                        type,
                                        "INTELLIGENT_TIERING",
                                        "x-amz-archive-status",
                                        "ARCHIVE_ACCESS")))
                .isPresent();
        assertThat(archival(404, Map.of())).isEmpty();
    }

    private Optional<String> archival(int status, Map<String, String> headers) throws IOException {
        server.faults.add(exchange -> {
            headers.forEach(exchange.getResponseHeaders()::add);
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            MockS3.respond(exchange, isHead ? status : 400, new byte[0]);
        });
        return store.archival("a");
    }

    @Test
    void namesAnArchivedObject() {
        server.faults.add(exchange -> MockS3.error(exchange, 403, "InvalidObjectState"));

        assertFails(Kind.REJECTED, () -> store.get("a")).hasMessageContaining("is archived");
    }

    @Test
    void namesAnEndpointThatRefusesConnections() throws IOException {
        URI endpoint = URI.create("http://127.0.0.1:" + FreePorts.next());
        try (ObjectStore absent = Buckets.open(endpoint, URL, KEYS, Buckets.TIMEOUT)) {
            assertFails(Kind.UNREACHABLE, () -> absent.get("a"))
                    .hasMessageStartingWith("cannot connect to " + endpoint);
        }
    }

    @Test
    void retriesAServerErrorAndACutResponse() throws IOException {
        server.faults.add(exchange -> MockS3.error(exchange, 500, "InternalError"));
        store.put("a", text("abcdef"));
        server.faults.add(exchange -> {
            exchange.getResponseHeaders().add("Content-Range", "bytes 1-4/6");
            exchange.sendResponseHeaders(206, 4);
            exchange.getResponseBody().write('b');
            exchange.getResponseBody().flush();
            throw new IOException("the server closes the connection");
        });

        assertThat(store.get("a", 1, 4)).asString(UTF_8).isEqualTo("bcde");
    }

    @Test
    void rejectsAResponseThatIgnoresTheRange() {
        server.faults.add(exchange -> MockS3.respond(exchange, 200, new byte[10]));

        assertFails(Kind.REJECTED, () -> store.get("a", 5, 2)).hasMessageContaining("range");
    }

    /** An interrupt closes the channel that a thread reads, also for the log's writer. */
    @Test
    void aTimeoutDoesNotInterruptTheReadOfASegment() {
        CountDownLatch returned = new CountDownLatch(1);
        AtomicBoolean checksummed = new AtomicBoolean();
        AtomicBoolean interrupted = new AtomicBoolean();
        LogBytes slowDisk =
                (target, position) -> {
                    try {
                        if (checksummed.getAndSet(true)) {
                            returned.await();
                        }
                    } catch (InterruptedException e) {
                        interrupted.set(true);
                        throw new InterruptedIOException();
                    }
                    target.put((byte) 1);
                    return 1;
                };
        try (ObjectStore hasty =
                Buckets.open(server.endpoint(), URL, KEYS, Duration.ofMillis(500))) {
            assertFails(Kind.TIMEOUT, () -> hasty.put("a", ObjectContent.of(slowDisk, 0, 1)));
            assertThat(interrupted).isFalse();
        } finally {
            returned.countDown();
        }
    }

    @Test
    void aMalformedProfileIsAFailureOfTheStore(@TempDir Path directory) throws IOException {
        Path profile = Files.writeString(directory.resolve("config"), "[default]\nno value\n");
        System.setProperty("aws.configFile", profile.toString());
        try {
            assertFails(Kind.REJECTED, () -> store.get("a")).hasMessageContaining("line 2");
        } finally {
            System.clearProperty("aws.configFile");
        }
    }

    @Test
    void stalledRequestsTimeOut() {
        server.faults.addAll(Collections.nCopies(10, exchange -> {}));
        try (ObjectStore stalled =
                Buckets.open(server.endpoint(), URL, KEYS, Duration.ofMillis(200))) {
            assertFails(Kind.TIMEOUT, () -> stalled.get("a", 0, 1));
            assertFails(
                    Kind.TIMEOUT,
                    () -> stalled.put("a", ObjectContent.of(new byte[(1 << 20) - 1])));
        }
    }
}
