package io.kq.protocol.schema.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.TopicIds;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.ConfigRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.v1.ReadSchemaLogRequest;
import io.kq.v1.ReadSchemaLogResponse;
import io.kq.v1.SchemaLogPosition;
import io.kq.v1.SchemaLogRecord;
import java.util.Optional;

/** The registry's records, as its topic stores them and as nodes read them from the leader. */
public final class RegistryRecordCodec {

    private RegistryRecordCodec() {}

    /** The value in the topic. */
    public static byte[] toBytes(RegistryRecord record) {
        return toProto(record).toByteArray();
    }

    /**
     * The record of a value in the topic.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public static RegistryRecord parse(byte[] value) {
        try {
            return fromProto(SchemaLogRecord.parseFrom(value));
        } catch (InvalidProtocolBufferException e) {
            throw unreadable();
        }
    }

    public static ReadSchemaLogRequest request(LogPosition position) {
        return ReadSchemaLogRequest.newBuilder().setPosition(toProto(position)).build();
    }

    public static ReadSchemaLogResponse toProto(LogPage page) {
        return ReadSchemaLogResponse.newBuilder()
                .addAllRecords(page.records().stream().map(RegistryRecordCodec::toProto).toList())
                .setPosition(toProto(page.next()))
                .setRestarted(page.restarted())
                .setComplete(page.complete())
                .build();
    }

    private static SchemaLogPosition toProto(LogPosition position) {
        return SchemaLogPosition.newBuilder()
                .setTopicId(TopicIds.toBytes(position.topicId()))
                .setOffset(position.offset())
                .setLastEpoch(position.lastEpoch())
                .build();
    }

    private static SchemaLogRecord toProto(RegistryRecord record) {
        SchemaLogRecord.Builder proto = SchemaLogRecord.newBuilder();
        if (record instanceof IdRecord id) {
            proto.getIdBuilder().setId(id.id()).setFingerprint(TopicIds.toBytes(id.fingerprint()));
            id.definition()
                    .ifPresent(definition ->
                            proto.getIdBuilder().setDefinition(SchemaCodec.toProto(definition)));
        } else if (record instanceof VersionRecord version) {
            proto.setVersion(SchemaCodec.toProto(version));
        } else {
            ConfigRecord config = (ConfigRecord) record;
            proto.getConfigBuilder()
                    .setSubject(config.subject())
                    .setConfig(SchemaCodec.toProto(config.config()));
        }
        return proto.build();
    }

    public static LogPage fromProto(ReadSchemaLogResponse proto) {
        return new LogPage(
                proto.getRecordsList().stream().map(RegistryRecordCodec::fromProto).toList(),
                fromProto(proto.getPosition()),
                proto.getRestarted(),
                proto.getComplete());
    }

    public static LogPosition fromProto(SchemaLogPosition proto) {
        return proto.getTopicId().size() == TopicIds.SIZE_BYTES
                ? new LogPosition(
                        TopicIds.fromBytes(proto.getTopicId()),
                        proto.getOffset(),
                        proto.getLastEpoch())
                : LogPosition.START;
    }

    private static RegistryRecord fromProto(SchemaLogRecord proto) {
        return switch (proto.getRecordCase()) {
            case ID ->
                    new IdRecord(
                            proto.getId().getId(),
                            TopicIds.fromBytes(proto.getId().getFingerprint()),
                            proto.getId().hasDefinition()
                                    ? Optional.of(
                                            SchemaCodec.fromProto(proto.getId().getDefinition()))
                                    : Optional.empty());
            case VERSION -> SchemaCodec.record(proto.getVersion());
            case CONFIG ->
                    new ConfigRecord(
                            proto.getConfig().getSubject(),
                            SchemaCodec.fromProto(proto.getConfig().getConfig()));
            case RECORD_NOT_SET -> throw unreadable();
        };
    }

    private static RejectedException unreadable() {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                "The topic "
                        + RegistryRecord.TOPIC
                        + " has a record that this version of kq cannot read.");
    }
}
