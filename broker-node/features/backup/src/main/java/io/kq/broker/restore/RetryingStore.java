package io.kq.broker.restore;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.runtime.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Repeats the requests of a command while the store throttles or fails them. Any thread; blocking.
 */
final class RetryingStore implements ObjectStore {

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 10_000);

    /** Of one request. Their pauses add up to about five minutes. */
    private static final int ATTEMPTS_MAX = 40;

    private final ObjectStore store;
    private final RestoreCommand.Surroundings outside;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile boolean hasResponded;

    RetryingStore(ObjectStore store, RestoreCommand.Surroundings outside) {
        this.store = store;
        this.outside = outside;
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
                    outside.err()
                            .println("warning: " + e.getMessage() + "; retrying. [BUCKET_SLOW]");
                }
                pause(BACKOFF.delay(attempt - 1, outside.random()), e);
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
            outside.pause().take(delay);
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
        retrying(
                () -> {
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
    public void delete(String key) throws ObjectStoreException {
        retrying(
                () -> {
                    store.delete(key);
                    return key;
                });
    }

    @Override
    public String location() {
        return store.location();
    }
}
