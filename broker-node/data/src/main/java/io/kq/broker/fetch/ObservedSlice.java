package io.kq.broker.fetch;

import io.kq.log.slice.ForwardingSlice;
import io.kq.log.slice.LogSlice;

/** A slice that reports when it is closed, which a connection does as soon as it has sent it. */
record ObservedSlice(LogSlice slice, Runnable closed) implements ForwardingSlice {

    @Override
    public void close() {
        slice.close();
        closed.run();
    }
}
