package io.kq.metadata.image;

import io.kq.metadata.image.CoordinationImage.Coordinator;
import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.image.MetadataImage.RequestResult;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataBatch;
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
import io.kq.metadata.record.RecordVisitor;
import io.kq.metadata.record.SignOutChanged;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.record.VoterSet;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.tier.TierMode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.pcollections.PSortedMap;

/**
 * Applies metadata records to an image, which gives the next image and the delta between them. An
 * instance applies one batch, on one thread.
 *
 * <p>Every node must reach the same image from the same log (invariant M5), so applying uses no
 * clock, randomness or hash order, and no record makes it throw. A record that does not fit the
 * image is ignored on every node. The controller uses {@link #applyStrictly} to check that its
 * records fit before it submits them.
 */
public final class ImageTransition {

    private final MetadataImage before;
    private final BrokersTransition brokers;
    private final TopicsTransition topics;
    private final AclsTransition acls;
    private ClusterInfo cluster;
    private long nextProducerId;
    private VoterSet voters;
    private CoordinationImage coordination;
    private BrokerConfigsImage brokerConfigs;
    private GroupConfigsImage groupConfigs;
    private QuotasImage quotas;
    private UsersImage users;
    private BalancerImage balancer;
    private TiersImage tiers;
    private MirrorsImage mirrors;
    private PSortedMap<UUID, RequestResult> requests;

    private ImageTransition(MetadataImage before) {
        this.before = before;
        this.brokers = new BrokersTransition(before.brokers());
        this.topics = new TopicsTransition(before);
        this.acls = new AclsTransition(before.acls());
        this.cluster = before.cluster();
        this.nextProducerId = before.nextProducerId();
        this.voters = before.voters();
        this.coordination = before.coordination();
        this.brokerConfigs = before.brokerConfigs();
        this.groupConfigs = before.groupConfigs();
        this.quotas = before.quotas();
        this.users = before.users();
        this.balancer = before.balancer();
        this.tiers = before.tiers();
        this.mirrors = before.mirrors();
        this.requests = before.requests();
    }

    /**
     * Applies one entry of the log. If the batch {@link #isIgnored}, only the index and term
     * advance.
     */
    public static MetadataDelta apply(
            MetadataImage image, MetadataBatch batch, long index, long term) {
        if (isIgnored(image, batch, term)) {
            return new MetadataDelta(
                    image, image.at(index, term), Set.of(), Set.of(), Set.of(), Set.of());
        }
        ImageTransition transition = new ImageTransition(image);
        RecordApplier applier = transition.new RecordApplier();
        for (MetadataRecord record : batch.records()) {
            record.accept(applier);
        }
        transition.cluster =
                transition.cluster.after(batch.batchSequence(), term, batch.decidedAtMillis());
        return transition.finish(index, term);
    }

    /**
     * Whether the batch must be ignored because it may have been decided against another image. A
     * batch is a compare-and-set on the term and the batch sequence.
     *
     * <p>The term differs if its controller lost, and perhaps regained, the leadership before the
     * commit. The sequence differs if its controller stopped waiting for an earlier batch that was
     * committed after all.
     */
    public static boolean isIgnored(MetadataImage image, MetadataBatch batch, long term) {
        return batch.decidedTerm() != term
                || batch.batchSequence() != image.cluster().lastBatchSequence() + 1;
    }

    /**
     * Applies records that must all have an effect, without advancing the index. It is used to
     * build on earlier decisions of the same batch, and to load snapshots.
     *
     * @throws IllegalArgumentException if a record has no effect, so that it cannot have been
     *     decided against this image
     */
    public static MetadataDelta applyStrictly(MetadataImage image, List<MetadataRecord> records) {
        ImageTransition transition = new ImageTransition(image);
        RecordApplier applier = transition.new RecordApplier();
        for (MetadataRecord record : records) {
            if (!record.accept(applier)) {
                throw new IllegalArgumentException("record does not fit the image: " + record);
            }
        }
        return transition.finish(image.index(), image.term());
    }

    private MetadataDelta finish(long index, long term) {
        topics.finish();
        MetadataImage after =
                new MetadataImage(
                        index,
                        term,
                        cluster,
                        brokers.brokers(),
                        topics.topics(),
                        topics.names(),
                        topics.summary(),
                        nextProducerId,
                        voters,
                        coordination,
                        acls.rules(),
                        brokerConfigs,
                        groupConfigs,
                        quotas,
                        users,
                        balancer,
                        tiers,
                        mirrors,
                        requests);
        return new MetadataDelta(
                before,
                after,
                topics.changed(),
                topics.removed(),
                brokers.changed(),
                brokers.removed());
    }

