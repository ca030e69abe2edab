package io.kq.broker.rpc.access;

import static io.kq.broker.request.Operation.ABORT_TRANSACTION;
import static io.kq.broker.request.Operation.ALTER_ACLS;
import static io.kq.broker.request.Operation.ALTER_CLUSTER;
import static io.kq.broker.request.Operation.ALTER_CONFIGS;
import static io.kq.broker.request.Operation.ALTER_QUOTAS;
import static io.kq.broker.request.Operation.ALTER_USERS;
import static io.kq.broker.request.Operation.COMMIT_OFFSETS;
import static io.kq.broker.request.Operation.CREATE_PARTITIONS;
import static io.kq.broker.request.Operation.CREATE_TOPICS;
import static io.kq.broker.request.Operation.DELETE_GROUPS;
import static io.kq.broker.request.Operation.DELETE_OFFSETS;
import static io.kq.broker.request.Operation.DELETE_RECORDS;
import static io.kq.broker.request.Operation.DELETE_TOPICS;
import static io.kq.broker.request.Operation.DESCRIBE_ACLS;
import static io.kq.broker.request.Operation.DESCRIBE_CLUSTER;
import static io.kq.broker.request.Operation.DESCRIBE_CONFIGS;
import static io.kq.broker.request.Operation.DESCRIBE_GROUPS;
import static io.kq.broker.request.Operation.DESCRIBE_PRODUCERS;
import static io.kq.broker.request.Operation.DESCRIBE_QUOTAS;
import static io.kq.broker.request.Operation.DESCRIBE_TOPICS;
import static io.kq.broker.request.Operation.DESCRIBE_TRANSACTIONS;
import static io.kq.broker.request.Operation.DESCRIBE_USERS;
import static io.kq.broker.request.Operation.END_TRANSACTION;
import static io.kq.broker.request.Operation.EXPORT_METADATA;
import static io.kq.broker.request.Operation.FETCH;
import static io.kq.broker.request.Operation.FETCH_OFFSETS;
import static io.kq.broker.request.Operation.GROUP_MEMBERSHIP;
import static io.kq.broker.request.Operation.INIT_PRODUCER;
import static io.kq.broker.request.Operation.INIT_TRANSACTIONS;
import static io.kq.broker.request.Operation.LIST_GROUPS;
import static io.kq.broker.request.Operation.LIST_OFFSETS;
import static io.kq.broker.request.Operation.LIST_TOPICS;
import static io.kq.broker.request.Operation.LIST_TRANSACTIONS;
import static io.kq.broker.request.Operation.PRODUCE;
import static io.kq.broker.request.Operation.REMOVE_MEMBERS;
import static io.kq.broker.request.Operation.SEND_TRANSACTION_OFFSETS;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Resource;
import io.kq.broker.rpc.access.AccessRule.Check;
import io.kq.v1.AbortTransactionRequest;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClientServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreatePartitionsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DescribeHoldsRequest;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.DescribeTransactionRequest;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.ListProducersRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.MirrorServiceGrpc;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.ProbeServiceGrpc;
import io.kq.v1.PurgeTopicRequest;
import io.kq.v1.QuotaServiceGrpc;
import io.kq.v1.RecordDeletion;
import io.kq.v1.RemoveMembersRequest;
import io.kq.v1.ReplicaServiceGrpc;
import io.kq.v1.RestorePointServiceGrpc;
import io.kq.v1.SchemaServiceGrpc;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.ShareOffset;
import io.kq.v1.TopicCopyServiceGrpc;
import io.kq.v1.TopicPartition;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TrafficServiceGrpc;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.UpgradeServiceGrpc;
import io.kq.v1.UserServiceGrpc;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@link Operation} of each public gRPC method, and where its request names resources. The
 * permissions themselves are the operation's. A method without a row is served to no client.
 */
final class AccessTable {

    private static final Map<String, AccessRule<?>> ROWS = new TreeMap<>();

    static {
        log();
        topics();
        configs();
        partitions();
        cluster();
        groups();
        shareGroups();
        transactions();
        security();
        schemas();
    }

    private AccessTable() {}

