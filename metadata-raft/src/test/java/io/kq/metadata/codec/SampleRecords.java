package io.kq.metadata.codec;

import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.DecoySecret;
import io.kq.metadata.record.Endpoint;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.BrokerDemotionChanged;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerResumed;
import io.kq.metadata.record.MetadataRecord.BrokerShuttingDown;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.BrokerUnregistered;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.CoordinationFounded;
import io.kq.metadata.record.MetadataRecord.CoordinatorChanged;
import io.kq.metadata.record.MetadataRecord.DecoySecretCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.NoOp;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.metadata.record.MetadataRecord.RequestAnswered;
import io.kq.metadata.record.MetadataRecord.RequestsExpired;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.metadata.record.MetadataRecord.VotersChanged;
import io.kq.metadata.record.PartitionMove;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.SignOut;
import io.kq.metadata.record.SignOutChanged;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.record.VoterSet;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.balance.MoveReason;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One record of each kind and at each edge. */
final class SampleRecords {

    private static final UUID ID = new UUID(-1L, Long.MAX_VALUE);
    private static final long HUGE = Long.MAX_VALUE;

    private SampleRecords() {}

    static List<MetadataRecord> all() {
        List<MetadataRecord> all = new ArrayList<>();
        all.add(new ClusterCreated("cluster-\u00e9\u4e2d", HUGE, Integer.MAX_VALUE, HUGE));
        ControllerTerm term = new ControllerTerm(7, HUGE, 9);
        all.add(new ClusterCreated("c", 1, 1, HUGE, List.of(term, term, term, term, term)));
        all.add(new FeatureLevelChanged("metadata.version", 1));
        all.add(broker("rack-1", 3));
        all.add(broker("", 0));
        all.add(new BrokerFenced(Integer.MAX_VALUE, HUGE, HUGE));
        all.add(new BrokerUnfenced(0, 0, 0));
        all.add(new BrokerShuttingDown(Integer.MAX_VALUE, HUGE, HUGE));
        all.add(new BrokerResumed(Integer.MAX_VALUE, HUGE, HUGE));
        all.add(new BrokerUnregistered(7, 9));
        all.add(new BrokerDemotionChanged(Integer.MAX_VALUE, HUGE, true));
        List<Integer> ids = List.of(0, 7, Integer.MAX_VALUE);
        all.add(new BalancerPolicyChanged(new BalancerPolicy(true, true, ids)));
        all.add(new PartitionsPinned(ID, ids, true));
        for (MoveReason reason : MoveReason.values()) {
            TopicIdPartition partition = new TopicIdPartition(ID, Integer.MAX_VALUE);
            PartitionMove move = new PartitionMove(partition, ids, ids, reason, "r\u4e2dck", HUGE);
            all.add(
                    new BalancerRunChanged(
                            new BalancerRun(true, HUGE, List.of(move, move), HUGE, HUGE)));
        }
        all.add(topic(1));
        all.add(topic(500));
        all.add(new PartitionChanged(ID, 99_999, state(3)));
        all.add(
                new PartitionChanged(
                        ID, 0, new PartitionState(List.of(1), List.of(1), List.of(), -1, 0, 1)));
        all.add(new PartitionsAdded(ID, Integer.MAX_VALUE, List.of(state(3), state(1))));
        all.add(new TopicDeleted(ID));
        all.add(new TopicConfigChanged(ID, "retention.ms", Optional.of("\u20ac")));
        all.add(new TopicConfigChanged(ID, "retention.ms", Optional.of("")));
        all.add(new TopicConfigChanged(ID, "retention.ms", Optional.empty()));
        all.add(new ProducerIdsAllocated(HUGE, Integer.MAX_VALUE, HUGE));
        all.add(new RequestsExpired(List.of(ID, new UUID(0, 0))));
        all.add(new RequestsExpired(List.of()));
        all.add(
                new VotersChanged(
                        new VoterSet(
                                HUGE,
                                List.of(
                                        new Voter(Integer.MAX_VALUE, ID, "h\u00f6st", 65_535),
                                        new Voter(0, ID, "", 0)))));
        all.add(
                new CoordinationFounded(
                        List.of(new Voter(Integer.MAX_VALUE, ID, "h\u00f6st", 65_535))));
        all.add(new CoordinatorChanged(63, Integer.MAX_VALUE, HUGE));
        all.add(new AclCreated(acl("\u4e2d".repeat(255), "\u4e2d".repeat(512))));
        all.add(new AclDeleted(acl("g", "*")));
        all.add(
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, "log.retention", Optional.of("7d")));
        all.add(new BrokerConfigChanged(Integer.MAX_VALUE, "k\u00f6y", Optional.empty()));
        all.add(
                new QuotaChanged(
                        new QuotaEntity(Optional.of("\u4e2d".repeat(255)), Optional.of("")),
                        "producer_byte_rate",
                        Optional.of((double) HUGE)));
        all.add(
                new QuotaChanged(
                        new QuotaEntity(Optional.of("a"), Optional.empty()),
                        "request_percentage",
                        Optional.of(0.1)));
        all.add(
                new QuotaChanged(
                        new QuotaEntity(Optional.empty(), Optional.empty(), Optional.of("::1")),
                        "connection_creation_rate",
                        Optional.of(5.0)));
        all.add(new AclCreated(acl("g", "alice").withHost("2001:db8:0:0:0:0:0:1")));
        all.add(
                new QuotaChanged(
                        new QuotaEntity(Optional.empty(), Optional.of("k\u00f6y")),
                        "later",
                        Optional.empty()));
        all.add(
                ScramCredentialChanged.of(
                        "\u4e2d".repeat(255),
                        new ScramCredential(
                                ScramMechanism.SCRAM_SHA_512,
                                16_384,
                                new byte[256],
                                new byte[64],
                                new byte[64])));
        all.add(
                new ScramCredentialChanged(
                        "alice", ScramMechanism.SCRAM_SHA_256, Optional.empty()));
        all.add(new GroupConfigChanged("\u4e2d".repeat(255), "key", Optional.of("value")));
        all.add(new GroupConfigChanged("g", "key", Optional.empty()));
        all.add(new DecoySecretCreated(new DecoySecret(ID)));
        all.add(new SignOutChanged(new SignOut("\u4e2d".repeat(255), -1, Long.MAX_VALUE), true));
        all.add(new MembershipChanged(new UserMembership("\u4e2d".repeat(255), "alice"), true));
        all.add(
                new TierChanged(
                        new TierFact.Pointer(
                                new TopicIdPartition(ID, Integer.MAX_VALUE),
                                new TierPointer(-1, HUGE, "m", HUGE, HUGE, -1, HUGE))));
        all.add(new TierChanged(new TierFact.Tombstone(new TierId(ID, -1), true)));
        all.add(new TierChanged(new TierFact.StoreClaimed(ID)));
        all.add(
                new TierChanged(
                        new TierFact.Kept(
                                new KeptTopic(
                                        ID,
                                        "t",
                                        10_000,
                                        3,
                                        Integer.MAX_VALUE,
                                        Map.of("key", "value"),
                                        true,
                                        HUGE,
                                        HUGE,
                                        KeptTopic.Details.NONE))));
        all.add(new TierChanged(new TierFact.KeptRemoved(ID, Optional.of(ID))));
        all.add(new TierChanged(TierFact.KeptRemoved.purged(ID)));
        all.add(new TierChanged(new TierFact.CompactionEnded(ID)));
        all.add(new TierChanged(new TierFact.Restored(ID, Integer.MAX_VALUE, List.of(0L, HUGE))));
        all.addAll(mirrors());
        all.add(new NoOp());
        return all;
    }

    static RequestAnswered answered(int bytes) {
        return new RequestAnswered(ID, new byte[bytes], HUGE);
    }

    private static AclBinding acl(String group, String principal) {
        return new AclBinding(
                ResourceType.GROUP,
                group,
                PatternType.PREFIXED,
                new Principal(principal),
                AclOperation.ALL,
                AclPermission.DENY);
    }

    private static MetadataRecord broker(String rack, int endpoints) {
        return new BrokerRegistered(
                Integer.MAX_VALUE,
                ID,
                HUGE,
                IntStream.range(0, endpoints)
                        .mapToObj(i -> new Endpoint("L" + i, "h\u00f6st", 65_535, "PLAINTEXT"))
                        .toList(),
                rack,
                List.of(ID, ID),
                endpoints > 0,
                "0.1.0",
                HUGE,
                endpoints > 0);
    }

    private static MetadataRecord topic(int partitions) {
        return new TopicCreated(
                ID,
                "t\u00f6pic",
                IntStream.range(0, partitions).mapToObj(i -> state(i % 5 + 1)).toList(),
                IntStream.range(0, partitions % 7)
                        .boxed()
                        .collect(Collectors.toMap(i -> "key-" + i, i -> "value-" + i)),
                partitions == 1,
                HUGE);
    }

    private static PartitionState state(int replicas) {
        List<Integer> ids =
                IntStream.range(0, replicas).mapToObj(i -> Integer.MAX_VALUE - i).toList();
        return new PartitionState(
                ids,
                ids,
                ids,
                -1,
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                ids,
                ids,
                ids,
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                0);
    }

    private static List<MetadataRecord> mirrors() {
        return List.of(
                new MirrorChanged(
                        new MirrorLink(
                                "old",
                                "source id",
                                Long.MAX_VALUE,
                                new MirrorSelection(
                                        List.of("a b", ""),
                                        List.of("c.*"),
                                        List.of("d"),
                                        List.of("e"),
                                        EnumSet.allOf(MirrorSelection.Part.class),
                                        true,
                                        1024),
                                MirrorLink.State.PAUSED,
                                3)),
                new MirrorChanged(
                        new MirroredTopic(
                                ID,
                                "old",
                                "id",
                                1_000_004,
                                5,
                                true,
                                MirroredTopic.State.FAILED_OVER,
                                List.of(0L, Long.MAX_VALUE))),
                new MirrorChanged(
                        new MirrorNote("old", MirrorNote.Kind.STOP, "a/b", "It differs.")));
    }
}
