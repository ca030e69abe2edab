package io.kq.log.remote.format;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a footer that follows from the batches alone.
 *
 * @param endOffset exclusive
 */
public record BatchIndex(long endOffset, List<Block> blocks, List<EpochStart> epochs) {

    /** A block ends with the batch that reaches this size. */
    public static final int BLOCK_BYTES = 256 << 10;

    /**
     * Reads the batches once, and checks their CRCs and their order. Blocking.
     *
     * @throws DamagedObjectException they must not be uploaded
     */
    public static BatchIndex of(LogBytes batches, int sizeBytes, long baseOffset)
            throws IOException {
        BatchScanner scanner =
                new BatchScanner(
                        batches, 0, sizeBytes, baseOffset, -1, BatchScanner.LONG_READ_BYTES);
        List<Block> blocks = new ArrayList<>();
        List<EpochStart> epochs = new ArrayList<>();
        Block open = new Block(baseOffset, 0, 0, -1);
        while (scanner.next()) {
            RecordBatchHeader header = scanner.header();
            if (!scanner.crcMatches()) {
                throw damaged(header.baseOffset(), BatchRules.CRC_PROBLEM);
            }
            if (epochs.isEmpty()
                    || header.leaderEpoch() > epochs.get(epochs.size() - 1).leaderEpoch()) {
                epochs.add(new EpochStart(header.leaderEpoch(), header.baseOffset()));
            }
            open =
                    new Block(
                            open.baseOffset(),
                            open.position(),
                            open.sizeBytes() + header.sizeBytes(),
                            Math.max(open.maxTimestampMillis(), header.maxTimestamp()));
            if (open.sizeBytes() >= BLOCK_BYTES || scanner.endPosition() == sizeBytes) {
                blocks.add(open);
                open = new Block(header.nextOffset(), scanner.endPosition(), 0, -1);
            }
        }
        String problem = scanner.problem();
        if (problem != null) {
            throw damaged(scanner.nextOffset(), problem);
        }
        return new BatchIndex(scanner.nextOffset(), blocks, epochs);
    }

    private static DamagedObjectException damaged(long offset, String problem) {
        return new DamagedObjectException(
                "the batch at offset " + offset + " is damaged: " + problem);
    }

    /** The whole footer. */
    public ObjectFooter with(List<AbortedTransaction> aborted, ProducerSnapshot producers) {
        return new ObjectFooter(endOffset, blocks, epochs, aborted, producers);
    }
}
