package io.kq.broker.schema;

import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import java.util.List;

/** The registry's topic at its leader, during one leader epoch. Blocking. */
public interface RegistryLog {

    /**
     * The committed records after a position.
     *
     * @throws RejectedException this is not, or may no longer be, the leader
     */
    LogPage read(LogPosition from);

    /** Whether committed records may have been lost after the last one, which is at {@code end}. */
    boolean mayHaveLostRecords(LogPosition end);

    /**
     * Appends the first of the records, as many as fit into one batch, and waits for the commit.
     * One caller at a time.
     *
     * @param expectedEnd the end of the log that the records were decided on
     * @return how many were appended
     * @throws RejectedException definite if the log ends elsewhere or the epoch is over
     */
    int append(LogPosition expectedEnd, List<RegistryRecord> records);
}
