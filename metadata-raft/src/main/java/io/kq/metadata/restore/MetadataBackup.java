package io.kq.metadata.restore;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TiersImage;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.MembershipChanged;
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
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.RecordVisitor;
import io.kq.metadata.record.SignOutChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Balancing;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.GroupConfig;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.backup.ClusterBackup.UserCredential;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.quota.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What of the agreed metadata a backup has, by the records that a snapshot of them consists of. So
 * a kind of record that is new breaks the build here, until somebody has said whether backups have
 * it. Pure.
 */
public final class MetadataBackup {

    private MetadataBackup() {}

    /** A backup of the image; groups are not in it. */
    public static ClusterBackup of(MetadataImage image, long takenAtMillis) {
        Contents contents = new Contents();
        ImageRecords.of(image).forEachRemaining(record -> record.accept(contents));
        TiersImage tiers = contents.tiers;
        return new ClusterBackup(
                image.cluster().id(),
                takenAtMillis,
                new Rules(
                        contents.featureLevels,
                        contents.acls,
                        contents.quotas,
                        contents.settings,
                        contents.credentials,
                        contents.groupConfigs,
                        contents.balancing.withPinned(contents.pinned),
                        contents.memberships,
                        contents.mirrors),
                contents.topics,
                List.of(),
                List.of(),
                new ClusterBackup.Tiers(
                        tiers.pointers(),
                        tiers.tombstones(),
                        tiers.formerlyCompacted(),
                        Map.of(),
                        new ClusterBackup.Kept(
                                List.copyOf(tiers.kept().topics().values()),
                                tiers.kept().pointers())));
    }

    /** Each method answers whether the backup has what the record says. */
    private static final class Contents implements RecordVisitor<Boolean> {

        private final TreeMap<String, Integer> featureLevels = new TreeMap<>();
        private final List<AclBinding> acls = new ArrayList<>();
        private final List<UserMembership> memberships = new ArrayList<>();
        private final List<Quota> quotas = new ArrayList<>();
        private final List<BrokerSetting> settings = new ArrayList<>();
        private final List<UserCredential> credentials = new ArrayList<>();
        private final List<GroupConfig> groupConfigs = new ArrayList<>();
        private final List<Topic> topics = new ArrayList<>();
        private final Map<UUID, List<Integer>> pinned = new TreeMap<>();
        private final List<MirrorFact> mirrors = new ArrayList<>();
        private Balancing balancing = Balancing.OFF;
        private TiersImage tiers = TiersImage.EMPTY;

        @Override
        public Boolean onFeatureLevelChanged(FeatureLevelChanged record) {
            featureLevels.put(record.feature(), record.level());
            return true;
        }

        @Override
        public Boolean onTopicCreated(TopicCreated record) {
            return topics.add(
                    new Topic(
                            record.name(),
                            record.topicId(),
                            record.partitions().stream().map(Contents::partition).toList(),
                            record.configs(),
                            record.internal(),
                            record.createdAtMillis()));
        }

        private static Partition partition(PartitionState state) {
            return new Partition(
                    state.replicas(), state.leaderEpoch(), state.adding(), state.removing());
        }

        @Override
        public Boolean onMirrorChanged(MirrorChanged record) {
            return mirrors.add(record.fact());
        }

        @Override
        public Boolean onAclCreated(AclCreated record) {
            return acls.add(record.binding());
        }

        /** It expires with its token, usually long before a restore. */
        @Override
        public Boolean onSignOutChanged(SignOutChanged record) {
            return false;
        }

        @Override
        public Boolean onMembershipChanged(MembershipChanged record) {
            return memberships.add(record.membership());
        }

        @Override
        public Boolean onBrokerConfigChanged(BrokerConfigChanged record) {
            if (record.brokerId() == BrokerConfigChanged.CONTROLLER_STATIC) {
                return false; // The restored cluster's controller writes its own.
            }
            record.value()
                    .ifPresent(value ->
                            settings.add(
                                    new BrokerSetting(record.brokerId(), record.key(), value)));
            return true;
        }

