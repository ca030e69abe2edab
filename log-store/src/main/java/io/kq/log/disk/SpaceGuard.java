package io.kq.log.disk;

import io.kq.log.io.StorageFaultException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stops appends before they reach the reserve. Asking the file system costs a system call, so that
 * its answer is used for as many bytes as leave room for being wrong: others write to it too. Any
 * thread.
 */
public final class SpaceGuard {

    /** At most so much is appended between two looks. */
    private static final long BYTES_PER_LOOK_MAX = 4 << 20;

    /** Or this part of a large reserve, which is what a look that comes too late takes from. */
    private static final int RESERVE_SHARE_PER_LOOK = 32;

    /** And at most this part of what is left. */
    private static final int SHARE_PER_LOOK = 4;

    private final Path directory;
    private final DiskSpace.Meter meter;
    private final DiskState state;
    private volatile DiskReserve reserve;

    /** What may be appended before the next look. */
    private final AtomicLong allowance = new AtomicLong();

    public SpaceGuard(Path directory, DiskReserve reserve, DiskSpace.Meter meter, DiskState state) {
        this.directory = directory;
        this.reserve = reserve;
        this.meter = meter;
        this.state = state;
    }

    /**
     * Refuses an append of so many bytes, and all that follow, if it would reach into the reserve.
     *
     * @throws io.kq.protocol.RejectedException DISK_FULL, or STORAGE_FAULT if the directory failed
     */
    public void requireRoom(int bytes) {
        state.requireWritable();
        if (allowance.addAndGet(-bytes) >= 0) {
            return;
        }
        DiskSpace space = measured();
        long room = reserve.roomOn(space);
        if (room < bytes) {
            throw state.failed(
                    StorageFaultException.reserveReached(
                            space.freeBytes(), reserve.bytesOn(space)));
        }
        long most = Math.max(BYTES_PER_LOOK_MAX, reserve.bytesOn(space) / RESERVE_SHARE_PER_LOOK);
        allowance.set(Math.min(most, (room - bytes) / SHARE_PER_LOOK));
    }

    /**
     * The same for transaction markers, which may use half of the reserve: consumers wait for them.
     * The other half stays free, because a client can cause markers without writing a record.
     */
    public void requireRoomForMarkers(int bytes) {
        state.requireNotFailed();
        if (state.current() == DiskHealth.WRITABLE && allowance.addAndGet(-bytes) >= 0) {
            return;
        }
        DiskSpace space = measured();
        if (reserve.roomOn(space) < bytes - reserve.bytesOn(space) / 2) {
            throw state.failed(
                    StorageFaultException.reserveReached(
                            space.freeBytes(), reserve.bytesOn(space)));
        }
    }

    /** Appends leave so much from now on; a disk that is full by that finds out by itself. */
    public void keepFree(DiskReserve changed) {
        reserve = changed;
        allowance.set(0);
    }

    /** What the file system has now. One system call. */
    public DiskSpace measured() {
        return meter.at(directory);
    }

    /** What appends leave alone on this file system. */
    public long reserveBytes(DiskSpace space) {
        return reserve.bytesOn(space);
    }

    /** Whether so many bytes could be written outside of the reserve. One system call. */
    public boolean hasRoom(long bytes) {
        return reserve.roomOn(measured()) >= bytes;
    }
}