    private static void log() {
        items(LogServiceGrpc.getProduceMethod(), PRODUCE);
        items(LogServiceGrpc.getProduceOnceMethod(), PRODUCE);
        items(LogServiceGrpc.getFetchMethod(), FETCH);
        items(LogServiceGrpc.getFetchOnceMethod(), FETCH);
        items(LogServiceGrpc.getListOffsetsMethod(), LIST_OFFSETS);
        row(
                LogServiceGrpc.getDeleteRecordsMethod(),
                DELETE_RECORDS,
                Check.ITEM,
                request -> topics(request.getDeletionsList(), RecordDeletion::getTopic).toList());
        call(LogServiceGrpc.getInitProducerMethod(), INIT_PRODUCER);
        topic(
                ReplicaServiceGrpc.getListProducersMethod(),
                DESCRIBE_PRODUCERS,
                ListProducersRequest::getTopic);
        topic(
                ReplicaServiceGrpc.getDescribeTiersMethod(),
                DESCRIBE_TOPICS,
                DescribeTiersRequest::getTopic);
        topic(
                ReplicaServiceGrpc.getDescribeHoldsMethod(),
                DESCRIBE_TOPICS,
                DescribeHoldsRequest::getTopic);
        cluster(ReplicaServiceGrpc.getListReplicasMethod(), DESCRIBE_CLUSTER);

        cluster(LogServiceGrpc.getWriteAbortMarkerMethod(), ALTER_CLUSTER);
    }

    private static void topics() {
        topic(TopicServiceGrpc.getCreateTopicMethod(), CREATE_TOPICS, CreateTopicRequest::getName);
        row(
                TopicServiceGrpc.getCreateTopicsMethod(),
                CREATE_TOPICS,
                Check.ITEM,
                request -> topics(request.getTopicsList(), CreateTopicRequest::getName).toList());
        topic(TopicServiceGrpc.getGetTopicMethod(), DESCRIBE_TOPICS, GetTopicRequest::getName);
        items(TopicServiceGrpc.getListTopicsMethod(), LIST_TOPICS);
        topic(TopicServiceGrpc.getDeleteTopicMethod(), DELETE_TOPICS, DeleteTopicRequest::getName);
        items(TopicServiceGrpc.getListDeletedTopicsMethod(), LIST_TOPICS);
        topic(
                TopicServiceGrpc.getRestoreTopicMethod(),
                Operation.RESTORE_TOPICS,
                request ->
                        request.getNewName().isEmpty() ? request.getName() : request.getNewName());
        topic(
                TopicCopyServiceGrpc.getCopyTopicMethod(),
                Operation.RESTORE_TOPICS,
                request ->
                        request.getNewName().isEmpty() ? request.getName() : request.getNewName());
        topic(TopicServiceGrpc.getPurgeTopicMethod(), DELETE_TOPICS, PurgeTopicRequest::getName);
        topic(
                TopicServiceGrpc.getCreatePartitionsMethod(),
                CREATE_PARTITIONS,
                CreatePartitionsRequest::getName);
    }

    private static void configs() {
        row(
                ConfigServiceGrpc.getDescribeConfigsMethod(),
                DESCRIBE_CONFIGS,
                Check.CALL,
                request -> List.of(owner(request.getResource())));
        row(
                ConfigServiceGrpc.getAlterConfigsMethod(),
                ALTER_CONFIGS,
                Check.CALL,
                request -> List.of(owner(request.getResource())));
    }

    private static void partitions() {
        cluster(PartitionServiceGrpc.getElectLeadersMethod(), ALTER_CLUSTER);
        cluster(PartitionServiceGrpc.getAlterReplicaAssignmentsMethod(), ALTER_CLUSTER);
        cluster(PartitionServiceGrpc.getListReassignmentsMethod(), DESCRIBE_CLUSTER);
        cluster(PartitionServiceGrpc.getPlanReassignmentsMethod(), DESCRIBE_CLUSTER);
        cluster(BalanceServiceGrpc.getGetBalanceMethod(), DESCRIBE_CLUSTER);
        cluster(BalanceServiceGrpc.getAlterBalanceMethod(), ALTER_CLUSTER);
        cluster(MirrorServiceGrpc.getListMirrorsMethod(), DESCRIBE_CLUSTER);
        cluster(MirrorServiceGrpc.getStartMirrorTaskMethod(), ALTER_CLUSTER);
        cluster(MirrorServiceGrpc.getGetMirrorTaskMethod(), DESCRIBE_CLUSTER);
    }

