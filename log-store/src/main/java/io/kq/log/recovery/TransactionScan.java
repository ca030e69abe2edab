package io.kq.log.recovery;

import io.kq.log.io.LogFile;
import io.kq.log.producer.TransactionLedger;
import io.kq.log.producer.TransactionSnapshot;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.log.segment.Segment;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;

/** Rebuilds the aborted-transaction index of a sealed segment from its batches. Blocking. */
public final class TransactionScan {
    private TransactionScan() {}

    /**
     * The transactions at the segment's end, with all that were aborted in it.
     *
     * @param atStart the transactions at its start
     * @throws DamagedLogException a batch is not intact
     */
    public static TransactionSnapshot of(Segment segment, TransactionSnapshot atStart)
            throws IOException {
        TransactionLedger ledger = new TransactionLedger(atStart);
        ledger.onSegmentStart(segment.baseOffset());
        LogFile file = segment.file().pin();
        try {
            BatchScanner scanner =
                    new BatchScanner(
                            file,
                            0,
                            segment.sizeBytes(),
                            segment.baseOffset(),
                            -1,
                            BatchScanner.LONG_READ_BYTES);
            while (scanner.next()) {
                if (!scanner.crcMatches()) {
                    throw Damage.at(segment.path(), scanner.position(), BatchRules.CRC_PROBLEM);
                }
                RecordBatchHeader header = scanner.header();
                if (header.isControl()) {
                    scanner.marker()
                            .ifPresent(marker -> ledger.onMarker(marker, header.baseOffset()));
                } else if (header.isTransactional()) {
                    ledger.onBatch(header.producerId(), header.baseOffset());
                }
            }
            if (scanner.problem() != null) {
                throw Damage.at(segment.path(), scanner.endPosition(), scanner.problem());
            }
            return ledger.snapshot();
        } finally {
            segment.file().unpin();
        }
    }
}
