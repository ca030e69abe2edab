package io.kq.broker.backup;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The backups in a store. Each object is an ordinary backup file. They are numbered, because the
 * clocks of successive controllers need not agree. Blocking.
 */
public record StoredBackups(ObjectStore store) {

    /** All backups are under this prefix. */
    public static final String PREFIX = "backups/";

    /** A restore falls back on the older ones if the newest is damaged. */
    static final int KEPT_COUNT = 10;

    /** For so long a takeover can be undone with the former owner's backups. */
    static final Duration FORMER_OWNERS_KEPT = Duration.ofDays(1);

    private static final int NUMBER_DIGITS = 18;
    private static final Pattern NUMBERED =
            Pattern.compile(PREFIX + "[^/]+/\\d{" + NUMBER_DIGITS + "}-\\d{1,18}\\.backup");

    /** A backup and its key. */
    public record Stored(String key, ClusterBackup backup) {}

    /** The key of the backup that a cluster was restored from. */
    public static String originOf(String clusterId) {
        return prefixOf(clusterId) + "origin.backup";
    }

    /** The key of a cluster's backup. Number 0 is the state that a restore has given it. */
    public static String keyOf(ClusterBackup backup, long number) {
        String padded = String.format(Locale.ROOT, "%0" + NUMBER_DIGITS + "d", number);
        return prefixOf(backup.clusterId()) + padded + "-" + backup.takenAtMillis() + ".backup";
    }

    /** The time in one of {@link #keysOf}. */
    public static long takenAtMillis(String key) {
        return Long.parseLong(key, key.lastIndexOf('-') + 1, key.lastIndexOf('.'), 10);
    }

    static String prefixOf(String clusterId) {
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
        return BackupText.parse(store.get(key));
    }

    /** Downloads the first that is intact, and tells {@code skipped} why those before are not. */
    public Optional<Stored> firstUsable(List<String> keys, Consumer<String> skipped)
            throws ObjectStoreException {
        return firstUsable(keys, skipped, BackupText::parse);
    }

    Optional<Stored> firstUsable(
            List<String> keys, Consumer<String> skipped, Function<byte[], ClusterBackup> parser)
            throws ObjectStoreException {
        for (String key : keys) {
            try {
                return Optional.of(new Stored(key, parser.apply(store.get(key))));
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

    /** The groups of a cluster's newest intact backup or its origin, without committed offsets. */
    List<ClusterBackup.Group> newestGroupsOf(String clusterId) throws ObjectStoreException {
        List<String> keys = new ArrayList<>(keysOf(clusterId));
        keys.add(originOf(clusterId));
        return firstUsable(keys, reason -> {}, BackupText::parseOutline)
                .map(stored -> stored.backup().groups())
                .orElse(List.of());
    }

    /** Uploads one. */
    public void write(String key, ClusterBackup backup) throws ObjectStoreException {
        store.put(
                key,
                BackupText.chunksOf(backup).stream()
                        .map(ObjectContent::of)
                        .reduce(ObjectContent::then)
                        .orElseThrow());
    }

    /** Adds the owner's newest backup, and deletes the old ones. */
    public void add(ClusterBackup backup) throws ObjectStoreException {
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
        write(keyOf(backup, last + 1), backup);
        if (earlier.size() >= KEPT_COUNT) {
            Set<String> kept = new HashSet<>(earlier.subList(0, KEPT_COUNT - 1));
            kept.addAll(neededForGroups(earlier.subList(KEPT_COUNT - 2, earlier.size()), backup));
            for (String key : earlier) {
                if (!kept.contains(key)) {
                    delete(key, backup, last + 1);
                }
            }
            deleteOfFormerOwners(backup, last + 1);
        }
    }

    /**
     * The newest backup with {@link Coverage}, and the one that will have it next. However far the
     * uploads lag, a restore then finds group offsets that skip no work.
     *
     * @param keys newest first
     */
    private List<String> neededForGroups(List<String> keys, ClusterBackup newest)
            throws ObjectStoreException {
        Optional<String> next = Optional.empty();
        for (String key : keys) {
            Optional<ClusterBackup> backup =
                    firstUsable(List.of(key), reason -> {}, BackupText::parseOutline)
                            .map(Stored::backup);
            if (backup.isPresent() && Coverage.isCovered(backup.get(), newest)) {
                return Stream.concat(next.stream(), Stream.of(key)).toList();
            }
            if (backup.isPresent() && Coverage.canBeCovered(backup.get(), newest)) {
                next = Optional.of(key);
            }
        }
        return next.stream().toList();
    }

    /**
     * They hold the hashes of former passwords. An origin without numbered backups stays, because
     * it may be that of a restore which is taking over.
     */
    private void deleteOfFormerOwners(ClusterBackup newest, long number)
            throws ObjectStoreException {
        for (StoredObject object : store.listAll(PREFIX)) {
            String key = object.key();
            if (NUMBERED.matcher(key).matches()
                    && !key.startsWith(prefixOf(newest.clusterId()))
                    && newest.takenAtMillis() - takenAtMillis(key)
                            > FORMER_OWNERS_KEPT.toMillis()) {
                delete(
                        originOf(key.substring(PREFIX.length(), key.lastIndexOf('/'))),
                        newest,
                        number);
                delete(key, newest, number);
            }
        }
    }

    private void delete(String key, ClusterBackup newest, long number) throws ObjectStoreException {
        boolean own = key.startsWith(prefixOf(newest.clusterId()));
        Invariant.check(
                key.startsWith(PREFIX) && (!own || key.compareTo(keyOf(newest, number)) < 0),
                "%s is deleted only after a newer backup is stored",
                key);
        store.delete(key);
    }
}
