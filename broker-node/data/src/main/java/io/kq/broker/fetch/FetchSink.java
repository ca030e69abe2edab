package io.kq.broker.fetch;

import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.stream.CreditedSession;
import io.kq.broker.stream.CreditedSource;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import java.util.List;

/**
 * The protocol layer's end of a fetch stream, which sends the session's records to the consumer.
 * Only the thread that drains the session (sends its ready records) calls it. That thread changes,
 * but calls never overlap.
 */
public interface FetchSink extends CreditedSession.Sink<FetchTarget> {

    /** The size limit of the next send. It depends on the consumer's quota, so it can change. */
    int pieceBytesMax();

    /**
     * Sends whole batches. Takes ownership of the slice and closes it exactly once, even on
     * failure.
     */
    void packed(FetchTarget target, LogSlice slice, Watermarks marks);

    /**
     * Sends individual records.
     *
     * @param nextOffset the consumer's position after these records
     * @return the size of the data as sent
     */
    long plain(FetchTarget target, List<BatchRecord> records, long nextOffset, Watermarks marks);

    /**
     * Opens a source that forwards the subscription to the partition's leader on another node.
     *
     * @param wake to be called, on any thread, when the source has something to send
     * @throws RejectedException NOT_LEADER if this consumer's subscriptions are not forwarded
     */
    CreditedSource remote(FetchTarget target, RemoteLeader leader, Runnable wake);
}
