package io.kq.system.check.ledger.queue;

import io.kq.system.history.QueueEvent.Acknowledging;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.QueueEvent.Delivered;
import io.kq.system.history.TransactionEvent.Result;
import org.jspecify.annotations.Nullable;

/** One delivery of a record, and what its worker did with it. */
public final class Delivery {

    private final Delivered delivered;
    private final int line;
    private @Nullable Acknowledging request;
    private int requestLine = -1;
    private Result result = Result.UNKNOWN;
    private long resultNanos = -1;

    Delivery(Delivered delivered, int line) {
        this.delivered = delivered;
        this.line = line;
    }

    void acknowledging(Acknowledging event, int atLine) {
        request = event;
        requestLine = atLine;
    }

    void acknowledged(Result told, long nanos) {
        result = told;
        resultNanos = nanos;
    }

    public Delivered delivered() {
        return delivered;
    }

    public int line() {
        return line;
    }

    /** The line before its acknowledgement was sent; -1 if none was. */
    public int requestLine() {
        return requestLine;
    }

    /** How long the worker kept the record before it acknowledged it; 0 if it never did. */
    public long heldNanos() {
        return request == null ? 0 : request.nanos() - delivered.nanos();
    }

    /** When its acknowledgement was answered; -1 if it was not. */
    public long resultNanos() {
        return resultNanos;
    }

    public boolean isAbandoned() {
        return request == null;
    }

    public boolean isConfirmed() {
        return result == Result.OK;
    }

    public boolean isConfirmed(Answer answer) {
        return isConfirmed() && mayBe(answer);
    }

    /** Whether the worker sent this answer, and was not told that it had no effect. */
    public boolean mayBe(Answer answer) {
        return request != null && request.answer() == answer && result != Result.REJECTED;
    }

    /** Whether the broker has confirmed that the record is never delivered again. */
    public boolean finishes() {
        return isConfirmed(Answer.ACCEPT) || isConfirmed(Answer.REJECT);
    }

    @Override
    public String toString() {
        return "partition "
                + delivered.partition()
                + " offset "
                + delivered.offset()
                + " to "
                + delivered.worker()
                + " (line "
                + line
                + (request == null
                        ? ")"
                        : ", " + request.answer() + " in line " + requestLine + ")");
    }
}