    private static void cluster() {
        items(ClusterServiceGrpc.getGetMetadataMethod(), LIST_TOPICS);
        items(ClusterServiceGrpc.getWatchMetadataMethod(), LIST_TOPICS);
        cluster(ClusterServiceGrpc.getListBrokersMethod(), DESCRIBE_CLUSTER);
        cluster(ClusterServiceGrpc.getGetHealthMethod(), DESCRIBE_CLUSTER);
        cluster(ProbeServiceGrpc.getProbeClusterMethod(), ALTER_CLUSTER);
        call(ClusterServiceGrpc.getExportMetadataMethod(), EXPORT_METADATA);
        cluster(ClusterServiceGrpc.getDescribeQuorumMethod(), DESCRIBE_CLUSTER);
        cluster(TrafficServiceGrpc.getGetTrafficMethod(), DESCRIBE_CLUSTER);
        cluster(ClientServiceGrpc.getListClientsMethod(), DESCRIBE_CLUSTER);
        cluster(RestorePointServiceGrpc.getListRestorePointsMethod(), DESCRIBE_CLUSTER);
        topic(
                RestorePointServiceGrpc.getPurgeDeletedRecordsMethod(),
                Operation.DELETE_RECORDS,
                request -> request.getTopic());
        topic(
                RestorePointServiceGrpc.getListRemainingCopiesMethod(),
                Operation.DELETE_RECORDS,
                request -> request.getTopic());
        cluster(UpgradeServiceGrpc.getUpgradeMetadataMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getDrainBrokerMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getResumeBrokerMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getUnregisterBrokerMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getAddVoterMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getRemoveVoterMethod(), ALTER_CLUSTER);
        cluster(ClusterServiceGrpc.getReplaceVoterMethod(), ALTER_CLUSTER);
    }

    private static void groups() {
        items(GroupServiceGrpc.getSessionMethod(), GROUP_MEMBERSHIP);
        row(
                GroupServiceGrpc.getCommitOffsetsMethod(),
                COMMIT_OFFSETS,
                Check.CALL,
                request ->
                        groupAnd(
                                request.getGroup(),
                                topics(request.getOffsetsList(), GroupOffset::getTopic)));
        row(
                GroupServiceGrpc.getFetchOffsetsMethod(),
                FETCH_OFFSETS,
                Check.CALL,
                request ->
                        groupAnd(
                                request.getGroup(),
                                topics(request.getPartitionsList(), TopicPartition::getTopic)));
        items(GroupServiceGrpc.getListGroupsMethod(), LIST_GROUPS);
        group(GroupServiceGrpc.getGetGroupMethod(), DESCRIBE_GROUPS, GetGroupRequest::getGroup);
        group(GroupServiceGrpc.getDeleteGroupMethod(), DELETE_GROUPS, DeleteGroupRequest::getGroup);
        group(
                GroupServiceGrpc.getRemoveMembersMethod(),
                REMOVE_MEMBERS,
                RemoveMembersRequest::getGroup);
        row(
                GroupServiceGrpc.getDeleteOffsetsMethod(),
                DELETE_OFFSETS,
                Check.CALL,
                request ->
                        groupAnd(
                                request.getGroup(),
                                topics(request.getPartitionsList(), TopicPartition::getTopic)));
    }

    private static void shareGroups() {
        items(ShareGroupServiceGrpc.getJoinMethod(), GROUP_MEMBERSHIP);
        row(
                ShareGroupServiceGrpc.getReceiveMethod(),
                Operation.SHARE_FETCH,
                Check.CALL,
                request -> groupAnd(request.getGroup(), request.getTopicsList()));
        row(
                ShareGroupServiceGrpc.getAcknowledgeMethod(),
                GROUP_MEMBERSHIP,
                Check.CALL,
                request -> groupAnd(request.getGroup(), List.of(request.getTopic())));
        group(
                ShareGroupServiceGrpc.getLeaveMethod(),
                Operation.LEAVE_SHARE_GROUP,
                request -> request.getGroup());
        group(
                ShareGroupServiceGrpc.getGetShareGroupMethod(),
                DESCRIBE_GROUPS,
                request -> request.getGroup());
        row(
                ShareGroupServiceGrpc.getAlterShareOffsetsMethod(),
                Operation.RESET_SHARE_OFFSETS,
                Check.CALL,
                request ->
                        groupAnd(
                                request.getGroup(),
                                topics(request.getOffsetsList(), ShareOffset::getTopic)));
        row(
                ShareGroupServiceGrpc.getDeleteShareOffsetsMethod(),
                DELETE_OFFSETS,
                Check.CALL,
                request -> groupAnd(request.getGroup(), request.getTopicsList()));
        group(
                ShareGroupServiceGrpc.getEndBackoffsMethod(),
                Operation.END_BACKOFFS,
                request -> request.getGroup());
        topic(
                ShareGroupServiceGrpc.getGetSchedulingLimitsMethod(),
                DESCRIBE_TOPICS,
                request -> request.getTopic());
        group(
                ShareGroupServiceGrpc.getListDeadLettersMethod(),
                Operation.LIST_DEAD_LETTERS,
                request -> request.getGroup());
        group(
                ShareGroupServiceGrpc.getRedriveDeadLettersMethod(),
                Operation.REDRIVE_DEAD_LETTERS,
                request -> request.getGroup());
        group(
                ShareGroupServiceGrpc.getRedriveSelectedDeadLettersMethod(),
                Operation.REDRIVE_DEAD_LETTERS,
                request -> request.getGroup());
    }

