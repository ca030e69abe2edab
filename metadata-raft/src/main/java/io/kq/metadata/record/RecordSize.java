package io.kq.metadata.record;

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
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Map;

/**
 * How many bytes records take in the log, at most: known before they are encoded, so that no entry
 * grows beyond what the log takes (an oversized one makes the Raft leader step down).
 */
public final class RecordSize {

    /** Tags and lengths around a record. */
    private static final int FRAME = 16;

    private static final int NUMBER = 11;
    private static final int SMALL_NUMBER = 6;
    private static final int ID = 18;

    private RecordSize() {}

    /** An upper bound of the encoded size of all of them. */
    public static int boundBytes(List<MetadataRecord> records) {
        int bytes = 0;
        for (MetadataRecord record : records) {
            bytes += FRAME + record.accept(Bound.INSTANCE);
        }
        return bytes;
    }

    /** A char is at most three bytes of UTF-8. */
    private static int text(String text) {
        return SMALL_NUMBER + 3 * text.length();
    }

    /** An empty list is not written at all. */
    private static int members(List<Integer> brokers) {
        return brokers.isEmpty() ? 0 : SMALL_NUMBER + 5 * brokers.size();
    }

    private static int partition(PartitionState state) {
        // A leader of -1 takes ten bytes.
        return SMALL_NUMBER
                + members(state.replicas())
                + members(state.isr())
                + members(state.elr())
                + members(state.adding())
                + members(state.removing())
                + members(state.unclean())
                + (state.lostBeforeOffset() > 0 ? NUMBER : 0)
                + NUMBER
                + 3 * SMALL_NUMBER;
    }

    private static int partitions(List<PartitionState> states) {
        int bytes = 0;
        for (PartitionState state : states) {
            bytes += partition(state);
        }
        return bytes;
    }

    private static int configs(Map<String, String> configs) {
        int bytes = 0;
        for (var config : configs.entrySet()) {
            bytes += FRAME + text(config.getKey()) + text(config.getValue());
        }
        return bytes;
    }

    private enum Bound implements RecordVisitor<Integer> {
        INSTANCE;

        @Override
        public Integer onFeatureLevelChanged(FeatureLevelChanged record) {
            return text(record.feature()) + SMALL_NUMBER;
        }

        @Override
        public Integer onClusterCreated(ClusterCreated record) {
            int termBytes = SMALL_NUMBER + 3 * NUMBER;
            return text(record.clusterId()) + 3 * NUMBER + termBytes * record.terms().size();
        }

        @Override
        public Integer onBrokerRegistered(BrokerRegistered record) {
            int bytes = 6 * NUMBER + ID * (1 + record.directoryIds().size());
            bytes += text(record.rack()) + text(record.version());
            for (Endpoint endpoint : record.endpoints()) {
                bytes += FRAME + text(endpoint.listener()) + text(endpoint.host());
                bytes += text(endpoint.protocol()) + NUMBER;
            }
            return bytes;
        }

