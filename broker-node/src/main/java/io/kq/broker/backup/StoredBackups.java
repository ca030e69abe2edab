package io.kq.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The backups in a store. Each object is an ordinary backup file. They are numbered, because the
 * clocks of successive controllers need not agree. Blocking.
 */
public record StoredBackups(ObjectStore store) {

    /** All backups are under this prefix. */
    public static final String PREFIX = "backups/";

    /** A restore falls back on the older ones if the newest is damaged. */
    static final int KEPT_COUNT = 10;

    private static final int NUMBER_DIGITS = 18;
    private static final Pattern NUMBERED =
            Pattern.compile(PREFIX + "[^/]+/\\d{" + NUMBER_DIGITS + "}-\\d+\\.backup");

    /** A backup and its key. */
    public record Stored(String key, ClusterBackup backup) {}

    /** The key of the backup that a cluster was restored from. */
    public static String originOf(String clusterId) {
        return prefixOf(clusterId) + "origin.backup";
    }

    private static String prefixOf(String clusterId) {
        return PREFIX + clusterId + "/";
    }

    /** The keys of a cluster's own backups, newest first. */
    public List<String> keysOf(String clusterId) throws ObjectStoreException {
        return store.listAll(prefixOf(clusterId)).stream()
                .map(StoredObject::key)
                .filter(NUMBERED.asMatchPredicate())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Downloads one.
     *
     * @throws IllegalArgumentException as {@link BackupText#parse}
     */
    public ClusterBackup read(String key) throws ObjectStoreException {
        return BackupText.parse(new String(store.get(key), UTF_8));
    }

    /** Downloads the first that is intact, and tells {@code skipped} why those before are not. */
    public Optional<Stored> firstUsable(List<String> keys, Consumer<String> skipped)
            throws ObjectStoreException {
        for (String key : keys) {
            try {
                return Optional.of(new Stored(key, read(key)));
            } catch (IllegalArgumentException e) {
                skipped.accept(key + " cannot be used: " + e.getMessage());
            } catch (ObjectStoreException e) {
                if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                    throw e;
                }
                skipped.accept(key + " is missing");
            }
        }
        return Optional.empty();
    }

    /** The groups of a cluster's newest intact backup, or else of its origin. */
    List<ClusterBackup.Group> newestGroupsOf(String clusterId) throws ObjectStoreException {
        List<String> keys = new ArrayList<>(keysOf(clusterId));
        keys.add(originOf(clusterId));
        return firstUsable(keys, reason -> {})
                .map(stored -> stored.backup().groups())
                .orElse(List.of());
    }

    /** Uploads one. */
    public void write(String key, ClusterBackup backup) throws ObjectStoreException {
        store.put(key, ObjectContent.of(BackupText.of(backup).getBytes(UTF_8)));
    }

    /** Adds the owner's newest backup, and deletes the old ones. */
    void add(ClusterBackup backup) throws ObjectStoreException {
        String prefix = prefixOf(backup.clusterId());
        List<String> earlier = keysOf(backup.clusterId());
        long last =
                earlier.isEmpty()
                        ? 0
                        : Long.parseLong(
                                earlier.get(0),
                                prefix.length(),
                                prefix.length() + NUMBER_DIGITS,
                                10);
        String number = String.format(Locale.ROOT, "%0" + NUMBER_DIGITS + "d", last + 1);
        write(prefix + number + "-" + backup.takenAtMillis() + ".backup", backup);
        if (earlier.size() >= KEPT_COUNT) {
            deleteAllBut(backup.clusterId(), earlier.get(KEPT_COUNT - 2));
        }
    }

    /**
     * The backups of former owners go too: they hold the hashes of former passwords. An origin
     * without numbered backups stays, because it may be that of a restore which is taking over.
     */
    private void deleteAllBut(String clusterId, String oldestKept) throws ObjectStoreException {
        for (StoredObject object : store.listAll(PREFIX)) {
            String key = object.key();
            if (!NUMBERED.matcher(key).matches()) {
                continue;
            }
            String writer = key.substring(PREFIX.length(), key.lastIndexOf('/'));
            if (!writer.equals(clusterId)) {
                store.delete(originOf(writer));
                store.delete(key);
            } else if (key.compareTo(oldestKept) < 0) {
                store.delete(key);
            }
        }
    }
}