    /** Applies each kind of record, and returns whether it had an effect. */
    private final class RecordApplier implements RecordVisitor<Boolean> {

        @Override
        public Boolean onFeatureLevelChanged(FeatureLevelChanged record) {
            cluster =
                    new ClusterInfo(
                            cluster.id(),
                            cluster.createdAtMillis(),
                            cluster.coordinationShardCount(),
                            cluster.featureLevels().plus(record.feature(), record.level()),
                            cluster.lastBatchSequence(),
                            cluster.terms());
            return true;
        }

        @Override
        public Boolean onClusterCreated(ClusterCreated record) {
            if (!cluster.id().isEmpty()) {
                return false;
            }
            cluster =
                    new ClusterInfo(
                            record.clusterId(),
                            record.createdAtMillis(),
                            record.coordinationShardCount(),
                            cluster.featureLevels(),
                            record.lastBatchSequence(),
                            record.terms());
            return true;
        }

        @Override
        public Boolean onBrokerRegistered(BrokerRegistered record) {
            return brokers.register(record);
        }

        @Override
        public Boolean onBrokerFenced(BrokerFenced record) {
            return brokers.setFenced(
                    record.brokerId(), record.brokerEpoch(), true, record.atMillis());
        }

        @Override
        public Boolean onBrokerUnfenced(BrokerUnfenced record) {
            return brokers.setFenced(
                    record.brokerId(), record.brokerEpoch(), false, record.atMillis());
        }

        @Override
        public Boolean onBrokerShuttingDown(BrokerShuttingDown record) {
            return brokers.setShuttingDown(
                    record.brokerId(), record.brokerEpoch(), true, record.atMillis());
        }

        @Override
        public Boolean onBrokerDemotionChanged(BrokerDemotionChanged record) {
            return brokers.setDemoted(record.brokerId(), record.brokerEpoch(), record.demoted());
        }

        @Override
        public Boolean onBrokerResumed(BrokerResumed record) {
            return brokers.setShuttingDown(
                    record.brokerId(), record.brokerEpoch(), false, record.atMillis());
        }

        @Override
        public Boolean onBrokerUnregistered(BrokerUnregistered record) {
            boolean applied = brokers.unregister(record);
            if (applied) {
                brokerConfigs = brokerConfigs.without(record.brokerId());
                balancer = balancer.withPolicy(balancer.policy().including(record.brokerId()));
            }
            return applied;
        }

        @Override
        public Boolean onTopicCreated(TopicCreated record) {
            return topics.create(record);
        }

        @Override
        public Boolean onPartitionChanged(PartitionChanged record) {
            return topics.change(record);
        }

        @Override
        public Boolean onPartitionsAdded(PartitionsAdded record) {
            return topics.add(record);
        }

        @Override
        public Boolean onTopicDeleted(TopicDeleted record) {
            balancer = balancer.withPinned(balancer.pinned().without(record.topicId()));
            tiers = tiers.withoutTopic(record.topicId());
            return topics.delete(record.topicId());
        }

        @Override
        public Boolean onTopicConfigChanged(TopicConfigChanged record) {
            TierMode mode = topics.tierMode(record.topicId(), brokerConfigs);
            boolean applied = topics.configure(record);
            if (!mode.keepsTierAs(topics.tierMode(record.topicId(), brokerConfigs))) {
                tiers = tiers.withoutTierOf(record.topicId());
            }
            return applied;
        }

        @Override
        public Boolean onProducerIdsAllocated(ProducerIdsAllocated record) {
            if (record.nextProducerId() <= nextProducerId) {
                return false;
            }
            nextProducerId = record.nextProducerId();
            return true;
        }

        @Override
        public Boolean onRequestAnswered(RequestAnswered record) {
            if (requests.containsKey(record.requestId())) {
                return false;
            }
            requests =
                    requests.plus(
                            record.requestId(),
                            new RequestResult(record.result(), record.atMillis()));
            return true;
        }

        @Override
        public Boolean onRequestsExpired(RequestsExpired record) {
            requests = requests.minusAll(record.requestIds());
            return true;
        }

