package io.kq.broker.request.schema;

import io.kq.broker.access.Caller;
import io.kq.protocol.acl.Principal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Shares threads among clients in round robin. A task may take a second, and one client may queue
 * thousands; another client then waits for one of them instead of all. Any thread.
 */
final class FairQueue {

    /** Without the client id, which a client could change for each request. */
    private record Client(Principal principal, String address) {}

    private final Executor threads;

    /** The client that is served next comes first. Guarded by this. */
    private final Map<Client, Deque<Runnable>> waiting = new LinkedHashMap<>();

    /**
     * @param threads limit the number of waiting tasks; they never run one on the submitting thread
     */
    FairQueue(Executor threads) {
        this.threads = threads;
    }

    /** Starts the tasks of one client in order, and rejects them as the threads do. */
    Executor of(Caller caller) {
        Client client = new Client(caller.principal(), caller.address());
        return task -> add(client, task);
    }

    private synchronized void add(Client client, Runnable task) {
        threads.execute(() -> next().run());
        waiting.computeIfAbsent(client, first -> new ArrayDeque<>()).add(task);
    }

    private synchronized Runnable next() {
        Map.Entry<Client, Deque<Runnable>> first = waiting.entrySet().iterator().next();
        Client client = first.getKey();
        Deque<Runnable> tasks = first.getValue();
        Runnable task = tasks.remove();
        waiting.remove(client);
        if (!tasks.isEmpty()) {
            waiting.put(client, tasks);
        }
        return task;
    }
}
