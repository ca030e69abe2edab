package io.kq.remote.s3;

import static io.kq.log.remote.ObjectStoreContract.assertFails;
import static io.kq.log.remote.ObjectStoreContract.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import io.kq.log.io.LogBytes;
import io.kq.log.remote.BucketAccess.Keys;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.OverlayStore;
import io.kq.log.remote.StoredObject;
import io.kq.remote.s3.MockS3.Crc;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChecksumProbeTest {

    private static final String MD5 = "Content-MD5";
    private static final String CRC = MockS3.CRC_HEADER;
    private static final byte[] LARGE = new byte[S3ObjectStore.CRC_BYTES_MIN];
    private static final HttpHandler DENIED =
            exchange -> MockS3.error(exchange, 403, "AccessDenied");

    private final MockS3 server = new MockS3();
    private final ObjectStore store =
            Buckets.open(
                    server.endpoint(),
                    "s3://bucket/p",
                    new Keys(MockS3.ACCESS_KEY, "test-secret"),
                    Buckets.TIMEOUT);

    ChecksumProbeTest() throws IOException {}

    @AfterEach
    void stop() {
        store.close();
        server.close();
    }

    @Test
    void usesCrcOnceTheServerHasRejectedAWrongOne() throws IOException {
        assertThat(upload()).containsExactly(MD5, CRC, CRC, "");
        assertThat(upload()).containsExactly(CRC);

        assertThat(server.requests.get(0).getFirst("Content-Encoding")).isNull();
        assertThat(server.objects).containsOnlyKeys("p/a");
        assertThat(store.get("a")).isEqualTo(LARGE);
    }

    @Test
    void signsTheBodyBesideACrcWithoutTls() throws IOException {
        upload();

        assertThat(upload()).containsExactly(CRC);
        // head -c 1M /dev/zero | sha256sum
        assertThat(server.requests.get(0).getFirst("x-amz-content-sha256"))
                .isEqualTo("30e14955ebf1352266dc2ff8067e68104607e750abb9d3b36582b8af909fcb58");
    }

    @ParameterizedTest
    @EnumSource(names = {"IGNORED", "ECHOED", "UNSUPPORTED", "ALWAYS_WRONG"})
    void keepsMd5AndAsksOnlyOnce(Crc handling) throws IOException {
        server.crc = handling;
        assertThat(upload()).startsWith(MD5, CRC);

        assertThat(upload()).containsExactly(MD5);
        assertThat(server.objects).containsOnlyKeys("p/a");
    }

    @Test
    void bytesThatChangeAfterTheirCrcAreNotStored() throws IOException {
        upload();

        assertFails(Kind.REJECTED, () -> store.put("b", changingContent()))
                .hasMessageContaining("BadDigest");
        assertThat(server.objects).containsOnlyKeys("p/a");
    }

    @Test
    void aForbiddenProbeFailsNoUploadAndIsNotRepeated() throws IOException {
        server.faults.addAll(List.of(server::serve, DENIED));
        assertThat(upload()).containsExactly(MD5, CRC);

        assertThat(upload()).containsExactly(MD5);
    }

    @Test
    void aFailedProbeIsRepeatedAfterTheNextUpload() throws IOException {
        uploadWithFailingProbe();

        assertThat(upload()).startsWith(MD5, CRC);
        assertThat(upload()).containsExactly(CRC);
    }

    @Test
    void probesThatKeepFailingEnd() throws IOException {
        for (int i = 0; i < ChecksumProbe.FAILURES_MAX; i++) {
            uploadWithFailingProbe();
        }

        assertThat(upload()).containsExactly(MD5);
    }

    @Test
    void aProbeThatCannotBeDeletedIsNotListed() throws IOException {
        server.faults.addAll(List.of(server::serve, server::serve, server::serve, DENIED));
        upload();

        assertThat(server.objects).containsKey("p/" + ChecksumProbe.KEY);
        assertThat(store.list("", "", 1)).extracting(StoredObject::key).containsExactly("a");
        assertThat(upload()).containsExactly(CRC);
    }

    @Test
    void anUploadThatAReplacedServerDoesNotCheckFails() throws IOException {
        upload();
        server.crc = Crc.IGNORED;

        assertFails(Kind.UNAVAILABLE, this::upload).hasMessageContaining("did not confirm");
        assertThat(upload()).containsExactly(MD5);
    }

    @Test
    void returnsToMd5IfAReplacedServerRejectsTheHeader() throws IOException {
        upload();
        server.crc = Crc.UNSUPPORTED;

        assertFails(Kind.REJECTED, this::upload);
        assertThat(upload()).containsExactly(MD5, CRC);
        assertThat(upload()).containsExactly(MD5);
    }

    @Test
    void neitherASmallPutNorARefusedOneStartsAProbe() throws IOException {
        store.put("a", text("a"));
        assertThat(server.requests).hasSize(1);

        server.faults.add(DENIED);
        assertFails(Kind.ACCESS_DENIED, this::upload);
        assertThat(server.requests).hasSize(1);
    }

    @Test
    void aRehearsalReadsObjectsWithoutCrcAndWritesNothing(@TempDir Path local) throws IOException {
        server.objects.put("p/old", LARGE);
        try (ObjectStore rehearsal = new OverlayStore(store, local, Clock.system())) {
            rehearsal.put("a", ObjectContent.of(LARGE));

            assertThat(rehearsal.get("old")).isEqualTo(LARGE);
        }
        assertThat(server.requests).hasSize(1);
    }

    /** Large, and its last byte differs after the first read. */
    static ObjectContent changingContent() {
        AtomicInteger readCount = new AtomicInteger();
        LogBytes flipping =
                (target, position) -> {
                    target.put((byte) Math.min(1, readCount.getAndIncrement()));
                    return 1;
                };
        return ObjectContent.of(LARGE).then(ObjectContent.of(flipping, 0, 1));
    }

    /** The SDK makes three attempts. */
    private void uploadWithFailingProbe() throws IOException {
        server.faults.add(server::serve);
        server.faults.addAll(
                Collections.nCopies(3, exchange -> MockS3.error(exchange, 500, "InternalError")));
        assertThat(upload()).containsExactly(MD5, CRC, CRC, CRC);
    }

    /** Puts a large object, and returns the checksum headers of each request that this took. */
    private List<String> upload() throws IOException {
        server.requests.clear();
        store.put("a", ObjectContent.of(LARGE));
        return server.requests.stream().map(ChecksumProbeTest::checksums).toList();
    }

    private static String checksums(Headers headers) {
        return (headers.containsKey(MD5) ? MD5 : "") + (headers.containsKey(CRC) ? CRC : "");
    }
}