        @Override
        public Boolean onVotersChanged(VotersChanged record) {
            if (record.voters().version() <= voters.version()) {
                return false;
            }
            voters = record.voters();
            return true;
        }

        @Override
        public Boolean onCoordinationFounded(CoordinationFounded record) {
            if (!coordination.founders().isEmpty()) {
                return false;
            }
            coordination = new CoordinationImage(record.founders(), coordination.coordinators());
            return true;
        }

        @Override
        public Boolean onCoordinatorChanged(CoordinatorChanged record) {
            Coordinator next = new Coordinator(record.nodeId(), record.term());
            if (!coordination.isNews(record.shard(), next)) {
                return false;
            }
            coordination =
                    new CoordinationImage(
                            coordination.founders(),
                            coordination.coordinators().plus(record.shard(), next));
            return true;
        }

        @Override
        public Boolean onAclCreated(AclCreated record) {
            return acls.create(record.binding());
        }

        @Override
        public Boolean onAclDeleted(AclDeleted record) {
            return acls.delete(record.binding());
        }

        @Override
        public Boolean onSignOutChanged(SignOutChanged record) {
            users = users.with(record);
            return true;
        }

        @Override
        public Boolean onMembershipChanged(MembershipChanged record) {
            return acls.change(record.membership(), record.present());
        }

        @Override
        public Boolean onBrokerConfigChanged(BrokerConfigChanged record) {
            BrokerConfigsImage changed = brokerConfigs.with(record);
            boolean hadEffect = !changed.equals(brokerConfigs);
            if (brokerConfigs.backsUp() && !changed.backsUp()) {
                tiers = topics.withoutBackups(tiers);
            }
            brokerConfigs = changed;
            topics.setDefaultMinIsr(changed.defaultMinIsr());
            return hadEffect;
        }

        @Override
        public Boolean onGroupConfigChanged(GroupConfigChanged record) {
            String old = groupConfigs.of(record.groupId()).get(record.key());
            groupConfigs = groupConfigs.with(record);
            return !record.value().equals(Optional.ofNullable(old));
        }

        @Override
        public Boolean onQuotaChanged(QuotaChanged record) {
            QuotasImage changed = quotas.with(record);
            boolean hadEffect = !changed.equals(quotas);
            quotas = changed;
            return hadEffect;
        }

        @Override
        public Boolean onDecoySecretCreated(DecoySecretCreated record) {
            if (users.decoySecret().isPresent()) {
                return false;
            }
            users = new UsersImage(users.byName(), Optional.of(record.secret()), users.signOuts());
            return true;
        }

        @Override
        public Boolean onScramCredentialChanged(ScramCredentialChanged record) {
            Optional<ScramCredential> old =
                    Optional.ofNullable(users.of(record.user()).get(record.mechanism()));
            users = users.with(record);
            return !old.equals(record.credential());
        }

        @Override
        public Boolean onBalancerPolicyChanged(BalancerPolicyChanged record) {
            balancer = balancer.withPolicy(record.policy());
            return true;
        }

        @Override
        public Boolean onBalancerRunChanged(BalancerRunChanged record) {
            balancer = balancer.withRun(record.run());
            return true;
        }

        @Override
        public Boolean onPartitionsPinned(PartitionsPinned record) {
            if (!topics.names().containsKey(record.topicId())
                    || record.partitions().stream().anyMatch(index -> index < 0)) {
                return false;
            }
            balancer = balancer.withPinned(balancer.pinned().with(record));
            return true;
        }

        @Override
        public Boolean onTierChanged(TierChanged record) {
            TierFact fact = record.fact();
            if ((fact instanceof TierFact.Pointer changed
                            && !tiers.kept().topics().containsKey(changed.partition().topicId())
                            && topics.tierMode(changed.partition().topicId(), brokerConfigs)
                                    == TierMode.NONE)
                    || (fact instanceof TierFact.CompactionEnded ended
                            && !topics.names().containsKey(ended.topicId()))
                    || (fact instanceof TierFact.Restored restored
                            && !topics.names().containsKey(restored.topicId()))) {
                return false;
            }
            tiers = tiers.with(fact);
            return true;
        }

        @Override
        public Boolean onMirrorChanged(MirrorChanged record) {
            if (record.fact() instanceof MirroredTopic topic) {
                return topics.mirror(topic);
            }
            mirrors = mirrors.with(record.fact());
            return true;
        }

        @Override
        public Boolean onNoOp(NoOp record) {
            return true;
        }
    }
}