        @Override
        public Integer onBrokerFenced(BrokerFenced record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onBrokerUnfenced(BrokerUnfenced record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onBrokerShuttingDown(BrokerShuttingDown record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onBrokerDemotionChanged(BrokerDemotionChanged record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onBrokerResumed(BrokerResumed record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onBrokerUnregistered(BrokerUnregistered record) {
            return 2 * NUMBER;
        }

        @Override
        public Integer onTopicCreated(TopicCreated record) {
            return ID
                    + text(record.name())
                    + 2 * NUMBER
                    + partitions(record.partitions())
                    + configs(record.configs());
        }

        @Override
        public Integer onPartitionChanged(PartitionChanged record) {
            return ID + SMALL_NUMBER + partition(record.state());
        }

        @Override
        public Integer onPartitionsAdded(PartitionsAdded record) {
            return ID + SMALL_NUMBER + partitions(record.partitions());
        }

        @Override
        public Integer onTopicDeleted(TopicDeleted record) {
            return ID;
        }

        @Override
        public Integer onTopicConfigChanged(TopicConfigChanged record) {
            return ID + text(record.key()) + record.value().map(RecordSize::text).orElse(0);
        }

        @Override
        public Integer onProducerIdsAllocated(ProducerIdsAllocated record) {
            return 3 * NUMBER;
        }

        @Override
        public Integer onRequestAnswered(RequestAnswered record) {
            return ID + SMALL_NUMBER + record.result().length + NUMBER;
        }

        @Override
        public Integer onRequestsExpired(RequestsExpired record) {
            return ID * record.requestIds().size();
        }

        @Override
        public Integer onVotersChanged(VotersChanged record) {
            return NUMBER + voters(record.voters().voters());
        }

        private static int voters(List<VoterSet.Voter> voters) {
            int bytes = 0;
            for (VoterSet.Voter voter : voters) {
                bytes += FRAME + NUMBER + ID + text(voter.host()) + NUMBER;
            }
            return bytes;
        }

        @Override
        public Integer onCoordinationFounded(CoordinationFounded record) {
            return voters(record.founders());
        }

        @Override
        public Integer onCoordinatorChanged(CoordinatorChanged record) {
            return SMALL_NUMBER + SMALL_NUMBER + NUMBER;
        }

        @Override
        public Integer onAclCreated(AclCreated record) {
            return acl(record.binding());
        }

        @Override
        public Integer onAclDeleted(AclDeleted record) {
            return acl(record.binding());
        }

        private static int acl(AclBinding binding) {
            return FRAME
                    + text(binding.name())
                    + text(binding.principal().toString())
                    + (binding.isForAllHosts() ? 0 : text(binding.host()))
                    + 4 * SMALL_NUMBER;
        }

        @Override
        public Integer onBrokerConfigChanged(BrokerConfigChanged record) {
            return NUMBER + text(record.key()) + record.value().map(RecordSize::text).orElse(0);
        }

        @Override
        public Integer onGroupConfigChanged(GroupConfigChanged record) {
            return text(record.groupId())
                    + text(record.key())
                    + record.value().map(RecordSize::text).orElse(0);
        }

        @Override
        public Integer onQuotaChanged(QuotaChanged record) {
            return FRAME
                    + record.entity().user().map(RecordSize::text).orElse(0)
                    + record.entity().clientId().map(RecordSize::text).orElse(0)
                    + record.entity().ip().map(RecordSize::text).orElse(0)
                    + text(record.name())
                    + 2 * NUMBER;
        }

        @Override
        public Integer onDecoySecretCreated(DecoySecretCreated record) {
            return ID;
        }

        @Override
        public Integer onSignOutChanged(SignOutChanged record) {
            return 3 * NUMBER + text(record.signOut().user());
        }

        @Override
        public Integer onMembershipChanged(MembershipChanged record) {
            return NUMBER + text(record.membership().group()) + text(record.membership().user());
        }

        @Override
        public Integer onScramCredentialChanged(ScramCredentialChanged record) {
            int credential =
                    record.credential()
                            .map(one ->
                                    4 * FRAME
                                            + NUMBER
                                            + one.salt().length
                                            + one.storedKey().length
                                            + one.serverKey().length)
                            .orElse(0);
            return FRAME + text(record.user()) + SMALL_NUMBER + credential;
        }

        @Override
        public Integer onBalancerPolicyChanged(BalancerPolicyChanged record) {
            return 2 * SMALL_NUMBER + members(record.policy().excluded());
        }

        @Override
        public Integer onBalancerRunChanged(BalancerRunChanged record) {
            int bytes = 4 * NUMBER;
            for (PartitionMove move : record.run().moves()) {
                bytes += FRAME + ID + 2 * SMALL_NUMBER + NUMBER + text(move.explanation());
                bytes += members(move.before()) + members(move.after());
            }
            return bytes;
        }

        @Override
        public Integer onPartitionsPinned(PartitionsPinned record) {
            return ID + SMALL_NUMBER + members(record.partitions());
        }

        @Override
        public Integer onTierChanged(TierChanged record) {
            if (record.fact() instanceof TierFact.Restored restored) {
                return ID + 2 * SMALL_NUMBER + NUMBER * restored.endOffsets().size();
            }
            if (record.fact() instanceof TierFact.Kept kept) {
                return ID
                        + text(kept.topic().name())
                        + 11 * NUMBER
                        + kept.topic().details().positions().sizeBytes()
                        + configs(kept.topic().configs());
            }
            return record.fact() instanceof TierFact.Pointer changed
                    ? 2 * ID + SMALL_NUMBER + 6 * NUMBER + text(changed.pointer().manifest())
                    : ID + 2 * NUMBER;
        }

        @Override
        public Integer onMirrorChanged(MirrorChanged record) {
            if (record.fact() instanceof MirrorLink link) {
                return 16 * NUMBER
                        + text(link.name())
                        + text(link.sourceClusterId())
                        + link.selection().patterns().stream().mapToInt(RecordSize::text).sum();
            }
            if (record.fact() instanceof MirroredTopic topic) {
                return ID
                        + (6 + topic.cutoverOffsets().size()) * NUMBER
                        + text(topic.mirror())
                        + text(topic.sourceTopicId());
            }
            MirrorNote note = (MirrorNote) record.fact();
            return text(note.mirror())
                    + text(note.kind().name())
                    + text(note.key())
                    + text(note.value());
        }

        @Override
        public Integer onNoOp(NoOp record) {
            return SMALL_NUMBER;
        }
    }
}