    private static void transactions() {
        transaction(
                TransactionServiceGrpc.getInitTransactionsMethod(),
                INIT_TRANSACTIONS,
                InitTransactionsRequest::getTransactionalId);
        row(
                TransactionServiceGrpc.getSendTransactionOffsetsMethod(),
                SEND_TRANSACTION_OFFSETS,
                Check.CALL,
                AccessTable::resources);
        transaction(
                TransactionServiceGrpc.getEndTransactionMethod(),
                END_TRANSACTION,
                request -> request.getProducer().getTransactionalId());
        items(TransactionServiceGrpc.getListTransactionsMethod(), LIST_TRANSACTIONS);
        transaction(
                TransactionServiceGrpc.getDescribeTransactionMethod(),
                DESCRIBE_TRANSACTIONS,
                DescribeTransactionRequest::getTransactionalId);
        transaction(
                TransactionServiceGrpc.getAbortTransactionMethod(),
                ABORT_TRANSACTION,
                AbortTransactionRequest::getTransactionalId);
    }

    private static void security() {
        cluster(AclServiceGrpc.getCreateAclsMethod(), ALTER_ACLS);
        cluster(AclServiceGrpc.getDeleteAclsMethod(), ALTER_ACLS);
        cluster(AclServiceGrpc.getListAclsMethod(), DESCRIBE_ACLS);
        cluster(QuotaServiceGrpc.getAlterQuotasMethod(), ALTER_QUOTAS);
        cluster(QuotaServiceGrpc.getListQuotasMethod(), DESCRIBE_QUOTAS);
        row(
                UserServiceGrpc.getAlterScramCredentialsMethod(),
                ALTER_USERS,
                Check.CALL_WITH_SECRETS,
                request -> List.of(Resource.CLUSTER));
        cluster(UserServiceGrpc.getListScramCredentialsMethod(), DESCRIBE_USERS);
        cluster(UserServiceGrpc.getAlterMembershipsMethod(), ALTER_USERS);
        cluster(UserServiceGrpc.getListMembershipsMethod(), DESCRIBE_USERS);
    }

    private static void schemas() {
        subject(
                SchemaServiceGrpc.getRegisterSchemaMethod(),
                Operation.REGISTER_SCHEMA,
                request -> request.getSchema().getSubject());
        subject(
                SchemaServiceGrpc.getLookupSchemaMethod(),
                Operation.READ_SCHEMAS,
                request -> request.getSchema().getSubject());
        subject(
                SchemaServiceGrpc.getCheckSchemaMethod(),
                Operation.READ_SCHEMAS,
                request -> request.getSchema().getSubject());
        subject(
                SchemaServiceGrpc.getGetSchemaVersionMethod(),
                Operation.READ_SCHEMAS,
                request -> request.getSubject());
        subject(
                SchemaServiceGrpc.getListSchemaVersionsMethod(),
                Operation.READ_SCHEMAS,
                request -> request.getSubject());
        subject(
                SchemaServiceGrpc.getDeleteSchemaVersionsMethod(),
                Operation.DELETE_SCHEMAS,
                request -> request.getSubject());
        row(
                SchemaServiceGrpc.getGetSchemaConfigMethod(),
                Operation.DESCRIBE_SCHEMA_CONFIG,
                Check.CALL,
                request -> List.of(Resource.schemaConfig(request.getSubject())));
        row(
                SchemaServiceGrpc.getAlterSchemaConfigMethod(),
                Operation.ALTER_SCHEMA_CONFIG,
                Check.CALL_WITH_SECRETS,
                request -> List.of(Resource.schemaConfig(request.getSubject())));
        call(SchemaServiceGrpc.getGetSchemaMethod(), Operation.READ_SCHEMA_BY_ID);
        items(SchemaServiceGrpc.getListSubjectsMethod(), Operation.LIST_SUBJECTS);
        call(SchemaServiceGrpc.getReadSchemaLogMethod(), Operation.EXPORT_SCHEMAS);
    }

