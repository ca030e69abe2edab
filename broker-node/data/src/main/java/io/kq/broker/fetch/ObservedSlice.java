package io.kq.broker.fetch;

import io.kq.log.slice.ForwardingSlice;
import io.kq.log.slice.LogSlice;

/** A slice with a callback for its closing. A connection closes a slice once it is sent. */
record ObservedSlice(LogSlice slice, Runnable closed) implements ForwardingSlice {

    @Override
    public void close() {
        slice.close();
        closed.run();
    }
}
