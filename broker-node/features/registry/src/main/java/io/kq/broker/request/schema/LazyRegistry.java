package io.kq.broker.request.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the registry at its first use, so that a node without schemas loads none of it. */
public final class LazyRegistry implements AutoCloseable {

    private final Supplier<RegistryHost> host;
    private volatile @Nullable SchemaOperations operations;

    /** Guarded by this. */
    private boolean closed;

    public LazyRegistry(Supplier<RegistryHost> host) {
        this.host = host;
    }

    /** Rejects every use, so that a backup or mirror fails instead of leaving out the schemas. */
    public static LazyRegistry absent() {
        return new LazyRegistry(() -> {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION, "This node runs without the schema registry.");
        });
    }

    /** The registry. Any thread. */
    public SchemaOperations get() {
        SchemaOperations known = operations;
        return known != null ? known : create();
    }

    /** The registry, if it has been used. Any thread. */
    public Optional<SchemaOperations> loaded() {
        return Optional.ofNullable(operations);
    }

    private synchronized SchemaOperations create() {
        if (closed) {
            throw new RejectedException(ErrorCode.NOT_READY, "the node is stopping");
        }
        SchemaOperations created =
                operations == null ? new SchemaOperations(host.get()) : operations;
        operations = created;
        return created;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (operations != null) {
            operations.close();
        }
    }
}
