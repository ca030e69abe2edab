package io.kq.broker.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.HistoryPoint;
import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ControllerTerm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which metadata batch a cluster's newest backup has. Voters that start from older volumes
 * may have no other evidence that they have lost metadata, and their uploads would soon replace the
 * only backups that have it. Blocking.
 */
record BackupPosition(StoredBackups backups) {

    private static final Logger LOG = LoggerFactory.getLogger(BackupPosition.class);

    private static final String PREFIX = "positions/";

    /** Called before each upload, so that no backup is ahead of the position. */
    void record(ClusterInfo cluster) throws ObjectStoreException {
        if (cluster.supports(Capability.CONTROLLER_TERMS)) {
            String position = format(HistoryPoint.lastOf(cluster));
            backups.store()
                    .put(PREFIX + cluster.id(), ObjectContent.of(position.getBytes(US_ASCII)));
        }
    }

    /** Copies the newest backup to {@code set-aside/} unless the quorum has all that it had. */
    void preserveIfAhead(ClusterInfo cluster) throws ObjectStoreException {
        if (read(cluster).filter(position -> isLost(position, cluster)).isEmpty()) {
            return;
        }
        Optional<StoredBackups.Stored> newest =
                backups.firstUsable(backups.keysOf(cluster.id()), reason -> {});
        if (newest.isPresent()) {
            String key = TierKeys.SET_ASIDE + newest.get().key();
            backups.write(key, newest.get().backup());
            LOG.error(
                    "The quorum has lost metadata that the object store's newest backup has. To"
                            + " recover it, restore from this copy key={}",
                    key);
        }
    }

    private Optional<String> read(ClusterInfo cluster) throws ObjectStoreException {
        try {
            return Optional.of(new String(backups.store().get(PREFIX + cluster.id()), US_ASCII));
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The keys of the backups and uploads that were set aside, and that nobody has deleted. */
    List<String> preserved(ClusterInfo cluster) throws ObjectStoreException {
        String prefix = TierKeys.SET_ASIDE + StoredBackups.prefixOf(cluster.id());
        return Stream.concat(
                        backups.store().listAll(prefix).stream(),
                        backups.store().listAll(TierKeys.SET_ASIDE_UPLOADS).stream())
                .map(StoredObject::key)
                .toList();
    }

    private static String format(HistoryPoint point) {
        return point.sequence()
                + point.term()
                        .map(term ->
                                " "
                                        + term.term()
                                        + " "
                                        + term.firstSequence()
                                        + " "
                                        + term.startedAtMillis())
                        .orElse("");
    }

    /** A damaged position proves nothing, so it counts as lost. */
    private static boolean isLost(String position, ClusterInfo cluster) {
        if (!position.matches("\\d{1,18}(( \\d{1,18}){3})?")) {
            return true;
        }
        long[] fields = Stream.of(position.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        Optional<ControllerTerm> term =
                fields.length == 1
                        ? Optional.empty()
                        : Optional.of(new ControllerTerm(fields[1], fields[2], fields[3]));
        return new HistoryPoint(fields[0], term).in(cluster) == HistoryPoint.Verdict.LOST;
    }
}
