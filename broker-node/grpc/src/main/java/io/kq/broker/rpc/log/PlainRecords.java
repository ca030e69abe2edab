package io.kq.broker.rpc.log;

import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.v1.Header;
import io.kq.v1.Record;
import io.kq.v1.Records;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Records in plain form, packed on their way in and unpacked on their way out. */
final class PlainRecords {

    private PlainRecords() {}

    /**
     * One uncompressed batch of {@code records}.
     *
     * @param nowMillis for records without a timestamp
     * @throws RejectedException INVALID_ARGUMENT
     */
    static BatchBytes pack(Records records, boolean transactional, long nowMillis) {
        if (records.getRecordsCount() == 0) {
            throw invalid("a batch must have at least one record");
        }
        RecordBatchBuilder batch =
                new RecordBatchBuilder(RecordBatchHeader.SIZE_BYTES + records.getSerializedSize());
        boolean scheduled = false;
        for (int i = 0; i < records.getRecordsCount(); i++) {
            Record record = records.getRecords(i);
            for (int header = 0; header < record.getHeadersCount(); header++) {
                scheduled |= record.getHeaders(header).getKey().equals(DeliveryTime.HEADER);
            }
            batch.append(
                    timestamp(record, nowMillis),
                    record.hasKey() ? record.getKey().toByteArray() : null,
                    record.hasValue() ? record.getValue().toByteArray() : null,
                    headers(record));
        }
        if (!records.hasProducerId()) {
            return flagged(batch.build(CompressionCodec.NONE), scheduled);
        }
        checkProducer(records);
        ByteBuffer packed =
                batch.build(
                        CompressionCodec.NONE,
                        records.getProducerId(),
                        (short) records.getProducerEpoch(),
                        records.getBaseSequence());
        if (transactional) {
            RecordBatchBuilder.markTransactional(packed);
        }
        return flagged(packed, scheduled);
    }

    /** Saves the leader its search for scheduled jobs. */
    private static BatchBytes flagged(ByteBuffer packed, boolean scheduled) {
        BatchBytes batch = BatchBytes.of(packed);
        return scheduled ? batch : batch.withoutDeliveryTime();
    }

    private static long timestamp(Record record, long nowMillis) {
        if (!record.hasTimestampMs()) {
            return nowMillis;
        }
        if (record.getTimestampMs() < 0) {
            throw invalid("timestamp_ms is negative: " + record.getTimestampMs());
        }
        return record.getTimestampMs();
    }

    private static void checkProducer(Records records) {
        int epoch = records.getProducerEpoch();
        if (records.getProducerId() < 0 || epoch < 0 || epoch > Short.MAX_VALUE) {
            throw invalid("invalid producer: id " + records.getProducerId() + ", epoch " + epoch);
        }
        if (records.getBaseSequence() < 0) {
            throw invalid("base_sequence is negative: " + records.getBaseSequence());
        }
    }

    private static List<BatchRecord.Header> headers(Record record) {
        int count = record.getHeadersCount();
        if (count == 0) {
            return List.of();
        }
        List<BatchRecord.Header> headers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Header header = record.getHeaders(i);
            headers.add(
                    new BatchRecord.Header(
                            header.getKey(),
                            header.hasValue() ? header.getValue().toByteArray() : null));
        }
        return Collections.unmodifiableList(headers);
    }

    /** The records as they are sent to a reader; shares their bytes. */
    static Records unpacked(List<BatchRecord> records) {
        Records.Builder all = Records.newBuilder();
        for (int i = 0; i < records.size(); i++) {
            all.addRecords(RecordMessages.toProto(records.get(i)));
        }
        return all.build();
    }

    private static RejectedException invalid(String what) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, what);
    }
}
