package io.kq.broker.restore;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.config.StartRefusedException;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.OverlayStore;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A restore that leaves the store to its owner. One node hosts every partition, and uses the store
 * through an {@link OverlayStore}. Blocking.
 */
public final class ReadOnlyRestore {

    private ReadOnlyRestore() {}

    /** The directory of the overlay. A node that has it never changes its store. */
    public static Path overlayIn(Path dataDirectory) {
        return dataDirectory.resolve("read-only-store");
    }

    /** So that a rehearsal cannot cost a node of the real cluster its metadata. */
    static void requireSpare(StoppedNode node) {
        if (!node.isFounder()) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    "a read-only restore runs on one node, but metadata.peers begins with node "
                            + node.founder().nodeId(),
                    "name only this node in metadata.peers");
        }
        for (Path directory : node.directories()) {
            if (new IdentityFile(directory)
                    .written()
                    .filter(DirectoryIdentity::hasCluster)
                    .isPresent()) {
                throw StartRefusedException.failed(
                        "CLUSTER_MISMATCH",
                        "the disk " + directory + " belongs to a cluster",
                        "give a read-only restore an empty data directory");
            }
        }
        if (!ClusterRestore.metadataDirectories(node).isEmpty()) {
            throw StartRefusedException.failed(
                    "CLUSTER_MISMATCH",
                    "the metadata directory " + node.metadataDirectory() + " belongs to a cluster",
                    "give a read-only restore an empty metadata.dir");
        }
    }

    static ClusterBackup onOneNode(ClusterBackup backup, int nodeId) {
        return BackupEdits.withConfigs(
                BackupEdits.withPartitions(
                        backup,
                        partition -> new Partition(List.of(nodeId), partition.leaderEpoch())),
                (topic, configs) -> configs.replace(TopicConfig.MIN_INSYNC_REPLICAS.key(), "1"));
    }

    /**
     * Gives the node its own manifests and pages, because the owner deletes those that it replaces.
     */
    static void createOverlay(
            BucketSurvey survey, ObjectStore shared, StoppedNode node, Clock clock)
            throws IOException {
        Path directory = overlayIn(node.firstDirectory());
        LeftAside.rename(directory);
        ObjectStore overlay = new OverlayStore(shared, Files.createDirectories(directory), clock);
        for (RecoveredTier tier : survey.tiers().values()) {
            tier.writeReplacement(overlay);
            if (tier.replacement().isPresent()) {
                copyPages(
                        tier.replacement().get().draft().manifest().entries(),
                        tier.keys(),
                        overlay);
            }
        }
    }

    private static void copyPages(List<TierEntry> entries, TierKeys keys, ObjectStore overlay)
            throws ObjectStoreException {
        for (TierEntry entry : entries) {
            if (entry.isPage()) {
                byte[] page = overlay.get(keys.of(entry));
                overlay.put(keys.of(entry), ObjectContent.of(page));
                copyPages(ManifestCodec.decodePage(page, entry), keys, overlay);
            }
        }
    }
}
