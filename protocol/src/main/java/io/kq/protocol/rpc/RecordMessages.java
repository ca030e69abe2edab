package io.kq.protocol.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.kq.protocol.record.BatchRecord;
import io.kq.v1.Header;
import io.kq.v1.Record;

/** Between a record and its plain message. Pure. */
public final class RecordMessages {

    private static final long NO_TIMESTAMP = -1;

    private RecordMessages() {}

    /** Copies the bytes. */
    public static BatchRecord fromProto(Record record) {
        return new BatchRecord(
                record.getOffset(),
                record.hasTimestampMs() ? record.getTimestampMs() : NO_TIMESTAMP,
                record.hasKey() ? record.getKey().toByteArray() : null,
                record.hasValue() ? record.getValue().toByteArray() : null,
                record.getHeadersList().stream().map(RecordMessages::fromProto).toList());
    }

    private static BatchRecord.Header fromProto(Header header) {
        return new BatchRecord.Header(
                header.getKey(), header.hasValue() ? header.getValue().toByteArray() : null);
    }

    /** Shares the bytes. */
    public static Record toProto(BatchRecord record) {
        Record.Builder plain = Record.newBuilder().setOffset(record.offset());
        if (record.timestampMillis() != NO_TIMESTAMP) {
            plain.setTimestampMs(record.timestampMillis());
        }
        if (record.key() != null) {
            plain.setKey(UnsafeByteOperations.unsafeWrap(record.key()));
        }
        if (record.value() != null) {
            plain.setValue(UnsafeByteOperations.unsafeWrap(record.value()));
        }
        for (int i = 0; i < record.headers().size(); i++) {
            BatchRecord.Header header = record.headers().get(i);
            Header.Builder plainHeader = Header.newBuilder().setKey(header.key());
            if (header.value() != null) {
                plainHeader.setValue(UnsafeByteOperations.unsafeWrap(header.value()));
            }
            plain.addHeaders(plainHeader);
        }
        return plain.build();
    }
}
