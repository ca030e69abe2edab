package io.kq.client.admin;

import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorTask;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Manages the cluster's mirrors. Thread-safe. Futures complete on the client's I/O thread, which
 * must not be blocked, and fail with {@link io.kq.protocol.RejectedException}: RESOURCE_NOT_FOUND
 * for an unknown mirror, and FAILED_PRECONDITION if the source or the mirror's state forbids a
 * command.
 */
public interface Mirrors {

    /** Lists the mirrors, sorted by name. Needs DESCRIBE on the cluster. */
    CompletableFuture<List<MirrorDescription>> list();

    CompletableFuture<MirrorDescription> describe(String name);

    /**
     * Runs a command to completion, even across a controller failover. Needs ALTER on the cluster.
     * Cancelling the future abandons the command. A comparison that finds differences does not
     * fail.
     *
     * @param progress called about once a second, on the client's I/O thread
     */
    CompletableFuture<MirrorTask> run(
            String name, MirrorCommand command, Consumer<MirrorTask> progress);

    default CompletableFuture<MirrorTask> run(String name, MirrorCommand command) {
        return run(name, command, progress -> {});
    }
}
