package io.kq.log.slice;

/** Stands for records that are still being downloaded. It is empty, but the log is not. */
public record PendingSlice(LogSlice slice) implements ForwardingSlice {

    public static PendingSlice at(long offset) {
        return new PendingSlice(new EmptySlice(offset));
    }
}
