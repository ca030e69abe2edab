package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.commitRequest;
import static io.kq.broker.kafka.group.GroupWire.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetDeleteResponseData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.acl.AclOperation;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** OffsetCommit, OffsetFetch and OffsetDelete at every version. */
class OffsetApisTest {

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final RequestContext root = policy.context(TestPolicy.ROOT);
    private final GroupWire wire = new GroupWire(groups, root);
    private final GroupWire ann = new GroupWire(groups, policy.context("ann"));
    private final GroupWire elsewhere = new GroupWire(node.requestsOn(1), root);

    /** One partition of a fetch, or the error of its whole group. */
    private record Fetched(long offset, int leaderEpoch, String metadata, Errors error) {
        static Fetched none(Errors error) {
            return new Fetched(-1, -1, "", error);
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<PartitionOffset> stored(String groupId) {
        return groups.offsets().fetch(root, groupId, List.of()).join();
    }

    @TestFactory
    Stream<DynamicTest> commitsAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.OFFSET_COMMIT,
                (version, group) -> {
                    OffsetCommitRequestData commit = commitRequest(group, "a", 7);
                    assertThat(wire.commit(commit, version)).isEqualTo(Errors.NONE);
                    PartitionOffset stored = stored(group).get(0);
                    assertThat(stored.offset()).isEqualTo(7);
                    assertThat(stored.metadata()).isEqualTo("note");
                    assertThat(stored.leaderEpoch()).isEqualTo(version >= 6 ? 15 : -1);

                    assertThat(wire.commit(commitRequest(group, "missing", 1), version))
                            .isEqualTo(
                                    version >= 10
                                            ? Errors.UNKNOWN_TOPIC_ID
                                            : Errors.UNKNOWN_TOPIC_OR_PARTITION);
                    assertThat(wire.commit(commitRequest("", "a", 1), version))
                            .isEqualTo(Errors.NONE);
                    assertThat(wire.commit(commitRequest("a\nb", "a", 1), version))
                            .isEqualTo(Errors.INVALID_GROUP_ID);
                    assertThat(elsewhere.commit(commit, version)).isEqualTo(Errors.NOT_COORDINATOR);
                    assertThat(ann.commit(commit, version))
                            .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
                    policy.allow("ann", AclOperation.READ, Resource.group(group));
                    assertThat(ann.commit(commit, version))
                            .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
                });
    }

