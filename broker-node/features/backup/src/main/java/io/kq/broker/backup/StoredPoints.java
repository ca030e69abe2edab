package io.kq.broker.backup;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.protocol.backup.ClusterBackup;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The restore points in a store. A point is a backup file whose log ends and groups are a
 * consistent cut, and whose pointers reach those ends. Blocking.
 */
public record StoredPoints(ObjectStore store) {

    private static final String PREFIX = "points/";
    private static final String NOTE_SUFFIX = ".note";
    private static final Pattern KEY =
            Pattern.compile(PREFIX + "([^/]+)/(\\d{18})-(\\d{1,18})\\.backup");

    /**
     * Identifies a point.
     *
     * @param number orders the points of one cluster; 0 is the state that a restore has given it
     */
    public record Name(String clusterId, long number, long takenAtMillis) {

        public String key() {
            return String.format(
                    Locale.ROOT, "%s%s/%018d-%d.backup", PREFIX, clusterId, number, takenAtMillis);
        }

        private String noteKey() {
            return key() + NOTE_SUFFIX;
        }
    }

    /** Those of all clusters, newest first by their clocks. */
    public List<Name> list() throws ObjectStoreException {
        return store.listAll(PREFIX).stream()
                .map(object -> KEY.matcher(object.key()))
                .filter(Matcher::matches)
                .map(parts ->
                        new Name(
                                parts.group(1),
                                Long.parseLong(parts.group(2)),
                                Long.parseLong(parts.group(3))))
                .sorted(
                        Comparator.comparingLong(Name::takenAtMillis)
                                .thenComparingLong(Name::number)
                                .reversed())
                .toList();
    }

    /** Those of one cluster, newest first whatever the clocks said. */
    public static List<Name> ofCluster(String clusterId, List<Name> all) {
        return all.stream()
                .filter(name -> name.clusterId().equals(clusterId))
                .sorted(Comparator.comparingLong(Name::number).reversed())
                .toList();
    }

    /** Uploads one. */
    public void write(ClusterBackup point, long number) throws ObjectStoreException {
        new StoredBackups(store)
                .write(new Name(point.clusterId(), number, point.takenAtMillis()).key(), point);
    }

    /** Uploads the cluster's newest point. */
    void add(ClusterBackup point, Optional<PointNote> note) throws ObjectStoreException {
        List<Name> earlier = ofCluster(point.clusterId(), list());
        Name name =
                new Name(
                        point.clusterId(),
                        earlier.isEmpty() ? 1 : earlier.get(0).number() + 1,
                        point.takenAtMillis());
        if (note.isPresent()) {
            store.put(name.noteKey(), ObjectContent.of(note.get().encode()));
        }
        write(point, name.number());
    }

    /** Empty below {@code metadata.version} 9, and for the point that a restore writes. */
    public Optional<PointNote> noteOf(Name name) throws ObjectStoreException {
        return CheckedLines.download(store, name.noteKey()).flatMap(PointNote::decode);
    }

    /** The first of these points that was cut with every partition. */
    public Optional<Name> firstWithAllPartitions(List<Name> names) throws ObjectStoreException {
        for (Name name : names) {
            if (noteOf(name)
                    .map(note -> note.offline().isEmpty() && note.lagging().isEmpty())
                    .orElse(true)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /**
     * Skips the first points while they have lagging partitions. A restore takes those only on
     * request.
     */
    public List<Name> skipLagging(List<Name> names) throws ObjectStoreException {
        for (int i = 0; i < names.size(); i++) {
            if (noteOf(names.get(i)).map(note -> note.lagging().isEmpty()).orElse(true)) {
                return names.subList(i, names.size());
            }
        }
        return List.of();
    }

    /** Deletes the notes whose points have expired, or were never stored. */
    void deleteStrayNotes() throws ObjectStoreException {
        Set<String> keys = new TreeSet<>();
        store.listAll(PREFIX).forEach(object -> keys.add(object.key()));
        for (String key : keys) {
            if (key.endsWith(NOTE_SUFFIX)
                    && !keys.contains(key.substring(0, key.lastIndexOf('.')))) {
                store.delete(key);
            }
        }
    }
}
