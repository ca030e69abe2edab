package io.kq.broker;

import io.kq.runtime.io.ChecksummedFile;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code broker-epoch} in each data directory: the broker epoch under which the node last
 * stopped cleanly. A clean-shutdown marker alone proves nothing, because an older copy of a volume
 * has one too; the controller therefore compares this epoch with the last one it gave the broker
 * (KIP-966). Blocking.
 */
record CleanShutdown(List<Path> directories, String clusterId) {

    private static final Logger LOG = LoggerFactory.getLogger(CleanShutdown.class);

    /** Matches no registration. */
    static final long NO_EPOCH = -1;

    /** The epoch that all directories agree on: one of several volumes may have been restored. */
    long brokerEpoch() {
        List<Long> epochs = directories.stream().map(this::read).distinct().toList();
        return epochs.size() == 1 ? epochs.get(0) : NO_EPOCH;
    }

    private long read(Path directory) {
        try {
            return file(directory).read().stream().findFirst().map(Long::valueOf).orElse(NO_EPOCH);
        } catch (IOException e) {
            LOG.warn("Treating the last shutdown as unclean: {}", e.getMessage());
            return NO_EPOCH;
        }
    }

    /**
     * Withdraws the proof. Otherwise a start that ends before it registers would write a fresh
     * clean-shutdown marker, and the next one would look clean.
     */
    void revoke() throws IOException {
        // The directories have to agree, so the first one is enough; the others may be offline.
        DurableFile.delete(file(directories.get(0)).path());
    }

    /** A process that never registered has written nothing, and leaves the proof as it was. */
    void record(long brokerEpoch) throws IOException {
        if (brokerEpoch != NO_EPOCH) {
            for (Path directory : directories) {
                file(directory).write(List.of(Long.toString(brokerEpoch)));
            }
        }
    }

    private ChecksummedFile file(Path directory) {
        return new ChecksummedFile(
                directory.resolve("broker-epoch"), "kq-broker-epoch 1 " + clusterId);
    }
}
