package io.kq.log;

import io.kq.log.io.StorageFaultException;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.DamageHandler;
import io.kq.log.recovery.DamagedLogException;
import io.kq.log.recovery.Quarantine;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps the operations that read a log's files, and turns their failures into errors for the
 * caller.
 *
 * <p>Corruption quarantines the replica (takes it out of service until it is fetched again), unless
 * the read overlapped a truncation or the log was closed: such a read can see invalid bytes in an
 * intact log. A read whose segment was deleted concurrently is retried. Thread-safe.
 */
final class GuardedReads {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedReads.class);

    private final TopicIdPartition partition;
    private final Path directory;
    private final LogContents contents;
    private final Quarantine quarantine;

    /** Makes the log reject further appends with the given error. */
    private final Consumer<RejectedException> onQuarantine;

    /** The error for reads once the log is closed or deleted. Null while it is open. */
    private volatile @Nullable RejectedException closedError;

    /** An operation that reads the log's files. */
    interface ReadOperation<T> {
        /**
         * Runs the operation.
         *
         * @param damageHandler receives corruption that is found later, such as when a slice is
         *     verified
         */
        T run(DamageHandler damageHandler) throws IOException;
    }

    GuardedReads(
            TopicIdPartition partition,
            Path directory,
            LogContents contents,
            Quarantine quarantine,
            Consumer<RejectedException> onQuarantine) {
        this.partition = partition;
        this.directory = directory;
        this.contents = contents;
        this.quarantine = quarantine;
        this.onQuarantine = onQuarantine;
    }

    /**
     * Runs an operation that reads the log's files, and returns its result. It is retried if a
     * segment was deleted meanwhile. Other failures are thrown as {@link RejectedException}.
     */
    <T> T runGuarded(ReadOperation<T> read) {
        int truncationsNow = contents.truncationCounter();
        DamageHandler damageHandler = damage -> damaged(damage, truncationsNow);
        while (true) {
            SegmentList segmentsAtStart = contents.segments();
            try {
                return read.run(damageHandler);
            } catch (DamagedLogException e) {
                throw damageHandler.onDamage(e.damage());
            } catch (IOException e) {
                if (!wasDeletedMeanwhile(e, segmentsAtStart)) {
                    throw failed(e, damageHandler);
                }
            } catch (StorageFaultException e) {
                // The index reads segments too, and reports their I/O errors unchecked.
                LOG.error("Read failed partition={} directory={}", partition, directory, e);
                throw new RejectedException(ErrorCode.STORAGE_FAULT, e.getMessage());
            }
        }
    }

    /**
     * Whether retention or compaction deleted the file during the read, so that a retry can work.
     */
    private boolean wasDeletedMeanwhile(IOException cause, SegmentList segmentsAtStart) {
        return cause instanceof NoSuchFileException missing
                && closedError == null
                && !contents.segments().equals(segmentsAtStart)
                && !isPartOfLog(Path.of(missing.getFile()));
    }

    private boolean isPartOfLog(Path file) {
        return contents.segments().all().stream().anyMatch(s -> s.path().equals(file));
    }

    /**
     * Quarantines the replica and returns the error to throw. The caller must ensure that no
     * truncation overlapped its read.
     */
    RejectedException damaged(Damage damage) {
        return damaged(damage, contents.truncationCounter());
    }

    /**
     * Quarantines the replica and returns the error, unless the log was closed, or was truncated
     * since its truncation counter was {@code truncationsAtStart}.
     */
    RejectedException damaged(Damage damage, int truncationsAtStart) {
        RejectedException closed = closedError;
        if (closed != null) {
            return closed;
        }
        if (contents.truncationCounter() != truncationsAtStart || contents.isBeingTruncated()) {
            return new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "the log of " + partition + " was truncated while it was read");
        }
        RejectedException rejection = quarantine.enter(partition, directory, damage);
        onQuarantine.accept(rejection);
        return rejection;
    }

    private RejectedException failed(IOException cause, DamageHandler damageHandler) {
        if (cause instanceof NoSuchFileException missing) {
            RejectedException closed = closedError;
            if (closed != null) {
                return closed;
            }
            Path file = Path.of(missing.getFile());
            if (isPartOfLog(file)) {
                return damageHandler.onDamage(
                        new Damage(file, 0, "expected a segment file, found none"));
            }
        }
        LOG.error("Read failed partition={} directory={}", partition, directory, cause);
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                StorageFaultException.of("read in", directory, cause).getMessage());
    }

    /** Records that the log is closed or deleted, so that failing reads report this error. */
    void end(RejectedException reason) {
        closedError = reason;
    }
}
