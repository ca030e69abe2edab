package io.kq.metadata.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.kq.internal.v1.CommittedOffsetRecord;
import io.kq.internal.v1.MetadataRecord.RecordCase;
import io.kq.internal.v1.ShareGroupStartsChangedRecord;
import io.kq.internal.v1.ShareGroupTopicsChangedRecord;
import io.kq.internal.v1.TopicCreatedRecord;
import io.kq.metadata.codec.BatchCodec;
import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Whatever the metadata can hold comes back from a backup, or is named here with the reason why it
 * does not. What there is says the protocol: a kind of record, or a field, that is new fails here
 * until {@link SampleMetadata} has one and backups carry it.
 */
class BackupCoversMetadataTest {

    /** A snapshot has what these have come to. */
    private static final Set<RecordCase> CHANGES =
            EnumSet.of(
                    RecordCase.BROKER_FENCED,
                    RecordCase.BROKER_UNFENCED,
                    RecordCase.BROKER_SHUTTING_DOWN,
                    RecordCase.BROKER_RESUMED,
                    RecordCase.BROKER_UNREGISTERED,
                    RecordCase.PARTITION_CHANGED,
                    RecordCase.PARTITIONS_ADDED,
                    RecordCase.TOPIC_DELETED,
                    RecordCase.KEPT_TOPIC_REMOVED,
                    RecordCase.TOPIC_CONFIG_CHANGED,
                    RecordCase.ACL_DELETED,
                    RecordCase.REQUESTS_EXPIRED,
                    RecordCase.NO_OP);

    /**
     * The restored cluster has its own: an id, nodes that tell of themselves, fresh ids, and a new
     * secret for the salts of unknown users. Sign-outs last only as long as a token. All its
     * uploaded records are restored ones.
     */
    private static final Set<RecordCase> OWN =
            EnumSet.of(
                    RecordCase.CLUSTER,
                    RecordCase.BROKER_REGISTERED,
                    RecordCase.BROKER_DEMOTION_CHANGED,
                    RecordCase.VOTERS_CHANGED,
                    RecordCase.COORDINATION_FOUNDED,
                    RecordCase.COORDINATOR_CHANGED,
                    RecordCase.PRODUCER_IDS,
                    RecordCase.BALANCER_RUN,
                    RecordCase.DECOY_SECRET,
                    RecordCase.SIGN_OUT_CHANGED,
                    RecordCase.TIER_STORE_CLAIMED,
                    RecordCase.TOPIC_RESTORED,
                    RecordCase.REQUEST_RESULT);

    /**
     * Members come again, and are given their shares anew; topics are known by the offsets. The
     * first member to join also decides the group's type, and brings a streams group's topology.
     */
    private static final Set<io.kq.internal.v1.ShardRecord.RecordCase> OF_MEMBERS =
            EnumSet.of(
                    io.kq.internal.v1.ShardRecord.RecordCase.GROUP_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.GROUP_REMOVED,
                    io.kq.internal.v1.ShardRecord.RecordCase.MEMBER_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.MEMBER_REMOVED,
                    io.kq.internal.v1.ShardRecord.RecordCase.SHARE_GROUP_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.SHARE_GROUP_MEMBER_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.SHARE_GROUP_ASSIGNMENT_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.SHARE_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.SHARE_REMOVED,
                    io.kq.internal.v1.ShardRecord.RecordCase.OFFSETS_REMOVED,
                    io.kq.internal.v1.ShardRecord.RecordCase.TOPICS_KNOWN,
                    io.kq.internal.v1.ShardRecord.RecordCase.STREAMS_GROUP_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.CLASSIC_GROUP_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.CLASSIC_MEMBER_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.CLASSIC_ASSIGNMENTS_CHANGED);

    /**
     * The logs have moved on since the backup, so its transactions are stale. The restored cluster
     * ends those that are open by the logs alone, and producers initialize again.
     */
    private static final Set<io.kq.internal.v1.ShardRecord.RecordCase> OF_TRANSACTIONS =
            EnumSet.of(
                    io.kq.internal.v1.ShardRecord.RecordCase.TRANSACTION_CHANGED,
                    io.kq.internal.v1.ShardRecord.RecordCase.PARTICIPANTS_ADDED,
                    io.kq.internal.v1.ShardRecord.RecordCase.TRANSACTION_REMOVED,
                    io.kq.internal.v1.ShardRecord.RecordCase.PENDING_OFFSETS_ADDED,
                    io.kq.internal.v1.ShardRecord.RecordCase.PENDING_OFFSETS_RESOLVED);

    private static final ClusterBackup BACKUP =
            BackupText.parse(
                    BackupText.of(
                            MetadataBackup.of(SampleMetadata.IMAGE, 1)
                                    .withGroups(DiskBackup.groups(SampleMetadata.GROUPS))));

    private static final RestoredCluster RESTORED = new RestoredCluster(BACKUP, "new", 1, 2);

    @Test
    void everyKindOfRecordComesBack() {
        List<Message> before = records(SampleMetadata.IMAGE);
        List<Message> after = records(RESTORED.metadata());
        for (RecordCase kind : RecordCase.values()) {
            if (kind != RecordCase.RECORD_NOT_SET
                    && !CHANGES.contains(kind)
                    && !OWN.contains(kind)) {
                assertThat(of(kind, before)).as("sample of " + kind).isNotEmpty();
                assertThat(of(kind, after)).as("restored " + kind).isEqualTo(of(kind, before));
            }
        }
    }

