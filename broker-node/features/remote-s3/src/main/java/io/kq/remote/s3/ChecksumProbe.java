package io.kq.remote.s3;

import io.kq.log.remote.ObjectStoreException.Kind;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/**
 * Finds out whether the server enforces CRC-32C, which costs far less than MD5. Local records are
 * deleted on the strength of the server's check, and some servers accept any CRC. So it must reject
 * a wrong one and confirm a right one; every doubt leaves MD5 in use. Any thread.
 */
final class ChecksumProbe {

    /** No valid key starts with a dot, so no version of kq lists this object or has data in it. */
    static final String KEY = ".checksum-probe";

    /** In a row. A probe that hangs delays the upload before it. */
    static final int FAILURES_MAX = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ChecksumProbe.class);

    // The standard check value of CRC-32C is 0xE3069283.
    private static final String CONTENT = "123456789";
    private static final String RIGHT_CRC = "4waSgw==";
    private static final String WRONG_CRC = "5waSgw==";

    private enum State {
        UNKNOWN,
        PROBING,
        ENFORCED,
        NOT_ENFORCED
    }

    private final S3Failures failures;
    private final String path;
    private final AwsRequestOverrideConfiguration timeout;
    private final AtomicReference<State> state = new AtomicReference<>(State.UNKNOWN);
    private final AtomicInteger failureCount = new AtomicInteger();

    ChecksumProbe(S3Failures failures, String root, AwsRequestOverrideConfiguration timeout) {
        this.failures = failures;
        this.path = root + KEY;
        this.timeout = timeout;
    }

    boolean isEnforced() {
        return state.get() == State.ENFORCED;
    }

    /** A put with CRC-32C has failed, perhaps because another server has taken the endpoint. */
    void forget() {
        state.compareAndSet(State.ENFORCED, State.UNKNOWN);
    }

    /** The server has accepted a put without confirming its CRC-32C. */
    void distrust() {
        state.set(State.NOT_ENFORCED);
    }

    /** Asks the server, unless the result is known or another thread is asking. Blocking. */
    void runIfNeeded(S3Client client) {
        if (state.compareAndSet(State.UNKNOWN, State.PROBING)) {
            state.compareAndSet(State.PROBING, run(client));
        }
    }

    private State run(S3Client client) {
        try {
            boolean enforced =
                    rejectsWrongCrc(client)
                            && RIGHT_CRC.equals(put(client, RIGHT_CRC).checksumCRC32C());
            delete(client);
            failureCount.set(0);
            LOG.info("Chose the checksum of uploads checksum={}", enforced ? "CRC-32C" : "MD5");
            return enforced ? State.ENFORCED : State.NOT_ENFORCED;
        } catch (RuntimeException e) {
            var failure = failures.of(e, "s3:PutObject", KEY, 0);
            LOG.info(
                    "Failed to probe for CRC-32C, so uploads use MD5 cause={}",
                    failure.getMessage());
            boolean refused =
                    failure.kind() == Kind.REJECTED || failure.kind() == Kind.ACCESS_DENIED;
            return refused || failureCount.incrementAndGet() >= FAILURES_MAX
                    ? State.NOT_ENFORCED
                    : State.UNKNOWN;
        }
    }

    private boolean rejectsWrongCrc(S3Client client) {
        try {
            put(client, WRONG_CRC);
            return false;
        } catch (RuntimeException e) {
            if (S3Failures.isChecksumMismatch(e)) {
                return true;
            }
            throw e;
        }
    }

    private PutObjectResponse put(S3Client client, String crc) {
        PutObjectRequest request =
                PutObjectRequest.builder()
                        .bucket(failures.bucket().name())
                        .key(path)
                        .checksumCRC32C(crc)
                        .overrideConfiguration(timeout)
                        .build();
        return client.putObject(request, RequestBody.fromString(CONTENT));
    }

    /** An object that stays does no harm, and the next probe replaces it. */
    private void delete(S3Client client) {
        String bucket = failures.bucket().name();
        try {
            client.deleteObject(
                    request -> request.bucket(bucket).key(path).overrideConfiguration(timeout));
        } catch (RuntimeException e) {
            LOG.debug(
                    "Failed to delete the checksum probe cause={}",
                    failures.of(e, "s3:DeleteObject", KEY, 0).getMessage());
        }
    }
}
