package io.kq.runtime.work;

import java.util.Locale;

/**
 * The work whose age a node reports. The lower-case names are public as metric labels. Work that
 * may take longer than {@link WorkAge#OVERDUE} reports the time since its last progress.
 */
public enum WorkKind {
    RAFT_COMMIT(
            "a Raft commit",
            "That Raft group accepts no metadata changes, offset commits or transactions."),
    CONTROLLER_SESSION(
            "a stable connection to the controller",
            "Clients whose connections break as often cannot finish a request."),
    METADATA_FEED("the metadata feed", "The node serves stale metadata."),
    REPLICATION(
            "the in-sync replicas of a partition",
            "Its writes with acks=all time out, and consumers get no new records."),
    ISR_PROPOSAL("an ISR change", "Writes with acks=all may wait for a replica that has failed."),
    TRANSACTION_MARKER(
            "a transaction marker",
            "The producer cannot continue, and read_committed consumers stop at its transaction."),
    SHARE_STATE("the state of a share group", "Its members cannot receive or acknowledge records."),
    TIER_COMMIT("the commit of an upload", "Uploaded segments stay on the local disk."),
    FORWARDING("a connection", "Requests that it forwards to that node fail."),
    REQUEST(
            "the response to a client's request",
            "That client is stuck, or times out and retries."),
    READ("a read from its disk", "Consumers of records that are not in memory make no progress."),
    EVENT_LOOP(
            "an event loop",
            "It is blocked or gets no CPU, and none of its connections is served.");

    private final String awaited;
    private final String impact;

    WorkKind(String awaited, String impact) {
        this.awaited = awaited;
        this.impact = impact;
    }

    /** Completes the sentence "Node 1 has waited 20 s for". */
    public String awaited() {
        return awaited;
    }

    /** What clients see while it is overdue. */
    public String impact() {
        return impact;
    }

    /** The public name, such as {@code raft_commit}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