        @Override
        public Boolean onGroupConfigChanged(GroupConfigChanged record) {
            record.value()
                    .map(value -> new GroupConfig(record.groupId(), record.key(), value))
                    .ifPresent(groupConfigs::add);
            return true;
        }

        @Override
        public Boolean onQuotaChanged(QuotaChanged record) {
            record.value()
                    .ifPresent(rate -> quotas.add(new Quota(record.entity(), record.name(), rate)));
            return true;
        }

        /** The controller of a restored cluster creates its own. */
        @Override
        public Boolean onDecoySecretCreated(DecoySecretCreated record) {
            return false;
        }

        @Override
        public Boolean onScramCredentialChanged(ScramCredentialChanged record) {
            record.credential()
                    .ifPresent(one -> credentials.add(new UserCredential(record.user(), one)));
            return true;
        }

        @Override
        public Boolean onBalancerPolicyChanged(BalancerPolicyChanged record) {
            BalancerPolicy policy = record.policy();
            balancing =
                    new Balancing(policy.automatic(), policy.paused(), policy.excluded(), Map.of());
            return true;
        }

        @Override
        public Boolean onPartitionsPinned(PartitionsPinned record) {
            pinned.put(record.topicId(), record.partitions());
            return true;
        }

        /** The claim is left out: the restored cluster does not own the store yet. */
        @Override
        public Boolean onTierChanged(TierChanged record) {
            tiers = tiers.with(record.fact());
            return !(record.fact() instanceof TierFact.StoreClaimed);
        }

        /** Its moves come back as ordinary reassignments, and the rest is planned again. */
        @Override
        public Boolean onBalancerRunChanged(BalancerRunChanged record) {
            return false;
        }

        // The restored cluster has its own: an id, voters, coordinators.

        @Override
        public Boolean onClusterCreated(ClusterCreated record) {
            return false;
        }

        @Override
        public Boolean onVotersChanged(VotersChanged record) {
            return false;
        }

        @Override
        public Boolean onCoordinationFounded(CoordinationFounded record) {
            return false;
        }

        @Override
        public Boolean onCoordinatorChanged(CoordinatorChanged record) {
            return false;
        }

        // Brokers tell of themselves when they start.

        @Override
        public Boolean onBrokerRegistered(BrokerRegistered record) {
            return false;
        }

        @Override
        public Boolean onBrokerFenced(BrokerFenced record) {
            return false;
        }

        @Override
        public Boolean onBrokerUnfenced(BrokerUnfenced record) {
            return false;
        }

        @Override
        public Boolean onBrokerShuttingDown(BrokerShuttingDown record) {
            return false;
        }

        @Override
        public Boolean onBrokerDemotionChanged(BrokerDemotionChanged record) {
            return false;
        }

        @Override
        public Boolean onBrokerResumed(BrokerResumed record) {
            return false;
        }

        @Override
        public Boolean onBrokerUnregistered(BrokerUnregistered record) {
            return false;
        }

        // Given away anew, far above: a backup cannot know the last ones.

        @Override
        public Boolean onProducerIdsAllocated(ProducerIdsAllocated record) {
            return false;
        }

        // Answers to requests that nobody repeats any more.

        @Override
        public Boolean onRequestAnswered(RequestAnswered record) {
            return false;
        }

        @Override
        public Boolean onRequestsExpired(RequestsExpired record) {
            return false;
        }

        // Changes: a snapshot has what they have come to.

        @Override
        public Boolean onPartitionChanged(PartitionChanged record) {
            return false;
        }

        @Override
        public Boolean onPartitionsAdded(PartitionsAdded record) {
            return false;
        }

        @Override
        public Boolean onTopicDeleted(TopicDeleted record) {
            return false;
        }

        @Override
        public Boolean onTopicConfigChanged(TopicConfigChanged record) {
            return false;
        }

        @Override
        public Boolean onAclDeleted(AclDeleted record) {
            return false;
        }

        @Override
        public Boolean onNoOp(NoOp record) {
            return false;
        }
    }
}
