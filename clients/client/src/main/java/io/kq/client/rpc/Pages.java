package io.kq.client.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a listing page by page. Any thread. */
public final class Pages {

    /** The largest page that a node returns. */
    public static final int SIZE = 1000;

    private Pages() {}

    /**
     * The items of all pages, in order.
     *
     * @param request asks for the page with a token, which is empty for the first
     */
    public static <P, T> CompletableFuture<List<T>> all(
            Function<String, CompletableFuture<P>> request,
            Function<P, String> nextToken,
            Function<P, Stream<T>> items) {
        return from("", new ArrayList<>(), request, nextToken, items);
    }

    private static <P, T> CompletableFuture<List<T>> from(
            String token,
            List<T> found,
            Function<String, CompletableFuture<P>> request,
            Function<P, String> nextToken,
            Function<P, Stream<T>> items) {
        return request.apply(token)
                .thenCompose(page -> {
                    items.apply(page).forEachOrdered(found::add);
                    String next = nextToken.apply(page);
                    return next.isEmpty()
                            ? CompletableFuture.completedFuture(List.copyOf(found))
                            : from(next, found, request, nextToken, items);
                });
    }
}
