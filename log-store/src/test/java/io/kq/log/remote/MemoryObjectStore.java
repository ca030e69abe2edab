package io.kq.log.remote;

import io.kq.log.remote.ObjectStoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A store in memory that fails, stalls and loses responses on demand. It starts no thread. */
public final class MemoryObjectStore implements ObjectStore {

    /** What happens to one request. */
    public enum Fault {
        NONE,
        /** It fails without effect. */
        FAIL,
        /** It takes effect, and then times out. */
        LOSE_RESPONSE,
        /** It times out, and takes effect at {@link #applyDelayed}. */
        DELAY,
        /** It blocks until {@link #resume}, and then succeeds. */
        STALL
    }

    /** Chooses the fault of each request. It runs under the store's lock. */
    public interface Faults {
        Faults NONE = (request, key) -> Fault.NONE;

        /** For a list, {@code key} is the prefix. */
        Fault of(Request request, String key);
    }

    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final Map<Request, Integer> counts = new EnumMap<>(Request.class);
    private final List<Runnable> delayed = new ArrayList<>();
    private final Map<String, Boolean> archivedByKey = new TreeMap<>();
    private Faults faults = Faults.NONE;
    private int resumeCount;
    private int stalledCount;
    private boolean versioned;

    public synchronized void faults(Faults chosen) {
        faults = chosen;
    }

    /** It only says so from now on. */
    public synchronized void keepVersions() {
        versioned = true;
    }

    @Override
    public synchronized boolean keepsVersions() {
        return versioned;
    }

    /** Releases the requests that are stalled now. */
    public synchronized void resume() {
        resumeCount++;
        notifyAll();
    }

    public synchronized int stalledCount() {
        return stalledCount;
    }

    /** Applies the delayed puts and deletes, in their order. */
    public synchronized void applyDelayed() {
        delayed.forEach(Runnable::run);
        delayed.clear();
    }

    public synchronized SortedSet<String> keys() {
        return new TreeSet<>(objects.keySet());
    }

    /** A copy of an object, without a request. */
    public synchronized byte[] bytes(String key) {
        return Objects.requireNonNull(objects.get(key), key).clone();
    }

    /** Changes an object without a request, as damage does. */
    public synchronized void overwrite(String key, byte[] bytes) {
        objects.put(key, bytes.clone());
    }

    /** Moves an object to a cold storage class, in which it may be unreadable. */
    public synchronized void makeCold(String key, boolean archived) {
        archivedByKey.put(key, archived);
    }

    @Override
    public synchronized Optional<String> archival(String key) {
        return Optional.of(key + " is archived")
                .filter(any -> archivedByKey.getOrDefault(key, false));
    }

    /** Deletes an object without a request. */
    public synchronized void remove(String key) {
        objects.remove(key);
    }

    /** The requests so far, failed ones included. */
    public synchronized int count(Request request) {
        return counts.getOrDefault(request, 0);
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        byte[] bytes;
        try (InputStream in = content.open()) {
            bytes = in.readAllBytes();
        } catch (IOException e) {
            throw (ObjectStoreException) e;
        }
        request(Request.PUT, ObjectKeys.checked(key), () -> objects.put(key, bytes));
    }

    @Override
    public synchronized byte[] get(String key) throws ObjectStoreException {
        return find(key).clone();
    }

    @Override
    public synchronized byte[] get(String key, long position, int sizeBytes)
            throws ObjectStoreException {
        byte[] bytes = find(key);
        if (position + sizeBytes > bytes.length) {
            throw ObjectStoreException.truncated(location(), key, position + sizeBytes);
        }
        return Arrays.copyOfRange(bytes, (int) position, (int) position + sizeBytes);
    }

    private byte[] find(String key) throws ObjectStoreException {
        request(Request.GET, ObjectKeys.checked(key), () -> {});
        byte[] bytes = objects.get(key);
        if (bytes == null) {
            throw ObjectStoreException.notFound(location(), key);
        }
        Optional<String> archived = archival(key);
        if (archived.isPresent()) {
            throw new ObjectStoreException(Kind.REJECTED, archived.get());
        }
        return bytes;
    }

    @Override
    public synchronized List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        request(Request.LIST, ObjectKeys.checkedPrefix(prefix), () -> {});
        return objects.subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                .filter(object -> object.getKey().compareTo(afterKey) > 0)
                .limit(countMax)
                .map(object ->
                        new StoredObject(
                                object.getKey(),
                                object.getValue().length,
                                0,
                                archivedByKey.containsKey(object.getKey())))
                .toList();
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        request(Request.DELETE, ObjectKeys.checked(key), () -> objects.remove(key));
    }

    @Override
    public String location() {
        return "memory://store";
    }

    private synchronized void request(Request request, String key, Runnable effect)
            throws ObjectStoreException {
        counts.merge(request, 1, Integer::sum);
        Fault fault = faults.of(request, key);
        if (fault == Fault.FAIL) {
            throw new ObjectStoreException(Kind.UNAVAILABLE, "the store is down");
        }
        if (fault == Fault.STALL) {
            stall();
        }
        if (fault == Fault.DELAY) {
            delayed.add(effect);
        } else {
            effect.run();
        }
        if (fault == Fault.DELAY || fault == Fault.LOSE_RESPONSE) {
            throw new ObjectStoreException(Kind.TIMEOUT, "the store did not respond");
        }
    }

    private synchronized void stall() throws ObjectStoreException {
        int stalledAt = resumeCount;
        stalledCount++;
        try {
            while (resumeCount == stalledAt) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(Kind.TIMEOUT, "the request was interrupted");
        } finally {
            stalledCount--;
        }
    }
}
