package io.kq.broker;

import io.kq.broker.birth.DirectoryHold;
import io.kq.broker.birth.SideDirectories;
import io.kq.broker.compaction.CleanerSettings;
import io.kq.broker.config.DiskKeys;
import io.kq.broker.config.KernelKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.ProducerKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.broker.rpc.DiskUse;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskTuning;
import io.kq.log.io.StorageFaultException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The node's data directories as its partitions and its describers see them.
 *
 * @param previousBrokerEpoch under which all of them were closed cleanly; {@link
 *     CleanShutdown#NO_EPOCH} if they were not, or one is missing
 */
record NodeStorage(LogStore store, long previousBrokerEpoch, NodeRollback rollback)
        implements DiskUse {

    /**
     * Opens them. Blocking.
     *
     * @param health told when a directory stops taking writes
     * @param bugs told of everything else that goes wrong in the store's threads
     */
    static NodeStorage open(
            NodeConfig config,
            SideDirectories.Settled directories,
            CleanShutdown proof,
            Clock clock,
            NodeHealth health,
            FaultHandler bugs) {
        try {
            LogStore store =
                    LogStore.open(
                            config.dataDirectories(),
                            directories.offline(),
                            storeConfig(config.settings()),
                            clock,
                            faultsOf(health, bugs));
            health.storage(inUse(store));
            boolean clean =
                    directories.complete()
                            && inUse(store) == config.dataDirectories().size()
                            && store.wasCleanShutdown();
            if (!clean) {
                proof.revoke();
            }
            long epoch = clean ? proof.brokerEpoch() : CleanShutdown.NO_EPOCH;
            boolean allowed = config.settings().get(NodeKeys.METADATA_ALLOW_ROLLBACK);
            return new NodeStorage(
                    store,
                    epoch,
                    new NodeRollback(
                            positionFiles(store, proof.clusterId()), epoch, allowed, bugs));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.NOT_READY) {
                throw DirectoryHold.taken(e.getMessage());
            }
            throw StartRefusedException.failed(
                    e.code().name(),
                    "the data directory cannot be opened: " + e.getMessage(),
                    e.code() == ErrorCode.DISK_FULL
                            ? "free space on its file system"
                            : "see the node's log; nothing was deleted");
        }
    }

    /** One in each directory, because each volume can be restored by itself. */
    private static List<SeenMetadataFile> positionFiles(LogStore store, String clusterId) {
        return store.directories().stream()
                .filter(report -> report.health() != DiskHealth.OFFLINE)
                .map(report -> new SeenMetadataFile(report.directory(), clusterId))
                .toList();
    }

    private static LogStoreConfig storeConfig(Settings settings) {
        DiskTuning tuning =
                new DiskTuning(
                        settings.get(KernelKeys.LOG_PREALLOCATE),
                        settings.get(KernelKeys.LOG_DIRECT_READS),
                        settings.get(DiskKeys.CHECK_CRCS));
        return LogStoreConfig.defaults()
                .withReserve(reserve(settings))
                .withTuning(tuning)
                .withProducerExpiry(settings.get(ProducerKeys.PRODUCER_ID_EXPIRATION));
    }

    /** What records leave free. */
    static DiskReserve reserve(Settings settings) {
        return settings.find(NodeKeys.DISK_RESERVE)
                .map(DiskReserve::ofBytes)
                .orElse(DiskReserve.STANDARD);
    }

    private static int inUse(LogStore store) {
        return (int)
                store.directories().stream().filter(d -> d.health() != DiskHealth.OFFLINE).count();
    }

    private static FaultHandler faultsOf(NodeHealth health, FaultHandler bugs) {
        return (where, cause) -> {
            if (!(cause instanceof StorageFaultException fault)) {
                bugs.onFault(where, cause);
            } else if (!fault.diskFull()) {
                health.onDirectoryFailed(where);
            }
        };
    }

    /** What compaction may take of the node. */
    static CleanerSettings cleanerSettings(Settings settings) {
        return new CleanerSettings(
                settings.get(NodeKeys.LOG_CLEANER_BACKOFF),
                settings.get(NodeKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE),
                settings.get(NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND));
    }

    /** What applies where a topic does not set a config. */
    static TopicSettings topicDefaults(Settings settings) {
        return new TopicSettings(TopicDefaultKeys.values(settings));
    }

    @Override
    public List<DirectoryReport> directories() {
        return store.directories();
    }
}
