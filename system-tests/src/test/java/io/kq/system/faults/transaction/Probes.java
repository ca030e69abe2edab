package io.kq.system.faults.transaction;

import io.kq.protocol.TopicPartition;
import io.kq.system.driver.transaction.RecordedProducer;
import io.kq.system.driver.transaction.RecordedProducer.Sent;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import java.util.List;

/**
 * Two transactions that are open during a fault: one commits afterwards, and one aborts. Unlike the
 * background clients they may not fail, because nothing fences them and they do not time out.
 */
public final class Probes implements AutoCloseable {

    /** One record of each transaction. */
    public record Pair(Sent committed, Sent aborted) {}

    private static final int FILL_RECORDS = 8;

    private final RecordedProducer committing;
    private final RecordedProducer aborting;

    /** Keeps all its records, and so shows each outcome. */
    private final List<TopicPartition> ledger;

    /** Opens both transactions in every partition of the ledger. */
    public Probes(TransactionWorkload workload) {
        ledger = workload.topics().of(Topics.LEDGER);
        committing = workload.producer("committing-probe");
        aborting = workload.producer("aborting-probe");
        begin();
    }

    private void begin() {
        committing.begin();
        aborting.begin();
        ledger.forEach(this::write);
    }

    RecordedProducer committing() {
        return committing;
    }

    RecordedProducer aborting() {
        return aborting;
    }

    /** Returns when both records are acknowledged. */
    public Pair write(TopicPartition partition) {
        Pair pair = new Pair(committing.write(partition), aborting.write(partition));
        require(committing.flush() && aborting.flush(), "a write to " + partition);
        return pair;
    }

    /** Writes several records in each transaction, for retention to delete older ones. */
    public void fill(TopicPartition partition) {
        for (int i = 0; i < FILL_RECORDS; i++) {
            committing.write(partition);
            aborting.write(partition);
        }
        write(partition);
    }

    /** Ends both transactions, and opens the next two, which wait for the markers of the first. */
    void endAndBegin() {
        ledger.forEach(this::write);
        commitAndAbort();
        begin();
    }

    /** Ends both transactions, and shows that their producers can go on. */
    public void end() {
        endAndBegin();
        commitAndAbort();
    }

    private void commitAndAbort() {
        require(committing.commit(), "the commit");
        require(aborting.abort(), "the abort");
    }

    public static void require(boolean succeeded, String request) {
        if (!succeeded) {
            throw new AssertionError(
                    request + " of a probe failed; see ClientError in the history");
        }
    }

    @Override
    public void close() {
        committing.close();
        aborting.close();
    }
}
