package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsResponseData;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsResponseData;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.Capability;
import io.kq.runtime.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamsApisTest {
    private final InMemoryGroups groups = new InMemoryGroups();
    private final GroupWire wire =
            new GroupWire(groups.requests(), RequestContext.internal("test", Clock.system()));

    @AfterEach
    void close() {
        groups.close();
    }

    private static Subtopology reading(String topic) {
        return new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(topic));
    }

    private static StreamsGroupHeartbeatRequestData join(Subtopology subtopology) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId("thread")
                .setProcessId("process")
                .setRebalanceTimeoutMs(600_000)
                .setTopology(
                        new StreamsGroupHeartbeatRequestData.Topology()
                                .setSubtopologies(List.of(subtopology)));
    }

    private StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) {
        return wire.call(request, 1, StreamsGroupHeartbeatResponseData.class);
    }

    private Errors outcome(StreamsGroupHeartbeatRequestData request) {
        return error(send(request).errorCode());
    }

    private StreamsGroupDescribeResponseData.DescribedGroup describe(int version) {
        var request = new StreamsGroupDescribeRequestData().setGroupIds(List.of("g"));
        return wire.call(request, version, StreamsGroupDescribeResponseData.class).groups().get(0);
    }

    @Test
    void onlyTheStreamsApisSeeAStreamsGroup() {
        assertThat(send(join(reading("a"))).activeTasks().get(0).partitions())
                .containsExactly(0, 1);

        assertThat(describe(0).groupState()).isEqualTo("Stable");
        assertThat(describe(1).members().get(0).processId()).isEqualTo("process");
        assertThat(wire.call(new ListGroupsRequestData(), 5, ListGroupsResponseData.class).groups())
                .extracting(ListGroupsResponseData.ListedGroup::groupType)
                .containsExactly("streams");
        var asConsumer = new ConsumerGroupDescribeRequestData().setGroupIds(List.of("g"));
        var asClassic = new DescribeGroupsRequestData().setGroups(List.of("g"));
        assertThat(
                        List.of(
                                wire.call(asConsumer, 1, ConsumerGroupDescribeResponseData.class)
                                        .groups()
                                        .get(0)
                                        .errorCode(),
                                wire.call(asClassic, 6, DescribeGroupsResponseData.class)
                                        .groups()
                                        .get(0)
                                        .errorCode(),
                                wire.heartbeat(GroupWire.consumerJoin("g")).errorCode()))
                .containsOnly(Errors.GROUP_ID_NOT_FOUND.code());
        assertThat(error(wire.join(GroupWire.joinRequest("g")).errorCode()))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void aClassicGroupWithMembersIsNotConverted() {
        wire.stable("g");
        assertThat(send(join(reading("a"))).errorMessage()).contains("group.protocol=classic");
        assertThat(error(describe(1).errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aMissingSourceTopicIsAStatus() {
        assertThat(send(join(reading("absent"))).status().get(0).statusDetail()).contains("absent");
        assertThat(describe(1).groupState()).isEqualTo("NotReady");
    }

    @Test
    void rejectsInvalidJoins() {
        CopartitionGroup outside = new CopartitionGroup().setSourceTopics(List.of((short) 1));
        assertThat(
                        List.of(
                                reading("__consumer_offsets"),
                                reading("not a name"),
                                reading("a").setSourceTopicRegex(List.of("b.*")),
                                reading("a").setCopartitionGroups(List.of(outside))))
                .extracting(subtopology -> outcome(join(subtopology)))
                .containsOnly(Errors.STREAMS_INVALID_TOPOLOGY);
        assertThat(
                        List.of(
                                join(reading("a")).setTopology(null),
                                join(reading("a")).setProcessId(null),
                                join(reading("a")).setMemberId(""),
                                join(reading("a")).setRebalanceTimeoutMs(-1),
                                join(reading("a")).setActiveTasks(List.of())))
                .extracting(this::outcome)
                .containsOnly(Errors.INVALID_REQUEST);
    }

    @Test
    void needsTheClustersUpgrade() {
        groups.metadataVersion(Capability.STREAMS_GROUPS.level() - 1);
        assertThat(outcome(join(reading("a")))).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }
}
