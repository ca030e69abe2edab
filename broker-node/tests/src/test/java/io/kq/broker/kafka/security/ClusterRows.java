package io.kq.broker.kafka.security;

import static io.kq.broker.kafka.security.ApiRow.TOPIC;
import static io.kq.broker.kafka.security.ApiRow.cluster;
import static io.kq.broker.kafka.security.ApiRow.row;
import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE_CONFIGS;

import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsRequestData;
import io.kq.kafka.shaded.common.message.CreateAclsRequestData;
import io.kq.kafka.shaded.common.message.DeleteAclsRequestData;
import io.kq.kafka.shaded.common.message.DescribeAclsRequestData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.DescribeClusterRequestData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.DescribeQuorumRequestData;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;

/** The ACLs of the APIs for the cluster and its access control. */
final class ClusterRows {

    /** The wire code that matches everything in an ACL filter. */
    private static final byte ANY = 1;

    private ClusterRows() {}

    static List<ApiRow> all() {
        return List.of(
                row(ApiKeys.DESCRIBE_CLUSTER, version -> describeCluster()),
                row(ApiKeys.DESCRIBE_LOG_DIRS, version -> logDirs(), cluster(DESCRIBE))
                        .filtering("logDir="),
                row(ApiKeys.DESCRIBE_QUORUM, version -> quorum(), cluster(DESCRIBE)),
                row(ApiKeys.ELECT_LEADERS, version -> elect(), cluster(ALTER)),
                row(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, version -> reassign(), cluster(ALTER)),
                row(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        version -> reassignments(),
                        cluster(DESCRIBE)),
                row(ApiKeys.UPDATE_FEATURES, version -> updateFeatures(), cluster(ALTER)),
                row(ApiKeys.CREATE_ACLS, version -> createAcls(), cluster(ALTER)),
                row(ApiKeys.DESCRIBE_ACLS, version -> describeAcls(), cluster(DESCRIBE)),
                row(ApiKeys.DELETE_ACLS, version -> deleteAcls(), cluster(ALTER)),
                row(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        version -> describeQuotas(),
                        cluster(DESCRIBE_CONFIGS)),
                row(ApiKeys.ALTER_CLIENT_QUOTAS, version -> alterQuotas(), cluster(ALTER_CONFIGS)),
                row(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        version -> describeUsers(),
                        cluster(DESCRIBE)),
                row(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, version -> alterUsers(), cluster(ALTER)));
    }

    private static ApiMessage describeCluster() {
        return new DescribeClusterRequestData();
    }

    private static ApiMessage logDirs() {
        return new DescribeLogDirsRequestData().setTopics(null);
    }

    private static ApiMessage quorum() {
        return new DescribeQuorumRequestData()
                .setTopics(
                        List.of(
                                new DescribeQuorumRequestData.TopicData()
                                        .setTopicName("__cluster_metadata")
                                        .setPartitions(
                                                List.of(
                                                        new DescribeQuorumRequestData
                                                                .PartitionData()))));
    }

    private static ApiMessage elect() {
        var request = new ElectLeadersRequestData();
        request.topicPartitions()
                .add(
                        new ElectLeadersRequestData.TopicPartitions()
                                .setTopic(TOPIC)
                                .setPartitions(List.of(0)));
        return request;
    }

    private static ApiMessage reassign() {
        return new AlterPartitionReassignmentsRequestData()
                .setTopics(
                        List.of(
                                new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                                        .setName(TOPIC)
                                        .setPartitions(
                                                List.of(
                                                        new AlterPartitionReassignmentsRequestData
                                                                        .ReassignablePartition()
                                                                .setReplicas(List.of(0))))));
    }

    private static ApiMessage reassignments() {
        return new ListPartitionReassignmentsRequestData();
    }

    private static ApiMessage updateFeatures() {
        var request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(
                        new UpdateFeaturesRequestData.FeatureUpdateKey()
                                .setFeature("absent")
                                .setMaxVersionLevel((short) 1));
        return request;
    }

    private static ApiMessage createAcls() {
        return new CreateAclsRequestData()
                .setCreations(
                        List.of(
                                new CreateAclsRequestData.AclCreation()
                                        .setResourceType(AclCodes.code(ResourceType.TOPIC))
                                        .setResourceName("absent")
                                        .setPrincipal("User:unused")
                                        .setHost("*")
                                        .setOperation(AuthorizedOperations.code(DESCRIBE))
                                        .setPermissionType(AclCodes.code(AclPermission.ALLOW))));
    }

    private static ApiMessage describeAcls() {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter(ANY)
                .setResourceNameFilter("absent")
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ANY)
                .setPermissionType(ANY);
    }

    private static ApiMessage deleteAcls() {
        return new DeleteAclsRequestData()
                .setFilters(
                        List.of(
                                new DeleteAclsRequestData.DeleteAclsFilter()
                                        .setResourceTypeFilter(ANY)
                                        .setResourceNameFilter(null)
                                        .setPrincipalFilter("User:unused")
                                        .setHostFilter(null)
                                        .setOperation(ANY)
                                        .setPermissionType(ANY)));
    }

    private static ApiMessage describeQuotas() {
        return new DescribeClientQuotasRequestData();
    }

    private static ApiMessage alterQuotas() {
        return new AlterClientQuotasRequestData()
                .setEntries(
                        List.of(
                                new AlterClientQuotasRequestData.EntryData()
                                        .setEntity(
                                                List.of(
                                                        new AlterClientQuotasRequestData
                                                                        .EntityData()
                                                                .setEntityType("user")
                                                                .setEntityName("unused")))
                                        .setOps(
                                                List.of(
                                                        new AlterClientQuotasRequestData.OpData()
                                                                .setKey("producer_byte_rate")
                                                                .setValue(1)))));
    }

    private static ApiMessage describeUsers() {
        return new DescribeUserScramCredentialsRequestData().setUsers(null);
    }

    private static ApiMessage alterUsers() {
        return new AlterUserScramCredentialsRequestData()
                .setDeletions(
                        List.of(
                                new AlterUserScramCredentialsRequestData.ScramCredentialDeletion()
                                        .setName("unused")
                                        .setMechanism(
                                                ScramCodes.code(ScramMechanism.SCRAM_SHA_256))));
    }
}
