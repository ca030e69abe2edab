package io.kq.protocol.schema;

import java.util.List;

/**
 * Committed records of the registry's topic. They describe a consistent state only together with
 * all pages up to a complete one.
 *
 * @param restarted the reader's position is not part of this log: it must discard what it has, and
 *     these records are the first
 * @param complete whether {@code next} is the end of the log
 */
public record LogPage(
        List<RegistryRecord> records, LogPosition next, boolean restarted, boolean complete) {

    public LogPage {
        records = List.copyOf(records);
    }
}
