package io.kq.log.io;

import io.kq.runtime.io.DiskFull;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A disk operation failed. After a failed write, the data directory accepts no more writes. Unlike
 * a rejected request, this is not the client's fault.
 */
public final class StorageFaultException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean diskFull;

    private StorageFaultException(String message, boolean diskFull, @Nullable Throwable cause) {
        super(message, cause);
        this.diskFull = diskFull;
    }

    /**
     * Wraps the exception of a failed operation.
     *
     * @param action the operation, for example {@code "append to"}
     */
    public static StorageFaultException of(String action, Path file, IOException cause) {
        return new StorageFaultException(
                action + " " + file + " failed: " + FileProblem.of(cause),
                DiskFull.caused(cause),
                cause);
    }

    /** Reports a full disk before any write has failed, because only the reserved space is left. */
    public static StorageFaultException reserveReached(long freeBytes, long reserveBytes) {
        return new StorageFaultException(
                "it has "
                        + Math.max(freeBytes, 0)
                        + " bytes free, and disk.reserve keeps "
                        + reserveBytes,
                true,
                null);
    }

    /** Whether the disk is full, which is the only fault that clears without a restart. */
    public boolean diskFull() {
        return diskFull;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
