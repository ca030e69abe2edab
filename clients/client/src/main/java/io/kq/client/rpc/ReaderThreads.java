package io.kq.client.rpc;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Threads, with their connections, for clients that come and go: each client has one to itself
 * until there are as many as processors, from then on they share. Two hundred consumers in a
 * process are no more for a node to accept than two (ADR 20). Any thread.
 *
 * @param <T> a thread
 */
final class ReaderThreads<T> {

    /**
     * A node takes about a thousand calls on a connection, and as many that are broken off within
     * ten seconds; a client that reads has a few on each.
     */
    static final int CLIENTS_MAX = 128;

    private final int wanted;
    private final Supplier<T> start;
    private final Consumer<T> end;

    /** How many clients each has. Guarded by this. */
    private final Map<T, Integer> clients = new HashMap<>();

    /**
     * None yet.
     *
     * @param wanted as many are started before any is shared
     * @param end called for a thread that nobody uses any more
     */
    ReaderThreads(int wanted, Supplier<T> start, Consumer<T> end) {
        this.wanted = wanted;
        this.start = start;
        this.end = end;
    }

    /** One for another client, which gives it back. */
    synchronized T take() {
        Optional<Map.Entry<T, Integer>> calmest =
                clients.size() < wanted
                        ? Optional.empty()
                        : clients.entrySet().stream()
                                .min(Comparator.comparingInt(Map.Entry::getValue))
                                .filter(thread -> thread.getValue() < CLIENTS_MAX);
        T thread = calmest.map(Map.Entry::getKey).orElseGet(start);
        clients.merge(thread, 1, Integer::sum);
        return thread;
    }

    /** A client has ended. */
    void giveBack(T thread) {
        boolean unused;
        synchronized (this) {
            unused = clients.merge(thread, -1, Integer::sum) == 0;
            if (unused) {
                clients.remove(thread);
            }
        }
        if (unused) {
            end.accept(thread);
        }
    }
}