    private static <Q> void subject(
            MethodDescriptor<Q, ?> method, Operation operation, Function<Q, String> name) {
        row(
                method,
                operation,
                Check.CALL_WITH_SECRETS,
                request -> List.of(Resource.subject(name.apply(request))));
    }

    private static <Q> void row(
            MethodDescriptor<Q, ?> method,
            Operation operation,
            Check check,
            Function<Q, List<Resource>> resources) {
        if (ROWS.put(method.getFullMethodName(), new AccessRule<>(operation, check, resources))
                != null) {
            throw new IllegalStateException("two rows for " + method.getFullMethodName());
        }
    }

    /** A method whose service authorizes or filters each item. */
    private static <Q> void items(MethodDescriptor<Q, ?> method, Operation operation) {
        row(method, operation, Check.ITEM, request -> List.of());
    }

    /** A method whose request names no resource. */
    private static <Q> void call(MethodDescriptor<Q, ?> method, Operation operation) {
        row(method, operation, Check.CALL, request -> List.of());
    }

    private static <Q> void cluster(MethodDescriptor<Q, ?> method, Operation operation) {
        row(method, operation, Check.CALL, request -> List.of(Resource.CLUSTER));
    }

    private static <Q> void topic(
            MethodDescriptor<Q, ?> method, Operation operation, Function<Q, String> name) {
        row(method, operation, Check.CALL, request -> List.of(Resource.topic(name.apply(request))));
    }

    private static <Q> void group(
            MethodDescriptor<Q, ?> method, Operation operation, Function<Q, String> id) {
        row(method, operation, Check.CALL, request -> List.of(Resource.group(id.apply(request))));
    }

    private static <Q> void transaction(
            MethodDescriptor<Q, ?> method, Operation operation, Function<Q, String> id) {
        row(
                method,
                operation,
                Check.CALL,
                request -> List.of(Resource.transactionalId(id.apply(request))));
    }

    private static <T> Stream<Resource> topics(Collection<T> items, Function<T, String> name) {
        return items.stream().map(name).map(Resource::topic);
    }

    private static List<Resource> groupAnd(String group, List<String> topics) {
        return groupAnd(group, topics.stream().map(Resource::topic));
    }

    /** Each topic once: a request may name many of its partitions. */
    private static List<Resource> groupAnd(String group, Stream<Resource> topics) {
        return Stream.concat(Stream.of(Resource.group(group)), topics.distinct()).toList();
    }

    private static List<Resource> resources(SendTransactionOffsetsRequest request) {
        Resource id = Resource.transactionalId(request.getProducer().getTransactionalId());
        List<Resource> others =
                groupAnd(
                        request.getGroup(),
                        topics(request.getOffsetsList(), GroupOffset::getTopic));
        return Stream.concat(Stream.of(id), others.stream()).toList();
    }

    /** Other configs than a topic's or a group's belong to the cluster, including future kinds. */
    private static Resource owner(ConfigResource resource) {
        if (resource.getType() == ConfigResourceType.CONFIG_RESOURCE_TYPE_GROUP) {
            return Resource.group(resource.getName());
        }
        return resource.getType() == ConfigResourceType.CONFIG_RESOURCE_TYPE_TOPIC
                ? Resource.topic(resource.getName())
                : Resource.CLUSTER;
    }

    /** All rows by the full name that gRPC gives the method. */
    static Map<String, AccessRule<?>> rows() {
        return Collections.unmodifiableMap(ROWS);
    }

    /**
     * The row of a method.
     *
     * @throws IllegalStateException there is none
     */
    @SuppressWarnings("unchecked") // rows are put by methods of the same type of request
    static <Q> AccessRule<Q> of(MethodDescriptor<Q, ?> method) {
        AccessRule<?> row = ROWS.get(method.getFullMethodName());
        if (row == null) {
            throw new IllegalStateException(
                    "AccessTable has no row for " + method.getFullMethodName());
        }
        return (AccessRule<Q>) row;
    }
}
