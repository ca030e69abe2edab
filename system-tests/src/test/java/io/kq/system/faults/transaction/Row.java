package io.kq.system.faults.transaction;

import java.util.List;
import java.util.Locale;

/** A fault or an operation that happens while transactions are open. */
public enum Row {
    COMPACTION("compaction passes committed and aborted transactions"),
    RETENTION("retention deletes the first records of open transactions"),
    DELETE_RECORDS("DeleteRecords deletes the first records of open transactions"),
    DELETE_TOPIC("a topic of open transactions is deleted and created again"),
    KILL_COORDINATOR("kill -9 of a transaction coordinator"),
    KILL_GROUP_COORDINATOR("kill -9 of the coordinator of the consume-transform-produce group"),
    PAUSE_COORDINATOR("SIGSTOP of a transaction coordinator, and SIGCONT in a later transaction"),
    TRUNCATION("a leader dies with transactional batches that no follower has"),
    REASSIGNMENT("a new replica copies open transactions and becomes the leader"),
    RESTORE("all voters lose their metadata, and are restored from a backup");

    /** Those that need only one node. */
    static final List<Row> OF_ONE_NODE =
            List.of(COMPACTION, RETENTION, DELETE_RECORDS, DELETE_TOPIC);

    private final String description;

    Row(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
