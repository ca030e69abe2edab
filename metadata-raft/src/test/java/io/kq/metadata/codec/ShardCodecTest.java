package io.kq.metadata.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.kq.internal.v1.MemberChangedRecord;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.SampleMembers;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.ClassicAssignmentsChanged;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.MemberChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.metadata.shard.ShardRecord.TargetChanged;
import io.kq.metadata.shard.ShardRecord.TargetRemoved;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.metadata.shard.ShardRecordSize;
import io.kq.metadata.shard.ShareGroupRecord;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.metadata.streams.SampleTopologies;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.Principal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ShardCodecTest {

    private static final UUID A = new UUID(5, 1);
    private static final TopicIdPartition A0 = new TopicIdPartition(A, 0);
    private static final TopicIdPartition A1 = new TopicIdPartition(A, 1);

    private static final String LONG = "\u20ac".repeat(300);
    private static final OpaqueBytes BYTES = OpaqueBytes.of(new byte[70_000]);

    private static final TransactionKey KEY = new TransactionKey(Long.MAX_VALUE, Integer.MAX_VALUE);
    private static final TopicIdPartition PENDING = new TopicIdPartition(new UUID(-1, -1), 3);

    private static final List<ShardRecord> ALL =
            List.of(
                    new GroupChanged("g", 3, "m1 joined", Map.of(A, 2, new UUID(0, 1), 9), 77),
                    new MemberChanged(
                            "g",
                            GroupMember.of(
                                    "m",
                                    SampleMembers.of("i", Set.of("a", "b"), "x.*"),
                                    3,
                                    7,
                                    Map.of(A0, 2),
                                    Map.of(A1, 1))),
                    new MemberRemoved("g", "n"),
                    new TargetChanged("g", "m", Set.of(A0, A1)),
                    new ShardRecord.StreamsGroupChanged(
                            "g",
                            Optional.of(
                                    new StreamsState(
                                            SampleTopologies.COUNT,
                                            Optional.of(
                                                    new TopicProblem(
                                                            TopicProblem.Kind
                                                                    .MISSING_INTERNAL_TOPICS,
                                                            "keyed")),
                                            "denied",
                                            "m"))),
                    new TargetRemoved("g", "n"),
                    new TopicsKnown(
                            "g",
                            new KnownTopics(
                                    List.of("b", "a"),
                                    List.of("x.*"),
                                    Map.of(A, 2, new UUID(0, 1), 9))),
                    new OffsetsCommitted(
                            "g",
                            Map.of(
                                    A0,
                                    new CommittedOffset(17, 4, "mine", 99).keptFor(1000),
                                    A1,
                                    new CommittedOffset(0, -1, "", 0, OffsetAuthor.COORDINATOR))),
                    new OffsetsRemoved("g", Set.of(A1)),
                    new MemberChanged(
                            "g",
                            GroupMember.of(
                                    "c",
                                    new MemberInfo(
                                            "",
                                            "",
                                            "",
                                            new Subscription(Set.of(), ""),
                                            "",
                                            new Timeouts(1, 2),
                                            List.of(new Protocol("range", BYTES))),
                                    1,
                                    1,
                                    Map.of(),
                                    Map.of())),
                    new MemberRemoved("g", LONG),
                    new ClassicGroupChanged(
                            "g",
                            new Status(State.STABLE, 9, "connect", "sessioned", "m", LONG),
                            77),
                    new ClassicMemberChanged(
                            "g",
                            new ClassicMember(
                                    LONG,
                                    "i",
                                    "client",
                                    "host",
                                    new Timeouts(1, 2),
                                    List.of(
                                            new Protocol("b", BYTES),
                                            new Protocol("a", OpaqueBytes.EMPTY)))),
                    new ClassicAssignmentsChanged("g", Map.of("m", BYTES, LONG, OpaqueBytes.EMPTY)),
                    new TransactionRecord.TransactionChanged(
                            LONG,
                            new TransactionStatus(
                                    TransactionState.PREPARE_ABORT,
                                    new ProducerEpoch(Long.MAX_VALUE, Short.MAX_VALUE),
                                    Optional.of(
                                            new TransactionStatus.Predecessor(
                                                    new ProducerEpoch(Long.MAX_VALUE, (short) 3),
                                                    TransactionStatus.Cause.ABORT)),
                                    KEY,
                                    Short.MAX_VALUE,
                                    Integer.MAX_VALUE,
                                    -1,
                                    Long.MAX_VALUE)),
                    new TransactionRecord.ParticipantsAdded(
                            "t",
                            Participants.of(List.of(PENDING), Long.MAX_VALUE)
                                    .plus(Participants.ofGroup(LONG))),
                    new TransactionRecord.TransactionRemoved("t"),
                    new ShardRecord.PendingOffsetsAdded(
                            "g",
                            KEY,
                            Map.of(
                                    PENDING,
                                    new CommittedOffset(Long.MAX_VALUE, -1, LONG, Long.MAX_VALUE))),
                    new ShardRecord.PendingOffsetsResolved("g", KEY, true),
                    new ShareGroupRecord.ShareGroupChanged(
                            "s", Integer.MAX_VALUE, LONG, Long.MAX_VALUE),
                    new ShareGroupRecord.ShareGroupMemberChanged(
                            "s",
                            LONG,
                            3,
                            new ShareGroupMember.Profile(
                                    LONG, "client", "host", 45_000, Set.of("b", "a"))),
                    new ShareGroupRecord.ShareGroupAssignmentChanged(
                            "s", LONG, 4, Set.of(A0, PENDING), Set.of(A1)),
                    new ShareGroupRecord.ShareGroupTopicsChanged(
                            "s",
                            Map.of("a", new TopicIndex.Topic(A, 2), "b", ShareGroup.AWAITED),
                            Set.of("c")),
                    new ShareGroupRecord.ShareGroupStartsChanged(
                            "s",
                            Map.of(
                                    A0,
                                    new ShareStart(Long.MAX_VALUE, Long.MAX_VALUE),
                                    PENDING,
                                    new ShareStart(1, ShareStart.BY_CONFIG)),
                            Set.of(A1)),
                    new GroupRemoved("ü"));

    private static ShardBatch decode(byte[] bytes) {
        return ShardCodec.decode(ByteBuffer.wrap(bytes));
    }

    @Test
    void everyFactComesBackAsItWas() {
        ShardBatch batch = new ShardBatch(4, 12, 1_000, ALL);
        assertThat(decode(ShardCodec.encode(batch))).isEqualTo(batch);
        assertThat(ALL.stream().map(ShardRecord::getClass).collect(Collectors.toSet()))
                .as("each kind is tried")
                .hasSize(
                        ShardRecord.class.getPermittedSubclasses().length
                                - 2
                                + ShareGroupRecord.class.getPermittedSubclasses().length
                                + TransactionRecord.class.getPermittedSubclasses().length);
    }

    @Test
    void everyClassicStateIsDecodedAsItWasEncoded() {
        for (State state : State.values()) {
            Status status = new Status(state, 1, "", "", "", "");
            ShardBatch batch =
                    new ShardBatch(1, 1, 1, List.of(new ClassicGroupChanged("g", status, 1)));
            assertThat(decode(ShardCodec.encode(batch))).isEqualTo(batch);
        }
    }

    @Test
    void recordsThatTheFirstReleaseCannotReadNeedLevelThree() {
        int lastReleasedField = io.kq.internal.v1.ShardRecord.TOPICS_KNOWN_FIELD_NUMBER;
        for (ShardRecord record : ALL) {
            io.kq.internal.v1.ShardRecord proto = ShardToProto.record(record);
            boolean isNew =
                    proto.getRecordCase().getNumber() > lastReleasedField
                            || proto.getMemberChanged().getClassicProtocolsCount() > 0;
            assertThat(record.readableFrom() >= FeatureLevel.METADATA_KAFKA)
                    .as(record.getClass().getSimpleName())
                    .isEqualTo(isNew);
        }
    }

    @Test
    void recordsOfTransactionsNeedLevelFour() {
        int firstField = io.kq.internal.v1.ShardRecord.TRANSACTION_CHANGED_FIELD_NUMBER;
        for (ShardRecord record : ALL) {
            assertThat(record.readableFrom() >= FeatureLevel.METADATA_TRANSACTIONS)
                    .as(record.getClass().getSimpleName())
                    .isEqualTo(
                            ShardToProto.record(record).getRecordCase().getNumber() >= firstField);
        }
    }

    @Test
    void recordsOfShareGroupsNeedLevelSeven() {
        assertThat(ALL)
                .filteredOn(record -> record instanceof ShareGroupRecord)
                .isNotEmpty()
                .allMatch(record -> record.readableFrom() == FeatureLevel.METADATA_0_3);
    }

    @Test
    void whatLimitsAPatternByAclsIsKeptAndNeedsLevelSeven() {
        MemberInfo info =
                new MemberInfo("", "", "", new Subscription(Set.of(), ".*"), "", new Timeouts(1, 2))
                        .with(Optional.of(new AclClient(new Principal(LONG), "10.0.0.7", true)));
        List<ShardRecord> records =
                List.of(
                        new MemberChanged("g", GroupMember.of("m", info, 1, 1, Map.of(), Map.of())),
                        new TopicsKnown(
                                "g",
                                new KnownTopics(List.of(), List.of(), Map.of(), List.of(LONG))));
        byte[] encoded = ShardCodec.encode(new ShardBatch(1, 1, 1, records));

        assertThat(decode(encoded).records())
                .isEqualTo(records)
                .allMatch(record -> record.readableFrom() == FeatureLevel.METADATA_0_3);
        assertThat((long) encoded.length).isLessThanOrEqualTo(ShardRecordSize.bound(records));
    }

    @Test
    void theGroupsOfAMembersTokenAreKeptAndNeedLevelEight() {
        AclClient client =
                new AclClient(new Principal("a"), "", false, true, List.of(Principal.group(LONG)));
        MemberInfo info =
                new MemberInfo("", "", "", new Subscription(Set.of(), ".*"), "", new Timeouts(1, 2))
                        .with(Optional.of(client));
        List<ShardRecord> records =
                List.of(
                        new MemberChanged(
                                "g", GroupMember.of("m", info, 1, 1, Map.of(), Map.of())));
        byte[] encoded = ShardCodec.encode(new ShardBatch(1, 1, 1, records));

        assertThat(decode(encoded).records())
                .isEqualTo(records)
                .allMatch(record -> record.readableFrom() == FeatureLevel.METADATA_0_4);
        assertThat((long) encoded.length).isLessThanOrEqualTo(ShardRecordSize.bound(records));
    }

    @Test
    void noFactIsLargerThanItsBound() {
        for (ShardRecord record : ALL) {
            List<ShardRecord> one = List.of(record);
            assertThat((long) ShardCodec.encode(new ShardBatch(1, 1, 1, one)).length)
                    .as(record.toString())
                    .isLessThanOrEqualTo(ShardRecordSize.bound(one));
        }
    }

    @Test
    void equalFactsGiveEqualBytes() {
        for (ShardRecord record : ALL) {
            byte[] once = ShardCodec.encode(new ShardBatch(1, 1, 1, List.of(record)));
            byte[] again = ShardCodec.encode(new ShardBatch(1, 1, 1, decode(once).records()));
            assertThat(again).isEqualTo(once);
        }
    }

    @Test
    void anUnknownFieldIsFoundInEveryNestedMessage() throws Exception {
        byte[] good = ShardCodec.encode(new ShardBatch(1, 1, 1, ALL));
        List<Message> variants = withOneUnknownField(io.kq.internal.v1.ShardBatch.parseFrom(good));

        assertThat(variants).hasSizeGreaterThan(2 * ALL.size());
        for (Message variant : variants) {
            assertThatThrownBy(() -> decode(variant.toByteArray()))
                    .isInstanceOf(UnknownRecordException.class);
        }
    }

    /** A copy for the message itself, and one for each message in it. */
    private static List<Message> withOneUnknownField(Message message) {
        var unknown = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
        UnknownFieldSet more = UnknownFieldSet.newBuilder().addField(999, unknown).build();
        List<Message> variants = new ArrayList<>();
        variants.add(message.toBuilder().setUnknownFields(more).build());
        message.getAllFields()
                .forEach((field, value) -> {
                    List<?> items = value instanceof List<?> list ? list : List.of(value);
                    for (Object item : field.isMapField() ? List.of() : items) {
                        if (item instanceof Message inner) {
                            for (Message changed : withOneUnknownField(inner)) {
                                Object next = field.isRepeated() ? List.of(changed) : changed;
                                variants.add(message.toBuilder().setField(field, next).build());
                            }
                        }
                    }
                });
        return variants;
    }

    @Test
    void whatANewerVersionWroteEndsTheNode() {
        byte[] good = ShardCodec.encode(new ShardBatch(1, 1, 1, ALL));
        UnknownFieldSet more =
                UnknownFieldSet.newBuilder()
                        .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build();
        io.kq.internal.v1.ShardBatch.Builder deep = io.kq.internal.v1.ShardBatch.newBuilder();
        deep.setFormat(1)
                .addRecordsBuilder()
                .setMemberChanged(MemberChangedRecord.newBuilder().setUnknownFields(more));
        for (byte[] bytes :
                List.of(
                        io.kq.internal.v1.ShardBatch.newBuilder()
                                .setFormat(2)
                                .build()
                                .toByteArray(),
                        io.kq.internal.v1.ShardBatch.newBuilder()
                                .setFormat(1)
                                .addRecords(io.kq.internal.v1.ShardRecord.newBuilder())
                                .build()
                                .toByteArray(),
                        deep.build().toByteArray(),
                        Arrays.copyOf(good, good.length - 1),
                        ByteString.copyFromUtf8("no batch").toByteArray())) {
            assertThatThrownBy(() -> decode(bytes)).isInstanceOf(UnknownRecordException.class);
        }
    }
}
