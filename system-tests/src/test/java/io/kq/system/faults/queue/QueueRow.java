package io.kq.system.faults.queue;

import java.util.Locale;

/** A fault or an operation that happens while workers hold records. */
public enum QueueRow {
    ABORTED_TRANSACTIONS("a transaction is aborted while the groups wait behind it"),
    RETENTION("retention deletes records that are held or not yet delivered"),
    COMPACTION("compaction removes records that are held or not yet delivered"),
    KILL_SOURCE_LEADER("kill -9 of the leader of the consumed partitions"),
    KILL_STATE_LEADER("kill -9 of the leader of the groups' state partition"),
    KILL_COORDINATOR("kill -9 of a share group's coordinator"),
    PAUSE_SOURCE_LEADER("SIGSTOP of the consumed partitions' leader, until it has a successor"),
    PAUSE_STATE_LEADER("SIGSTOP of the state partition's leader, until it has a successor"),
    REASSIGNMENT("a new replica copies the consumed partitions and the state, and leads them");

    private final String description;

    QueueRow(String description) {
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
