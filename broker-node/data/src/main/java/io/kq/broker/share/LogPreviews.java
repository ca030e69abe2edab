package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.fetch.BatchScan;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.share.codec.DeferredCodec;
import io.kq.log.PartitionLog;
import io.kq.log.compaction.BatchLook;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;

/**
 * Decodes the keys, timestamps and delivery times of records from the leader's log. Asynchronous
 * reads run on {@code disk}.
 */
record LogPreviews(PartitionLeader leader, GroupRules group, Executor disk) implements Previews {

    /** A read is sized for records of about this size. */
    private static final int BYTES_PER_ENTRY = 128;

    private static final int READ_BYTES_MIN = 16 << 10;

    @Override
    public long logStartOffset() {
        return leader.reads().logStartOffset();
    }

    @Override
    public boolean has(long offset) {
        return offset < leader.reads().committedWatermarks().end(group.isolation());
    }

    @Override
    public CompletableFuture<Preview> read(Preview.Request request) {
        return completedFuture(request).thenApplyAsync(this::readNow, disk);
    }

    /**
     * Reads a preview on the calling thread, which blocks.
     *
     * @throws RejectedException the log cannot be read now
     */
    Preview readNow(Preview.Request request) {
        long from = Math.max(request.offset(), logStartOffset());
        try (BatchScan scan =
                BatchScan.read(leader.readReplica(), from, group.isolation(), bytesMax(request))) {
            return preview(request, from, scan, takesDeadLetters(leader.log(), group.image()));
        } catch (IOException e) {
            throw unreadable(leader.partition(), e);
        }
    }

    /** The same for the local log of any replica. */
    static Preview readLocal(
            PartitionLog log, long committedEnd, Preview.Request request, MetadataImage image) {
        long from = Math.max(request.offset(), log.logStartOffset());
        try (BatchScan scan = BatchScan.of(log.read(from, committedEnd, bytesMax(request)))) {
            long first = scan.headers().isEmpty() ? committedEnd : from;
            return preview(request, first, scan, takesDeadLetters(log, image));
        } catch (IOException e) {
            throw unreadable(log.partition(), e);
        }
    }

    /** In any other topic, a record with a dead letter's headers is a job that was sent again. */
    private static boolean takesDeadLetters(PartitionLog log, MetadataImage image) {
        return image.topic(log.partition().topicId())
                .filter(topic -> TopicConfig.DEAD_LETTER_ENABLE.flag(topic.configs()))
                .isPresent();
    }

    private static int bytesMax(Preview.Request request) {
        return Math.max(READ_BYTES_MIN, request.entriesMax() * BYTES_PER_ENTRY);
    }

    private static RejectedException unreadable(Object partition, IOException cause) {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT, partition + " cannot be read: " + cause.getMessage());
    }

    private static Preview preview(
            Preview.Request request, long from, BatchScan scan, boolean deadLetters)
            throws IOException {
        long start = request.offset();
        long end = from;
        List<Preview.Entry> entries = new ArrayList<>();
        if (scan.headers().isEmpty()) {
            return new Preview(start, end, entries);
        }
        try (BatchCopy copy = BatchCopy.of(scan)) {
            int position = 0;
            for (RecordBatchHeader header : scan.headers()) {
                if (!header.isControl() && header.recordCount() > 0) {
                    ByteBuffer batch = copy.bytes().slice(position, header.sizeBytes());
                    int countMax = request.entriesMax() - entries.size();
                    entries.addAll(decode(batch, header, end, countMax, deadLetters));
                }
                if (entries.size() == request.entriesMax()) {
                    return new Preview(
                            start, entries.get(entries.size() - 1).offset() + 1, entries);
                }
                position += header.sizeBytes();
                end = header.nextOffset();
            }
        }
        return new Preview(start, end, entries);
    }

    private static List<Preview.Entry> decode(
            ByteBuffer batch,
            RecordBatchHeader header,
            long from,
            int countMax,
            boolean deadLetters) {
        try {
            return BatchLook.into(batch, reader -> entries(reader, from, countMax, deadLetters));
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.CORRUPT_BATCH) {
                throw rejection;
            }
            // The scan has verified the checksum, so the log is intact and the producer sent an
            // undecodable batch.
            return LongStream.range(Math.max(from, header.baseOffset()), header.nextOffset())
                    .limit(countMax)
                    .mapToObj(at ->
                            new Preview.Entry(
                                    at, header.maxTimestamp(), Preview.Entry.UNDECODABLE, null))
                    .toList();
        }
    }

    private static List<Preview.Entry> entries(
            RecordReader reader, long from, int countMax, boolean deadLetters) {
        List<Preview.Entry> entries = new ArrayList<>();
        while (entries.size() < countMax && reader.advance()) {
            if (reader.offset() >= from) {
                entries.add(entry(reader, deadLetters));
            }
        }
        return entries;
    }

    private static Preview.Entry entry(RecordReader reader, boolean deadLetters) {
        long deliverAt =
                reader.lastHeader(DeliveryTime.HEADER)
                        .map(header -> DeliveryTime.parse(header.value()))
                        .orElse(0L);
        ByteBuffer key = reader.bytes().key();
        return new Preview.Entry(
                reader.offset(),
                reader.timestampMillis(),
                deliverAt,
                key == null ? null : DeferredCodec.recordKey(key),
                deadLetters && reader.lastHeader(DeadLetterHeaders.COPY).isPresent());
    }
}
