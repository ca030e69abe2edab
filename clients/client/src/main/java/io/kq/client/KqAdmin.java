package io.kq.client;

import io.kq.client.admin.AclsCreated;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.DeletionOutcome;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.MetadataUpgrade;
import io.kq.client.admin.NewPartitions;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.NodeAnswer;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.client.admin.SchemaRegistry;
import io.kq.client.admin.ShareGroups;
import io.kq.client.admin.TopicCreated;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicPage;
import io.kq.client.admin.TrafficCounts;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.admin.TransactionListing;
import io.kq.client.admin.VoterChange;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Administration. Any thread. Futures fail with {@link io.kq.protocol.RejectedException}. Mutations
 * carry a request id and are repeated until the deadline, so that each happens once. Futures
 * complete on the client's own thread, which must not be blocked.
 *
 * <p>If no address answers, a call fails with UNREACHABLE within the lesser of five seconds and the
 * request timeout; the message is {@code no broker answered.}, and each entry of the metadata is an
 * address and why, for example {@code 127.0.0.1:1} = {@code connection refused (3 tries, 4.0 s)}. A
 * process that is held up itself takes longer: each address gets its time to answer.
 */
public interface KqAdmin extends TierAdmin, ProbeAdmin, MirrorAdmin, UserGroupAdmin, AutoCloseable {

    /** In {@link #deleteRecords}: as Kafka has it. */
    long HIGH_WATERMARK = -1;

    /**
     * Opens an admin client. Does not wait for the cluster.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqAdmin open(ClientConfig client) {
        return new AdminClient(client);
    }

    /**
     * The same with Kafka's properties.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqAdmin open(Map<?, ?> properties) {
        return PropertyClients.admin(properties);
    }

    CompletableFuture<TopicCreated> createTopic(NewTopic topic);

    /**
     * Creates many topics for little more than one costs. Each by itself: some may be refused when
     * others are created. Where no node answers, that too is the outcome of each topic.
     *
     * @param topics no two with the same name
     * @return one outcome for each, by name
     */
    CompletableFuture<Map<String, CreationOutcome>> createTopics(Collection<NewTopic> topics);

    CompletableFuture<Void> deleteTopic(String name);

    /** All topics, sorted by name. */
    CompletableFuture<List<TopicDescription>> listTopics();

    /**
     * A page of {@link #listTopics}, for clusters whose partitions should not be in memory at once.
     *
     * @param pageToken empty for the first page
     */
    default CompletableFuture<TopicPage> listTopicPage(String pageToken) {
        return listTopics().thenApply(all -> new TopicPage(all, ""));
    }

    /** The names of all topics, sorted. Their partitions are not transferred. */
    default CompletableFuture<List<String>> listTopicNames(boolean includeInternal) {
        return listTopics()
                .thenApply(
                        all ->
                                all.stream()
                                        .filter(topic -> includeInternal || !topic.internal())
                                        .map(TopicDescription::name)
                                        .toList());
    }

    /** The cluster's {@code min.insync.replicas}; 0 if it has none, or no topic is visible. */
    default CompletableFuture<Integer> defaultMinInsyncReplicas() {
        return CompletableFuture.completedFuture(0);
    }

    CompletableFuture<TopicDescription> describeTopic(String name);

    /** Those of the topics that exist, by name. */
    CompletableFuture<Map<String, TopicDescription>> describeTopics(Collection<String> names);

    CompletableFuture<ClusterDescription> describeCluster();

    CompletableFuture<ClusterDescription.Health> health();

    /** What {@link #health} says, with the severity, cause and next steps of each problem. */
    default CompletableFuture<HealthReport> healthReport() {
        return health().thenApply(HealthReport::of);
    }

    /** Who answers. Of all calls the smallest: no other node is asked for it. */
    CompletableFuture<NodeAnswer> askNode();

    /** What has gone through each node, by id; without those that do not answer. */
    CompletableFuture<List<TrafficCounts>> traffic();

    /** Offsets by position; -1 where no record is that young. */
    CompletableFuture<Map<TopicPartition, Long>> listOffsets(
            Map<TopicPartition, KqConsumer.Position> positions);

