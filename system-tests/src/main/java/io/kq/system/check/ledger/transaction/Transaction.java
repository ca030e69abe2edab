package io.kq.system.check.ledger.transaction;

import io.kq.system.history.TransactionEvent.Ended;
import io.kq.system.history.TransactionEvent.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one transaction sent, what its producer was told, and whether consumers saw it. */
public final class Transaction {

    private final int number;
    private final Instance instance;
    private final List<Write> writes = new ArrayList<>();
    private final Map<Integer, Long> offsets = new TreeMap<>();
    private int offsetsLine = -1;
    private boolean offsetsAccepted;
    private int commitLine = -1;

    /** The commit requests that were not rejected. One of them may have taken effect. */
    private int liveCommits;

    private boolean toldCommitted;
    private boolean toldAborted;
    private boolean visible;

    Transaction(int number, Instance instance) {
        this.number = number;
        this.instance = instance;
    }

    void sendingOffset(int partition, long offset, int line) {
        offsets.put(partition, offset);
        offsetsLine = line;
    }

    void acceptOffsets() {
        offsetsAccepted = true;
    }

    void committing(int line) {
        liveCommits++;
        if (commitLine < 0) {
            commitLine = line;
        }
    }

    void ended(Ended ended) {
        if (ended.result() == Result.OK) {
            toldCommitted |= ended.commit();
            toldAborted |= !ended.commit();
        } else if (ended.result() == Result.REJECTED && ended.commit()) {
            liveCommits--;
        }
    }

    void becameVisible() {
        visible = true;
    }

    public Instance instance() {
        return instance;
    }

    public List<Write> writes() {
        return writes;
    }

    /** The group's offsets that it sent, by partition. */
    public Map<Integer, Long> offsets() {
        return offsets;
    }

    /** The line before it sent them; -1 if it sent none. */
    public int offsetsLine() {
        return offsetsLine;
    }

    public boolean offsetsAccepted() {
        return offsetsAccepted;
    }

    /** The line before its first commit request; -1 if there was none. */
    public int commitLine() {
        return commitLine;
    }

    public boolean toldCommitted() {
        return toldCommitted;
    }

    public boolean toldAborted() {
        return toldAborted;
    }

    /** Whether a read_committed consumer has returned one of its records. */
    public boolean isVisible() {
        return visible;
    }

    /** Whether what its producer did and was told allows it to be committed. */
    public boolean mayBeCommitted() {
        return toldCommitted || (liveCommits > 0 && !toldAborted);
    }

    /** If its producer does not know the outcome, the consumers do. */
    public boolean isCommitted() {
        return toldCommitted || (visible && mayBeCommitted());
    }

    @Override
    public String toString() {
        return "transaction " + number + " of '" + instance.id() + "'";
    }
}
