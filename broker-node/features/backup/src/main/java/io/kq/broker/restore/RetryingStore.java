package io.kq.broker.restore;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.runtime.Backoff;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Repeats the requests of a command while the store throttles or fails them. Any thread; blocking.
 */
final class RetryingStore implements ObjectStore {

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 10_000);

    /** Of one request. Their pauses add up to about five minutes. */
    private static final int ATTEMPTS_MAX = 40;

    private final ObjectStore store;
    private final Consumer<String> warn;
    private final RandomSource random;
    private final RestoreCommand.Pause pause;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile boolean hasResponded;

    RetryingStore(ObjectStore store, RestoreCommand.Surroundings outside) {
        this(
                store,
                reason -> outside.err().println("warning: " + reason + "; retrying. [BUCKET_SLOW]"),
                outside.random(),
                outside.pause());
    }

    /** {@code warn} gets the reason for the first repetition. */
    RetryingStore(
            ObjectStore store,
            Consumer<String> warn,
            RandomSource random,
            RestoreCommand.Pause pause) {
        this.store = store;
        this.warn = warn;
        this.random = random;
        this.pause = pause;
    }

    private interface Call<T> {
        T run() throws ObjectStoreException;
    }

    private <T> T retrying(Call<T> call) throws ObjectStoreException {

        for (int attempt = 1; ; attempt++) {
            try {
                T result = call.run();
                hasResponded = true;
                return result;
            } catch (ObjectStoreException e) {
                if (attempt == ATTEMPTS_MAX || !isTransient(e.kind())) {
                    throw e;
                }
                if (!warned.getAndSet(true)) {
                    warn.accept(String.valueOf(e.getMessage()));
                }
                pause(BACKOFF.delay(attempt - 1, random), e);
            }
        }
    }

    /** A store that has never responded is more likely a wrong endpoint. */
    private boolean isTransient(Kind kind) {
        return kind == Kind.UNAVAILABLE
                || (hasResponded && (kind == Kind.TIMEOUT || kind == Kind.UNREACHABLE));
    }

    private void pause(Duration delay, ObjectStoreException failure) throws ObjectStoreException {
        try {
            pause.take(delay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    /** For a command that cannot work without {@code remote.storage.url}. */
    static ObjectStore required(
            Optional<ObjectStore> store, String command, RestoreCommand.Surroundings outside) {
        return new RetryingStore(store.orElseThrow(() -> CommandErrors.noStore(command)), outside);
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        retrying(() -> {
            store.put(key, content);
            return key;
        });
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        return retrying(() -> store.get(key));
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        return retrying(() -> store.get(key, position, sizeBytes));
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        return retrying(() -> store.list(prefix, afterKey, countMax));
    }

    @Override
    public Optional<String> archival(String key) throws ObjectStoreException {
        return retrying(() -> store.archival(key));
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        retrying(() -> {
            store.delete(key);
            return key;
        });
    }

    @Override
    public String location() {
        return store.location();
    }
}
