package io.kq.log;

import io.kq.log.io.StorageFaultException;
import io.kq.protocol.history.HistoryMark;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a log's {@link HistoryMark} in the file {@code history} of its directory. The mark is two
 * leader epochs that say how far the log is known to match its leaders' logs; elections use it to
 * compare replicas. The file's first line has those epochs. A second line is present while the log
 * start offset is <em>inferred</em>, that is, taken from the oldest segment because the checkpoint
 * was lost. Thread-safe.
 */
final class HistoryFile implements LogHistory {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);

    private static final String START_INFERRED = "start-inferred";

    private final Path directory;
    private final StoreServices services;
    private final LogSyncer syncer;

    /** Written under the sync lock. */
    private volatile HistoryMark mark;

    /** What the last save failed to write, or null. Written under the sync lock. */
    private volatile @Nullable HistoryMark unsaved;

    /** Blocking: reads the file, and writes it if the log's start has just been inferred. */
    HistoryFile(Path directory, StoreServices services, LogSyncer syncer, boolean startInferred) {
        this.directory = directory;
        this.services = services;
        this.syncer = syncer;
        this.mark = read(file());
        if (startInferred) {
            noteInferredStart();
        }
    }

    /**
     * Saves that the log start is inferred. The next checkpoint will contain that start, which
     * would otherwise look like the result of a deletion.
     */
    private void noteInferredStart() {
        LOG.warn(
                "No checkpoint has the log start, so it was taken from the oldest segment"
                        + " directory={}",
                directory);
        mark = mark.withInferredStart();
        try {
            write(mark);
        } catch (IOException e) {
            // The log has to open all the same: deleting its records is what frees a full disk.
            LOG.warn("Failed to save that the log start is inferred directory={}", directory, e);
        }
    }

    private ChecksummedFile file() {
        return new ChecksummedFile(directory.resolve("history"), "kq-log-history 1");
    }

    /**
     * Reads the mark. It is only a lower bound, so a missing or corrupt file can safely be ignored.
     */
    private static HistoryMark read(ChecksummedFile file) {
        try {
            List<String> lines = file.read();
            if (lines.isEmpty()) {
                return HistoryMark.NONE;
            }
            String[] epochs = lines.get(0).split(" ", -1);
            if (epochs.length != 2) {
                throw new IOException(file.path() + " does not hold two leader epochs");
            }
            return new HistoryMark(
                    Integer.parseInt(epochs[0]),
                    Integer.parseInt(epochs[1]),
                    lines.contains(START_INFERRED));
        } catch (IOException | NumberFormatException e) {
            LOG.warn("Ignored the saved history file={} reason={}", file.path(), e.getMessage());
            return HistoryMark.NONE;
        }
    }

    @Override
    public HistoryMark mark() {
        return mark;
    }

    @Override
    public void save(HistoryMark raised) {
        try {
            syncer.exclusively(() -> raise(raised));
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("mark", directory, e));
        }
    }

    @Override
    public void retryFailedSave() {
        HistoryMark pending = unsaved;
        if (pending != null) {
            save(pending);
        }
    }

    private void raise(HistoryMark raised) throws IOException {
        unsaved = raised;
        syncer.sync();
        HistoryMark next = mark.and(raised);
        write(next);
        mark = next;
        unsaved = null;
    }

    private void write(HistoryMark next) throws IOException {
        String epochs = next.acceptedEpoch() + " " + next.completeEpoch();
        List<String> lines =
                next.startInferred() ? List.of(epochs, START_INFERRED) : List.of(epochs);
        ChecksummedFile file = file();
        services.openFiles().files().replace(file.path(), file.encode(lines));
    }
}
