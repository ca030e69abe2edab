package io.kq.client;

import io.kq.client.admin.AclsCreated;
import io.kq.client.admin.ClientList;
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
 * The admin client, which manages topics, configs, groups, ACLs and the cluster. It is thread-safe.
 *
 * <p>Futures complete on the client's I/O thread, which must not be blocked, and fail with {@link
 * io.kq.protocol.RejectedException}. The client retries a mutation with the same request id until
 * the deadline, so that it is applied only once.
 *
 * <p>If no address responds, a call fails with UNREACHABLE within five seconds or the request
 * timeout, whichever is shorter. The message is {@code no broker answered.}, and the exception's
 * metadata maps each address to its failure, for example {@code 127.0.0.1:1} = {@code connection
 * refused (3 tries, 4.0 s)}. This takes longer if the client's own process is paused, because each
 * address still gets its full time to respond.
 */
public interface KqAdmin extends TierAdmin, ProbeAdmin, MirrorAdmin, UserGroupAdmin, AutoCloseable {

    /** The offset that stands for the high watermark in {@link #deleteRecords}, as in Kafka. */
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
     * Opens an admin client from Kafka's properties.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqAdmin open(Map<?, ?> properties) {
        return PropertyClients.admin(properties);
    }

    CompletableFuture<TopicCreated> createTopic(NewTopic topic);

    /**
     * Creates several topics, at little more than the cost of one. Each succeeds or fails
     * independently. If no node responds, that error is also reported as each topic's outcome.
     *
     * @param topics their names must be distinct
     * @return the outcome for each topic, by name
     */
    CompletableFuture<Map<String, CreationOutcome>> createTopics(Collection<NewTopic> topics);

    CompletableFuture<Void> deleteTopic(String name);

    /** Lists all topics, sorted by name. */
    CompletableFuture<List<TopicDescription>> listTopics();

    /**
     * Returns one page of {@link #listTopics}, for clusters with too many partitions to hold in
     * memory at once.
     *
     * @param pageToken empty for the first page
     */
    default CompletableFuture<TopicPage> listTopicPage(String pageToken) {
        return listTopics().thenApply(all -> new TopicPage(all, ""));
    }

    /** The names of all topics, sorted. Their partitions are not transferred. */
    default CompletableFuture<List<String>> listTopicNames(boolean includeInternal) {
        return listTopics()
                .thenApply(all ->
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

    /** Describes these topics, by name. Topics that do not exist are omitted. */
    CompletableFuture<Map<String, TopicDescription>> describeTopics(Collection<String> names);

    CompletableFuture<ClusterDescription> describeCluster();

    CompletableFuture<ClusterDescription.Health> health();

    /** Like {@link #health}, with the severity, cause and next steps of each problem. */
    default CompletableFuture<HealthReport> healthReport() {
        return health().thenApply(HealthReport::of);
    }

    /**
     * Returns the identity of the node that responds. This is the cheapest call, because it
     * involves no other node.
     */
    CompletableFuture<NodeAnswer> askNode();

    /**
     * Returns each node's traffic counters, sorted by node id. Nodes that do not respond are
     * omitted.
     */
    CompletableFuture<List<TrafficCounts>> traffic();

    /** Lists the Kafka and gRPC clients of all nodes. Older nodes fail it with UPGRADE_NEEDED. */
    default CompletableFuture<ClientList> listClients(ClientList.Filter filter) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot list clients."));
    }

    /**
     * Resolves positions to offsets. The offset is -1 if no record is at or after a requested
     * timestamp.
     */
    CompletableFuture<Map<TopicPartition, Long>> listOffsets(
            Map<TopicPartition, KqConsumer.Position> positions);

    /**
     * Permanently deletes the records before the given offsets. Each partition succeeds or fails
     * independently, and repeating the call is harmless.
     *
     * @param beforeOffsets each must be at most the high watermark, or it fails with
     *     OFFSET_OUT_OF_RANGE. {@link #HIGH_WATERMARK} deletes all records that exist when the call
     *     starts. An offset below the log start offset deletes nothing
     * @return the outcome for each partition. If {@link #HIGH_WATERMARK} cannot be resolved, the
     *     future fails and nothing is deleted
     */
    CompletableFuture<Map<TopicPartition, DeletionOutcome>> deleteRecords(
            Map<TopicPartition, Long> beforeOffsets);

    /** Adds partitions to a topic, and returns its new description. */
    CompletableFuture<TopicDescription> createPartitions(NewPartitions partitions);

    /** Returns the configs of a resource, sorted by name. */
    CompletableFuture<List<ConfigDescription>> describeConfigs(ConfigResource resource);

    /**
     * Changes configs incrementally: those that are not named keep their values.
     *
     * @param changes the new values; an empty one reverts its config to the default
     * @return human-readable warnings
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
     * Elects partition leaders.
     *
     * @param unclean if false, elects the preferred leaders. If true, elects the running replica
     *     with the newest log for each partition without a leader; committed records that this
     *     replica lacks are lost
     * @param partitions if empty, all partitions
     * @return one outcome for each requested partition or, for all partitions, only those that
     *     needed an election
     */
    CompletableFuture<List<ElectionOutcome>> electLeaders(
            boolean unclean, List<TopicPartition> partitions);

    /**
     * Starts or cancels reassignments atomically. They continue in the background, and pin their
     * partitions: the balancer leaves an explicit assignment in place.
     *
     * @param targets the target replicas of each partition; an empty value cancels its reassignment
     *     in progress
     * @return the number of partitions that the call changed
     */
    CompletableFuture<Integer> alterReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly);

    /**
     * Like {@link #alterReplicas}, but for the targets from {@link #planReassignments}. It does not
     * pin the partitions.
     */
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

    /** Lists the reassignments in progress, sorted by topic and partition. */
    CompletableFuture<List<ReassignmentDescription>> listReassignments();

    /**
     * Proposes replica assignments without changing anything. The result has only the partitions
     * that would change.
     */
    CompletableFuture<SortedMap<TopicPartition, List<Integer>>> planReassignments(
            PlacementWish wish);

    /**
     * Moves leadership away from a broker, and gives it no new work until it is resumed or
     * restarts. Fails with BROKER_IN_USE if some partitions would reject writes without it.
     *
     * @param force whether to drain the broker even in that case
     * @return the number of partitions that it still leads because no other replica can
     */
    CompletableFuture<Integer> drainBroker(int brokerId, boolean force);

    /** Undoes {@link #drainBroker}. */
    CompletableFuture<Void> resumeBroker(int brokerId);

    /** Describes the metadata quorum as its leader sees it. */
    CompletableFuture<ClusterDescription.Quorum> describeQuorum();

    /**
     * Adds a running node to the voters of the metadata quorum. Only one voter change runs at a
     * time. Repeating a change is harmless, and {@link VoterChange#changed} is then false. Fails
     * with BROKER_NOT_FOUND, VOTER_NOT_ELIGIBLE, QUORUM_TOO_SMALL, QUORUM_CHANGE_IN_PROGRESS or
     * QUORUM_CHANGE_FAILED.
     */
    CompletableFuture<VoterChange> addVoter(int nodeId);

    /**
     * Removes a node from the voters, whether it is up or down. It remains a node of the cluster.
     * Fails like {@link #addVoter}.
     */
    CompletableFuture<VoterChange> removeVoter(int nodeId);

    /**
     * Replaces a voter that lost its disk with the node that restarted under the same id with an
     * empty disk. Fails like {@link #addVoter}.
     */
    CompletableFuture<VoterChange> replaceVoter(int nodeId);

    /**
     * Finalizes a rolling upgrade by raising {@code metadata.version} to the highest level that all
     * nodes support. After that, a node that does not support this level fails to start. Fails with
     * UPGRADE_BLOCKED if a node is down.
     *
     * @param validateOnly whether to report the result without changing anything
     */
    CompletableFuture<MetadataUpgrade> upgradeMetadata(boolean validateOnly);

    /**
     * Exports a consistent snapshot of the cluster's metadata for a backup. Consumer groups are not
     * included, and must be described one by one. Fails with QUORUM_LOST or LIMIT_EXCEEDED.
     */
    CompletableFuture<ClusterBackup> exportMetadata();

    /** Lists the groups, sorted by name. */
    CompletableFuture<List<GroupListing>> listGroups();

    /** Describes a consumer group with its members and offsets. Fails with GROUP_NOT_FOUND. */
    CompletableFuture<GroupDescription> describeGroup(String group);

    /**
     * Deletes a group that has no members, with its offsets. Fails with GROUP_NOT_FOUND or
     * GROUP_NOT_EMPTY.
     */
    CompletableFuture<Void> deleteGroup(String group);

    /**
     * Deletes committed offsets of a group that has no members. Fails with GROUP_NOT_FOUND or
     * GROUP_NOT_EMPTY.
     *
     * @return the partitions that had a committed offset
     */
    CompletableFuture<Set<TopicPartition>> deleteGroupOffsets(
            String group, Set<TopicPartition> partitions);

    /**
     * Sets offsets of a group that has no members, and creates the group if it does not exist.
     * Fails with GROUP_NOT_EMPTY, TOPIC_NOT_FOUND or PARTITION_NOT_FOUND.
     */
    CompletableFuture<Void> setGroupOffsets(
            String group, Map<TopicPartition, GroupOffset> offsets, boolean validateOnly);

    /**
     * Creates ACLs atomically. An ACL that already exists is not an error. Fails with
     * INVALID_ARGUMENT.
     */
    CompletableFuture<AclsCreated> createAcls(
            Collection<AclBinding> bindings, boolean validateOnly);

    /**
     * Atomically deletes the ACLs that match any of the filters.
     *
     * @param validateOnly whether to return the matching ACLs without deleting them
     * @return the deleted ACLs
     */
    CompletableFuture<List<AclBinding>> deleteAcls(
            Collection<AclFilter> filters, boolean validateOnly);

    /** Lists the ACLs that match any of the filters, sorted. Without filters, it lists all. */
    CompletableFuture<List<AclBinding>> listAcls(Collection<AclFilter> filters);

    /**
     * Changes the quotas of one entity. Those that are not named keep their values. Fails with
     * INVALID_ARGUMENT, UNKNOWN_CONFIG or INVALID_CONFIG.
     *
     * @param changes the new values by {@link io.kq.protocol.quota.QuotaKind#key}; an empty one
     *     removes that quota from the entity
     */
    CompletableFuture<Void> alterQuotas(
            QuotaEntity entity, Map<String, Optional<Long>> changes, boolean validateOnly);

    /** Like {@link #alterQuotas}, for values that need not be whole numbers. */
    default CompletableFuture<Void> alterQuotaValues(
            QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin has only whole quotas."));
    }

    /** Lists all client quotas, sorted by user, client id and name. */
    CompletableFuture<List<Quota>> listQuotas();

    /**
     * Atomically sets and deletes the SCRAM credentials of one user. Create a credential with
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
     * Lists the replicas whose logs a broker has open, sorted by topic and partition. Fails with
     * BROKER_NOT_FOUND.
     *
     * @param topics if empty, all topics
     */
    default CompletableFuture<List<ReplicaDescription>> listReplicas(
            int brokerId, Collection<String> topics) {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot list replicas."));
    }

    /** Lists the producers that a partition's leader has state for, sorted by producer id. */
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

    /** Lists the matching transactional ids that the caller may describe, sorted. */
    default CompletableFuture<List<TransactionListing>> listTransactions(TransactionFilter filter) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin cannot list transactions."));
    }

    /**
     * Describes a transactional id and its open transaction. Fails with TRANSACTIONAL_ID_NOT_FOUND.
     */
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
     * and fails if the epochs that {@link #listProducers} returned are out of date.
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

    /** Removes the registration of a broker that is down and has no replicas. */
    CompletableFuture<Void> unregisterBroker(int brokerId);

    @Override
    void close();
}
