package io.kq.broker.restore;

import io.kq.log.remote.ObjectStoreException;
import io.kq.runtime.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Runs tasks that wait for the object store side by side. Blocking. */
final class StoreTasks {

    private static final int THREADS = 16;

    private StoreTasks() {}

    /** The results in the order of the tasks. A failure ends them all. */
    static <T> List<T> run(List<Callable<T>> tasks, ProgressBar progress)
            throws ObjectStoreException, InterruptedException {
        ExecutorService threads = Threads.refusing("kq-restore", THREADS, tasks.size());
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : tasks.stream().map(threads::submit).toList()) {
                progress.show(results.size(), tasks.size());
                results.add(result.get());
            }
            progress.show(results.size(), tasks.size());
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ObjectStoreException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        } finally {
            progress.end();
            threads.shutdownNow();
        }
    }
}
