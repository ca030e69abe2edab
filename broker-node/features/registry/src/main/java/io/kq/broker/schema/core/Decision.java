package io.kq.broker.schema.core;

import io.kq.protocol.schema.RegistryRecord;
import java.util.List;

/**
 * The outcome of an accepted request.
 *
 * @param records to commit, in this order; any prefix leaves a usable state
 * @param reply valid once all records are committed
 */
public record Decision<R>(List<RegistryRecord> records, R reply) {

    public Decision {
        records = List.copyOf(records);
    }
}
