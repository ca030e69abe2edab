package io.kq.broker.kerberos;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A node's replay cache. The JDK's is lost in a restart, and is kept by service name, which a
 * ticket does not authenticate. This one knows a token by its encrypted authenticator. Any thread.
 *
 * <p>The file is a hash table of a fixed size, so that logins work on a full disk. An entry has 32
 * bits of a token's hash and the second of its use, and stays until a newer one needs its place.
 */
final class UsedTokens implements AutoCloseable {

    static final String FILE_NAME = "kerberos-tokens";

    /** A token is valid for twice the clock skew, which is five minutes by default. */
    static final Duration RETENTION_MIN = Duration.ofMinutes(10);

    /** With {@link #BUCKET_ENTRIES}, room for 1,000 tokens a second. */
    static final int BUCKETS = 1 << 15;

    static final int BUCKET_ENTRIES = 32;

    private static final int ENTRY_BYTES = 2 * Integer.BYTES;
    private static final int BUCKET_BYTES = BUCKET_ENTRIES * ENTRY_BYTES;

    private static final Duration WAIT_MAX = Duration.ofSeconds(1);
    private static final int WAITING_MAX = 32;

    private final Path path;
    private final int buckets;
    private final RandomAccessFile file;
    private final AtomicBoolean isUnsynced = new AtomicBoolean();

    /** Callers are event loops. Once a hung disk has filled its queue, they no longer wait. */
    private final ExecutorService thread = Threads.refusing("kq-kerberos-tokens", 1, WAITING_MAX);

    /** Opens or creates the file. Blocks. */
    UsedTokens(Path path, int buckets) throws IOException {
        this.path = path;
        this.buckets = buckets;
        if (!Files.exists(path)) {
            DurableFile.replace(path, new byte[buckets * BUCKET_BYTES]);
        }
        if (Files.size(path) != (long) buckets * BUCKET_BYTES) {
            throw new IOException("it does not have " + buckets * BUCKET_BYTES + " bytes");
        }
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /**
     * Records a token that the JDK has verified. It then survives a crash of the process.
     *
     * @throws RejectedException retriable: the token has been used, or cannot be recorded
     */
    void use(ByteBuffer authenticator, long nowMillis) {
        ByteBuffer hash = ByteBuffer.wrap(sha256(authenticator));
        long position = (long) Math.floorMod(hash.getInt(), buckets) * BUCKET_BYTES;
        int fingerprint = hash.getInt();
        int nowSeconds = (int) TimeUnit.MILLISECONDS.toSeconds(nowMillis);
        try {
            if (!thread.submit(() -> add(position, fingerprint, nowSeconds))
                    .get(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                throw TicketRejection.replay();
            }
        } catch (ExecutionException failed) {
            throw unrecorded(String.valueOf(failed.getCause()));
        } catch (RejectedExecutionException | TimeoutException slow) {
            throw unrecorded("the disk is too slow");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw unrecorded("the node is stopping");
        }
    }

    /** Returns false if the bucket already has the fingerprint. */
    private boolean add(long position, int fingerprint, int nowSeconds) throws IOException {
        ByteBuffer bucket = ByteBuffer.allocate(BUCKET_BYTES);
        file.seek(position);
        file.readFully(bucket.array());
        int oldest = 0;
        long oldestAge = -1;
        for (int offset = 0; offset < BUCKET_BYTES; offset += ENTRY_BYTES) {
            if (bucket.getInt(offset) == fingerprint) {
                return false;
            }
            // Absolute, so that entries from a clock that was far ahead do not stay forever.
            long age = Math.abs((long) (nowSeconds - bucket.getInt(offset + Integer.BYTES)));
            if (age > oldestAge) {
                oldest = offset;
                oldestAge = age;
            }
        }
        if (oldestAge <= RETENTION_MIN.toSeconds()) {
            throw new IOException("it is full");
        }
        file.seek(position + oldest);
        file.write(ByteBuffer.allocate(ENTRY_BYTES).putInt(fingerprint).putInt(nowSeconds).array());
        isUnsynced.set(true);
        return true;
    }

    private RejectedException unrecorded(String cause) {
        return new RejectedException(
                ErrorCode.TOKEN_EXPIRED,
                "The node cannot record the Kerberos token in "
                        + path.getFileName()
                        + ": "
                        + cause
                        + ".");
    }

    private static byte[] sha256(ByteBuffer bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes.duplicate());
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Makes the recorded tokens survive a power failure too. Blocks. */
    void sync() throws IOException {
        if (isUnsynced.getAndSet(false)) {
            file.getFD().sync();
        }
    }

    @Override
    public void close() throws IOException {
        thread.shutdown();
        try (file) {
            sync();
        }
    }
}