    @Test
    void invalidPartitionsDoNotStopTheOthers() {
        OffsetCommitRequestData request = commitRequest("g", "a", 7);
        List<OffsetCommitRequestPartition> partitions = request.topics().get(0).partitions();
        partitions.add(
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(1)
                        .setCommittedMetadata("x".repeat(4097)));
        partitions.add(new OffsetCommitRequestPartition().setPartitionIndex(2));
        partitions.add(new OffsetCommitRequestPartition().setPartitionIndex(-1));
        assertThat(
                        wire.call(request, 9, OffsetCommitResponseData.class)
                                .topics()
                                .get(0)
                                .partitions())
                .extracting(partition -> error(partition.errorCode()))
                .containsExactly(
                        Errors.NONE,
                        Errors.OFFSET_METADATA_TOO_LARGE,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(stored("g")).hasSize(1);
    }

    @Test
    void grpcCallersGetTheLogStartForEarliestAndNoOtherNegativeOffset() {
        node.logStart(OptionalLong.of(40));
        wire.commit("g", "a", -2);
        wire.commit("g", "b", -1);

        assertThat(stored("g"))
                .extracting(PartitionOffset::offset, PartitionOffset::leaderEpoch)
                .containsExactly(tuple(40L, -1));
        assertThat(groups.admin().describe(root, "g").join().offsets()).isEqualTo(stored("g"));

        node.logStart(OptionalLong.empty());
        assertThat(groups.admin().describe(root, "g").join().offsets())
                .extracting(PartitionOffset::offset)
                .containsExactly(0L);
    }

    @Test
    void earliestIsStoredAsTheLogStartBeforeTheUpgrade() {
        node.metadataVersion(FeatureLevel.METADATA_SCALE);
        node.logStart(OptionalLong.of(40));
        wire.commit("g", "a", -2);
        node.logStart(OptionalLong.empty());

        assertThat(fetchedByKafka("g")).containsExactly(40L);
        assertThat(wire.commit(commitRequest("g", "a", -2), 8))
                .isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void negativeOffsetClearsThePartitionBeforeTheUpgradeUnlessTheCommitIsFenced() {
        node.metadataVersion(FeatureLevel.METADATA_SCALE);
        wire.commit("g", "a", 7);
        JoinGroupResponseData member = wire.stable("g");
        OffsetCommitRequestData clear = commitRequest("g", "a", -1);
        assertThat(wire.commit(clear, 8)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(stored("g")).hasSize(1);
        clear.setMemberId(member.memberId()).setGenerationIdOrMemberEpoch(member.generationId());
        assertThat(wire.commit(clear, 8)).isEqualTo(Errors.NONE);
        assertThat(stored("g")).isEmpty();
    }

    @Test
    void negativeOffsetIsReturnedAsItWasCommitted() {
        wire.commit("g", "a", 7);
        for (long offset : List.of(-2L, -1L, Long.MIN_VALUE)) {
            assertThat(wire.commit(commitRequest("g", "a", offset), 8)).isEqualTo(Errors.NONE);
            assertThat(fetchedByKafka("g")).containsExactly(offset);
        }
    }

    private List<Long> fetchedByKafka(String groupId) {
        OffsetFetchRequestData request =
                new OffsetFetchRequestData().setGroupId(groupId).setTopics(null);
        return fetch(wire, request, 7).stream().map(Fetched::offset).toList();
    }

    @Test
    void membersCommitAndFetchOnlyInAValidEpoch() {
        int epoch = wire.heartbeat(GroupWire.consumerJoin("g")).memberEpoch();
        OffsetCommitRequestData commit = commitRequest("g", "a", 7).setMemberId("m");
        assertThat(wire.commit(commit.setGenerationIdOrMemberEpoch(epoch), 9))
                .isEqualTo(Errors.NONE);
        assertThat(wire.commit(commit.setGenerationIdOrMemberEpoch(epoch + 1), 9))
                .isEqualTo(Errors.STALE_MEMBER_EPOCH);

        BiFunction<String, Integer, Errors> fetch =
                (member, memberEpoch) -> {
                    OffsetFetchRequestData request = fetchRequest("g", null, 9);
                    request.groups().get(0).setMemberId(member).setMemberEpoch(memberEpoch);
                    return fetch(wire, request, 9).get(0).error();
                };
        assertThat(fetch.apply("m", epoch)).isEqualTo(Errors.NONE);
        assertThat(fetch.apply("m", epoch + 1)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(fetch.apply("other", epoch)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @TestFactory
    Stream<DynamicTest> fetchesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.OFFSET_FETCH,
                (version, group) -> {
                    OffsetFetchRequestData request =
                            fetchRequest(group, List.of(1, 0, -1), version);
                    Fetched none = Fetched.none(Errors.NONE);
                    assertThat(fetch(wire, request, version)).containsExactly(none, none, none);

                    wire.commit(group, "a", 7);
                    Fetched committed = new Fetched(7, version >= 5 ? 15 : -1, "note", Errors.NONE);
                    assertThat(fetch(wire, request, version))
                            .containsExactly(none, committed, none);
                    if (version >= 2) {
                        assertThat(fetch(wire, fetchRequest(group, null, version), version))
                                .containsExactly(committed);
                    }

                    assertThat(fetch(elsewhere, request, version))
                            .containsOnly(Fetched.none(Errors.NOT_COORDINATOR));
                    assertThat(fetch(ann, request, version))
                            .containsOnly(Fetched.none(Errors.GROUP_AUTHORIZATION_FAILED));
                    policy.allow("ann", AclOperation.DESCRIBE, Resource.group(group));
                    assertThat(fetch(ann, request, version))
                            .containsOnly(Fetched.none(Errors.TOPIC_AUTHORIZATION_FAILED));
                });
    }

    /** For partitions of topic {@code a}, or with null for all that the group has. */
    private static OffsetFetchRequestData fetchRequest(
            String group, @Nullable List<Integer> partitions, int version) {
        if (version < 8) {
            return new OffsetFetchRequestData()
                    .setGroupId(group)
                    .setTopics(
                            partitions == null
                                    ? null
                                    : List.of(
                                            new OffsetFetchRequestTopic()
                                                    .setName("a")
                                                    .setPartitionIndexes(partitions)));
        }
        OffsetFetchRequestTopics topic =
                new OffsetFetchRequestTopics()
                        .setName("a")
                        .setTopicId(Fields.toKafka(InMemoryGroups.A));
        return new OffsetFetchRequestData()
                .setGroups(
                        List.of(
                                new OffsetFetchRequestGroup()
                                        .setGroupId(group)
                                        .setTopics(
                                                partitions == null
                                                        ? null
                                                        : List.of(
                                                                topic.setPartitionIndexes(
                                                                        partitions)))));
    }

    private static List<Fetched> fetch(
            GroupWire from, OffsetFetchRequestData request, int version) {
        OffsetFetchResponseData response =
                from.call(request, version, OffsetFetchResponseData.class);
        Errors error =
                error(version < 8 ? response.errorCode() : response.groups().get(0).errorCode());
        if (error != Errors.NONE) {
            return List.of(Fetched.none(error));
        }
        if (version < 8) {
            return response.topics().get(0).partitions().stream()
                    .map(p ->
                            new Fetched(
                                    p.committedOffset(),
                                    p.committedLeaderEpoch(),
                                    p.metadata(),
                                    error(p.errorCode())))
                    .toList();
        }
        return response.groups().get(0).topics().get(0).partitions().stream()
                .map(p ->
                        new Fetched(
                                p.committedOffset(),
                                p.committedLeaderEpoch(),
                                p.metadata(),
                                error(p.errorCode())))
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> deletesOffsetsOfTopicsThatNoMemberSubscribesTo() {
        return wire.everyVersion(
                ApiKeys.OFFSET_DELETE,
                (version, prefix) -> {
                    assertThat(delete(wire, prefix, version))
                            .containsExactly(Errors.GROUP_ID_NOT_FOUND);
                    for (String type : List.of("classic", "consumer", "connect")) {
                        wire.commit(prefix + type, "a", 1);
                        wire.commit(prefix + type, "b", 2);
                    }
                    wire.stable(prefix + "classic");
                    wire.heartbeat(GroupWire.consumerJoin(prefix + "consumer"));
                    wire.join(GroupWire.joinRequest(prefix + "connect").setProtocolType("connect"));

                    for (String group : List.of(prefix + "classic", prefix + "consumer")) {
                        assertThat(delete(ann, group, version))
                                .containsExactly(Errors.GROUP_AUTHORIZATION_FAILED);
                        assertThat(delete(wire, group, version))
                                .containsExactly(
                                        Errors.GROUP_SUBSCRIBED_TO_TOPIC,
                                        Errors.NONE,
                                        Errors.UNKNOWN_TOPIC_OR_PARTITION);
                        assertThat(stored(group))
                                .extracting(PartitionOffset::offset)
                                .containsExactly(1L);
                    }
                    assertThat(delete(wire, prefix + "connect", version))
                            .containsExactly(Errors.NON_EMPTY_GROUP);
                });
    }

    private static List<Errors> delete(GroupWire from, String group, int version) {
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
        for (String topic : List.of("a", "b", "missing")) {
            request.topics()
                    .add(
                            new OffsetDeleteRequestTopic()
                                    .setName(topic)
                                    .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        }
        OffsetDeleteResponseData response =
                from.call(request, version, OffsetDeleteResponseData.class);
        return response.errorCode() != 0
                ? List.of(error(response.errorCode()))
                : response.topics().stream()
                        .map(topic -> error(topic.partitions().find(0).errorCode()))
                        .toList();
    }
}