    /**
     * Deletes the records before given offsets, for good. Each partition by itself: some may be
     * refused when others are done. To do it once more is harmless.
     *
     * @param beforeOffsets at most the high watermark, else OFFSET_OUT_OF_RANGE; {@link
     *     #HIGH_WATERMARK}: all that there is when the call begins; below the first offset: nothing
     *     is to be done
     * @return one outcome for each partition; the future fails where {@link #HIGH_WATERMARK} could
     *     not be resolved, and then nothing was deleted
     */
    CompletableFuture<Map<TopicPartition, DeletionOutcome>> deleteRecords(
            Map<TopicPartition, Long> beforeOffsets);

    /** Adds partitions to a topic, and describes it then. */
    CompletableFuture<TopicDescription> createPartitions(NewPartitions partitions);

    /** By name. */
    CompletableFuture<List<ConfigDescription>> describeConfigs(ConfigResource resource);

    /**
     * Changes configs: what is not named stays as it is.
     *
     * @param changes empty: back to the default
     * @return warnings, for a person
     */
    CompletableFuture<List<String>> alterConfigs(
            ConfigResource resource, Map<String, Optional<String>> changes, boolean validateOnly);

    /**
     * Adds elements to a list config, such as {@code cleanup.policy}, unless it has them. Fails
     * with INVALID_CONFIG if the config is not a list.
     *
     * @return warnings for the user
     */
    default CompletableFuture<List<String>> appendToConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot append to a config."));
    }

    /** As {@link #appendToConfig}, but removes the elements. */
    default CompletableFuture<List<String>> subtractFromConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot subtract from a config."));
    }

    /**
     * Has leaders elected.
     *
     * @param unclean false: preferred leaders. True: for partitions without a leader the replica
     *     with the largest log that is up; committed records that it lacks are lost
     * @param partitions empty: all
     * @return one outcome each; of all partitions only those where something was to be done
     */
    CompletableFuture<List<ElectionOutcome>> electLeaders(
            boolean unclean, List<TopicPartition> partitions);

    /**
     * Begins or cancels reassignments, all or none. They go on by themselves, and pin their
     * partitions: the balancer leaves an explicit assignment in place.
     *
     * @param targets the replicas when it is done; empty: the one under way is cancelled
     * @return how many partitions are different by it
     */
    CompletableFuture<Integer> alterReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly);

    /** As {@link #alterReplicas}, but for targets of {@link #planReassignments}: pins nothing. */
    default CompletableFuture<Integer> alterPlannedReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        return alterReplicas(targets, validateOnly);
    }

    /** The balancer's state and up to {@code maxMoves} moves of its plan; 0 makes no plan. */
    default CompletableFuture<BalanceStatus> describeBalance(int maxMoves) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no balancer."));
    }

    /** Controls the balancer. Returns how many partitions were pinned, unpinned or reverted. */
    default CompletableFuture<Integer> alterBalance(BalanceCommand command) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no balancer."));
    }

    /** Those under way, by topic and partition. */
    CompletableFuture<List<ReassignmentDescription>> listReassignments();

    /** Where replicas could go: only partitions that would change. Changes nothing. */
    CompletableFuture<SortedMap<TopicPartition, List<Integer>>> planReassignments(
            PlacementWish wish);

    /**
     * Has others lead what a broker leads, and gives it nothing more until it is resumed or
     * restarts. Refusal: BROKER_IN_USE, if partitions would refuse writes without it.
     *
     * @param force do it all the same
     * @return how many partitions it leads on, because nobody else can
     */
    CompletableFuture<Integer> drainBroker(int brokerId, boolean force);

    CompletableFuture<Void> resumeBroker(int brokerId);

    /** The metadata quorum as its leader sees it. */
    CompletableFuture<ClusterDescription.Quorum> describeQuorum();

    /**
     * Makes a node that is up a voter of the metadata quorum. One change of voters at a time; to
     * ask again for what is so already does no harm and says so. Refusals: BROKER_NOT_FOUND,
     * VOTER_NOT_ELIGIBLE, QUORUM_TOO_SMALL, QUORUM_CHANGE_IN_PROGRESS, QUORUM_CHANGE_FAILED.
     */
    CompletableFuture<VoterChange> addVoter(int nodeId);

    /**
     * Makes a voter, up or down, a node that only stores and serves. Refusals like {@link
     * #addVoter}.
     */
    CompletableFuture<VoterChange> removeVoter(int nodeId);

    /**
     * Swaps a voter that lost its disk for the node that came back under its id with an empty one.
     * Refusals like {@link #addVoter}.
     */
    CompletableFuture<VoterChange> replaceVoter(int nodeId);

    /**
     * Lets the metadata have what all nodes can read by now: the last step of an upgrade. From then
     * on nodes that cannot read it do not start. Refusals: UPGRADE_BLOCKED (a node is down).
     *
     * @param validateOnly changes nothing, and says what would be done
     */
    CompletableFuture<MetadataUpgrade> upgradeMetadata(boolean validateOnly);

    /**
     * All that the cluster has agreed on at a moment, as a backup has it; consumer groups are to be
     * asked for one by one. Refusals: QUORUM_LOST, LIMIT_EXCEEDED.
     */
    CompletableFuture<ClusterBackup> exportMetadata();

    /** Consumer groups, by name. */
    CompletableFuture<List<GroupListing>> listGroups();

    /** A consumer group with its members and offsets. Refusal: GROUP_NOT_FOUND. */
    CompletableFuture<GroupDescription> describeGroup(String group);

    /**
     * A group without members goes, with its offsets. Refusals: GROUP_NOT_FOUND, GROUP_NOT_EMPTY.
     */
    CompletableFuture<Void> deleteGroup(String group);

    /**
     * Forgets offsets of a group without members.
     *
     * @return those of which there was one. Refusals: GROUP_NOT_FOUND, GROUP_NOT_EMPTY
     */
    CompletableFuture<Set<TopicPartition>> deleteGroupOffsets(
            String group, Set<TopicPartition> partitions);

    /**
     * Sets offsets of a group without members; one that is not there is made. Refusals:
     * GROUP_NOT_EMPTY, TOPIC_NOT_FOUND, PARTITION_NOT_FOUND.
     */
    CompletableFuture<Void> setGroupOffsets(
            String group, Map<TopicPartition, GroupOffset> offsets, boolean validateOnly);

    /**
     * Makes ACLs, which say who may do what, all or none; those that are there already are no
     * error. Refusals: INVALID_ARGUMENT.
     */
    CompletableFuture<AclsCreated> createAcls(
            Collection<AclBinding> bindings, boolean validateOnly);

    /**
     * Deletes the ACLs that at least one filter chooses, all or none.
     *
     * @param validateOnly only tells which they are
     * @return those that were deleted
     */
    CompletableFuture<List<AclBinding>> deleteAcls(
            Collection<AclFilter> filters, boolean validateOnly);

    /** The ACLs that at least one filter chooses; without filters all. In their order. */
    CompletableFuture<List<AclBinding>> listAcls(Collection<AclFilter> filters);

    /**
     * Changes quotas of clients: what is not named stays as it is. Refusals: INVALID_ARGUMENT,
     * UNKNOWN_CONFIG, INVALID_CONFIG.
     *
     * @param changes values by {@link io.kq.protocol.quota.QuotaKind#key}; empty: none of its own
     *     any more
     */
    CompletableFuture<Void> alterQuotas(
            QuotaEntity entity, Map<String, Optional<Long>> changes, boolean validateOnly);

    /** {@link #alterQuotas} for values that need not be whole numbers. */
    default CompletableFuture<Void> alterQuotaValues(
            QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin has only whole quotas."));
    }

    /** All quotas of clients, in their order. */
    CompletableFuture<List<Quota>> listQuotas();

    /**
     * Sets and deletes the SCRAM credentials of one user, all or none. Make a credential with
     * {@link ScramCredential#ofPassword}; the password itself is not sent. Fails with
     * UNACCEPTABLE_CREDENTIAL, RESOURCE_NOT_FOUND, LIMIT_EXCEEDED or UPGRADE_NEEDED.
     */
    default CompletableFuture<Void> alterScramCredentials(
            String user,
            Collection<ScramCredential> set,
            Collection<ScramMechanism> deleted,
            boolean validateOnly) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot change users."));
    }

    /** The SCRAM credentials of all users, by user and mechanism, without salts and keys. */
    default CompletableFuture<List<ScramCredentialInfo>> listScramCredentials() {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot list users."));
    }

    /** The offset of the first record with the largest timestamp; -1 for an empty partition. */
    default CompletableFuture<Map<TopicPartition, Long>> listMaxTimestampOffsets(
            Set<TopicPartition> partitions) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot find the largest timestamp."));
    }

    /**
     * The replicas whose logs a broker has open, by topic and partition. Fails with
     * BROKER_NOT_FOUND.
     *
     * @param topics empty: all
     */
    default CompletableFuture<List<ReplicaDescription>> listReplicas(
            int brokerId, Collection<String> topics) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot list replicas."));
    }

    /** The producers that a partition's leader remembers, by producer id. */
    default CompletableFuture<List<ProducerDescription>> listProducers(TopicPartition partition) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot list producers."));
    }

    /**
     * As {@link #deleteGroupOffsets}, but the group may have members. Fails with GROUP_NOT_EMPTY,
     * and deletes nothing, if a member subscribes to one of the topics.
     */
    default CompletableFuture<Set<TopicPartition>> deleteUnsubscribedGroupOffsets(
            String group, Set<TopicPartition> partitions) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot change an active group."));
    }

    /**
     * Removes static members without waiting for their session timeout. Fails with GROUP_NOT_FOUND.
     *
     * @return the instance ids that were members
     */
    default CompletableFuture<Set<String>> removeGroupMembers(
            String group, Set<String> instanceIds) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot remove members."));
    }

    /** The transactional ids that the caller may describe, in order. */
    default CompletableFuture<List<TransactionListing>> listTransactions(TransactionFilter filter) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot list transactions."));
    }

    /** Fails with TRANSACTIONAL_ID_NOT_FOUND. */
    default CompletableFuture<TransactionDescription> describeTransaction(String transactionalId) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot describe transactions."));
    }

    /**
     * Aborts an id's open transaction in all its partitions and groups, as its timeout would.
     * Succeeds if the latest transaction is aborted already, and fails with INVALID_TXN_STATE if it
     * is committed or there is none.
     */
    default CompletableFuture<Void> abortTransaction(String transactionalId) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot abort transactions."));
    }

    /**
     * Aborts a producer's open transaction in one partition, without its coordinator. That breaks
     * atomicity, so use it only if no coordinator knows the transaction. Succeeds if none is open,
     * and fails if the producer has moved on since {@link #listProducers} described it.
     */
    default CompletableFuture<Void> abortHangingTransaction(ProducerDescription producer) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot abort transactions."));
    }

    /** The last stable offsets, at which {@code read_committed} consumers wait. */
    default CompletableFuture<Map<TopicPartition, Long>> listStableOffsets(
            Set<TopicPartition> partitions) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot list stable offsets."));
    }

    /**
     * The offsets from which to compute a consumer's lag: the high watermarks, less the transaction
     * markers that end the partitions. A consumer that has read every record may be at either.
     */
    default CompletableFuture<Map<TopicPartition, Long>> listRecordEndOffsets(
            Set<TopicPartition> partitions) {
        Map<TopicPartition, KqConsumer.Position> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, KqConsumer.Position.LATEST));
        return listOffsets(positions);
    }

    /** The cluster's schema registry, over this client's connections. */
    default SchemaRegistry schemas() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no schema registry.");
    }

    default ShareGroups shareGroups() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no share groups.");
    }

    /** Forgets a broker that is down and has no replicas. */
    CompletableFuture<Void> unregisterBroker(int brokerId);

    @Override
    void close();
}
