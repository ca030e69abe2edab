package io.kq.log.slice;

import io.kq.log.producer.AbortedTransaction;
import java.util.List;

/** A slice below the last stable offset, with the transactions that its consumer must skip. */
public record CommittedSlice(LogSlice slice, List<AbortedTransaction> abortedTransactions)
        implements ForwardingSlice {}
