package io.kq.broker.request.log;

import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.record.RecordFields;
import java.util.concurrent.CompletableFuture;

/** Checks produced records against the schema registry. Any thread. */
public interface RecordSchemas {

    /**
     * Checks uncompressed records against this node's copy of the registry. It may parse schemas if
     * a part of the rules {@linkplain SchemaRules.Part#needsSchema needs} them.
     *
     * @param refreshed whether a {@link #refresh} has completed since the batch arrived
     * @param brief whether to stop early, with MESSAGE_TOO_LARGE, if the batch is expensive to
     *     check
     * @return true if the records are valid; false if they must be checked again after a refresh,
     *     which never happens if {@code refreshed} is set
     * @throws RejectedException INVALID_RECORD, CORRUPT_BATCH, MESSAGE_TOO_LARGE
     */
    boolean check(SchemaRules rules, RecordFields records, boolean refreshed, boolean brief);

    /** Completes when this node's copy has every change that was acknowledged before this call. */
    CompletableFuture<?> refresh();
}
