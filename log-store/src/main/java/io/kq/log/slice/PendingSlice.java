package io.kq.log.slice;

/**
 * An empty slice that stands for records that are still being downloaded, and not for the log end.
 */
public record PendingSlice(LogSlice slice) implements ForwardingSlice {

    public static PendingSlice at(long offset) {
        return new PendingSlice(new EmptySlice(offset));
    }
}
