package io.kq.system.check.ledger.transaction;

import io.kq.system.history.TransactionEvent.Writing;
import io.kq.system.history.WrittenValue;

/** One record that a transaction sent. */
public final class Write {

    private final Transaction transaction;
    private final Writing sent;
    private final int line;
    private long offset = -1;
    private boolean acknowledged;
    private boolean rejected;

    Write(Transaction transaction, Writing sent, int line) {
        this.transaction = transaction;
        this.sent = sent;
        this.line = line;
    }

    void acknowledged(long at) {
        acknowledged = true;
        seen(at);
    }

    void rejected() {
        rejected = true;
    }

    void seen(long at) {
        if (offset < 0) {
            offset = at;
        }
    }

    public Transaction transaction() {
        return transaction;
    }

    public long value() {
        return sent.value();
    }

    public int partition() {
        return sent.partition();
    }

    public int key() {
        return sent.key();
    }

    /** {@link Writing#source} */
    public long source() {
        return sent.source();
    }

    /** The line before it was sent. */
    public int line() {
        return line;
    }

    /** From its acknowledgement or its first read, whichever came first; -1 without either. */
    public long offset() {
        return offset;
    }

    public boolean isAcknowledged() {
        return acknowledged;
    }

    public boolean isRejected() {
        return rejected;
    }

    @Override
    public String toString() {
        return "%s (partition %d offset %d, sent in line %d) of %s"
                .formatted(WrittenValue.text(value()), partition(), offset, line, transaction);
    }
}