    @Test
    void everyKindOfRecordOfGroupsComesBack() {
        List<Message> before = records(SampleMetadata.GROUPS);
        List<Message> after = records(RESTORED.shards().values().iterator().next());
        for (var kind : io.kq.internal.v1.ShardRecord.RecordCase.values()) {
            if (kind.getNumber() != 0
                    && !OF_MEMBERS.contains(kind)
                    && !OF_TRANSACTIONS.contains(kind)) {
                assertThat(of(kind, before)).as("sample of " + kind).isNotEmpty();
                assertThat(of(kind, after)).as("restored " + kind).isEqualTo(of(kind, before));
            }
        }
    }

    @Test
    void aClassicGroupComesBackWithItsOffsetsAndWithoutMembers() {
        Status stable = new Status(State.STABLE, 4, "consumer", "range", "m", "");
        ClassicMember member = new ClassicMember("m", "", "", "", new Timeouts(1, 1), List.of());
        ShardImage classic =
                SampleMetadata.GROUPS.with(
                        List.of(
                                new ClassicGroupChanged("drivers", stable, 5),
                                new ClassicMemberChanged("drivers", member)));
        ClusterBackup backup =
                BackupText.parse(BackupText.of(BACKUP.withGroups(DiskBackup.groups(classic))));

        ShardImage shard =
                new RestoredCluster(backup, "new", 1, 2).shards().values().iterator().next();

        GroupImage restored = shard.group("drivers").orElseThrow();
        assertThat(restored.offsets())
                .isNotEmpty()
                .isEqualTo(classic.groupOrEmpty("drivers").offsets());
        assertThat(restored.group().isEmpty()).isTrue();
    }

    /** Else a new field could be forgotten, and all would be equal without it. */
    @Test
    void sampleHasEveryFieldOfWhatComesBack() {
        Set<FieldDescriptor> fields = new HashSet<>();
        Set<FieldDescriptor> seen = new HashSet<>();
        List<Message> records = new ArrayList<>(asWritten(SampleMetadata.IMAGE));
        records.addAll(records(SampleMetadata.GROUPS));
        for (Message record : records) {
            if (!OWN.contains(kind(record)) && !OF_MEMBERS.contains(kind(record))) {
                collect(record, fields, seen);
            }
        }
        fields.removeIf(field -> field.getContainingOneof() != null);
        // These records are differences, and those of a snapshot are from an empty group.
        fields.remove(ShareGroupTopicsChangedRecord.getDescriptor().findFieldByName("removed"));
        fields.remove(ShareGroupStartsChangedRecord.getDescriptor().findFieldByName("removed"));
        // Not restored, as kafka-protocol.md says: online backups read offsets through the public
        // API, which lacks a commit's own retention time. Then offsets.retention applies.
        fields.remove(CommittedOffsetRecord.getDescriptor().findFieldByName("kept_until_ms"));
        assertThat(seen).containsAll(fields);
    }

    /** Adds the fields that its type has, and those that it has itself, with all that is in it. */
    private static void collect(
            Message message, Set<FieldDescriptor> fields, Set<FieldDescriptor> seen) {
        fields.addAll(message.getDescriptorForType().getFields());
        message.getAllFields()
                .forEach((field, value) -> {
                    seen.add(field);
                    for (Object one : value instanceof List<?> many ? many : List.of(value)) {
                        if (one instanceof Message inner) {
                            collect(inner, fields, seen);
                        }
                    }
                });
    }

    private static List<Message> of(Enum<?> kind, List<Message> records) {
        return records.stream().filter(record -> kind(record) == kind).toList();
    }

    private static Enum<?> kind(Message record) {
        return record instanceof io.kq.internal.v1.MetadataRecord metadata
                ? metadata.getRecordCase()
                : ((io.kq.internal.v1.ShardRecord) record).getRecordCase();
    }

    private static List<Message> records(MetadataImage image) {
        return asWritten(image).stream()
                .<Message>map(BackupCoversMetadataTest::withoutLeaders)
                .toList();
    }

    private static List<io.kq.internal.v1.MetadataRecord> asWritten(MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        ImageRecords.of(image).forEachRemaining(records::add);
        try {
            return io.kq.internal.v1.MetadataBatch.parseFrom(
                            BatchCodec.encode(new MetadataBatch(1, 1, 1, records)))
                    .getRecordsList();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Who leads, and who is in sync, is found out anew. */
    private static io.kq.internal.v1.MetadataRecord withoutLeaders(
            io.kq.internal.v1.MetadataRecord record) {
        if (!record.hasTopicCreated()) {
            return record;
        }
        TopicCreatedRecord.Builder topic = record.getTopicCreated().toBuilder();
        topic.getPartitionsBuilderList()
                .forEach(state ->
                        state.clearIsrIds()
                                .clearElrIds()
                                .clearUncleanIds()
                                .clearLeaderId()
                                .clearLeaderEpoch()
                                .clearPartitionEpoch()
                                .clearUncleanElectionEpoch()
                                .clearLateCommitEpoch()
                                .clearLostBeforeOffset());
        return record.toBuilder().setTopicCreated(topic).build();
    }

    private static List<Message> records(ShardImage image) {
        List<ShardRecord> records = image.records();
        try {
            return io.kq.internal.v1.ShardBatch.parseFrom(
                            ShardCodec.encode(new ShardBatch(1, 1, 1, records)))
                    .getRecordsList()
                    .stream()
                    .<Message>map(record -> record)
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
