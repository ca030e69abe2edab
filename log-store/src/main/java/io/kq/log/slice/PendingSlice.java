package io.kq.log.slice;

/**
 * An empty slice for records that are still being downloaded from the object store. It tells the
 * caller that the read is empty for that reason, and has not reached the log end.
 */
public record PendingSlice(LogSlice slice) implements ForwardingSlice {

    public static PendingSlice at(long offset) {
        return new PendingSlice(new EmptySlice(offset));
    }
}
