package io.kq.broker.rpc.http;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An API whose port is open before the node can serve it, and after. Any thread. */
public final class HttpSite implements Consumer<HttpCall>, AutoCloseable {

    private final BiConsumer<HttpCall, String> unavailable;
    private volatile @Nullable Consumer<HttpCall> api;
    private volatile boolean closed;

    /**
     * A site of a node that is starting.
     *
     * @param unavailable answers 503 with a message, in the API's format, and does not block
     */
    public HttpSite(BiConsumer<HttpCall, String> unavailable) {
        this.unavailable = unavailable;
    }

    /** From now on {@code ready} gets the calls, unless the site is closed. */
    public void serve(Consumer<HttpCall> ready) {
        api = ready;
    }

    @Override
    public void accept(HttpCall call) {
        Consumer<HttpCall> ready = api;
        if (closed) {
            unavailable.accept(call, "The node is stopping. Use another node.");
        } else if (ready == null) {
            unavailable.accept(call, "The node is starting. Try again, or use another node.");
        } else {
            ready.accept(call);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
