package io.kq.system.hostile;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.hostile.StoreFiller.WIDE_PARTITIONS;
import static io.kq.system.hostile.StoreFiller.WIDE_TOPIC;
import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.hostile.KafkaSocket.Frame;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Fills what consumers and share groups keep on a node.
 *
 * @param isFull by the name of a store, for those that slow clients down instead of rejecting them
 */
record ConsumerStoreFiller(StoreFiller filler, Predicate<String> isFull) {

    /** The share groups that hold records. */
    static final List<String> WORKERS = List.of("workers-0", "workers-1", "workers-2");

    private void untilFull(String store, IntConsumer step) {
        AtomicInteger steps = new AtomicInteger();
        eventually(
                store + " is full",
                Duration.ofSeconds(90),
                () -> {
                    step.accept(steps.getAndIncrement());
                    return isFull.test(store);
                });
    }

    void groupConfigs() {
        filler.untilKafkaRejects(
                1,
                1,
                step -> {
                    var request = new IncrementalAlterConfigsRequestData();
                    range(step * 200, (step + 1) * 200)
                            .forEach(i -> request.resources().add(groupConfig(i)));
                    return request;
                });
    }

    private static AlterConfigsResource groupConfig(int number) {
        AlterConfigsResource group =
                new AlterConfigsResource()
                        .setResourceType(ConfigResource.Type.GROUP.id())
                        .setResourceName(StoreFiller.name(number, 249));
        group.configs()
                .add(new AlterableConfig().setName("share.auto.offset.reset").setValue("earliest"));
        return group;
    }

    /** A connection has one session. */
    void fetchSessions(Supplier<KafkaSocket> connections) {
        var topic = new FetchRequestData.FetchTopic().setTopic(WIDE_TOPIC);
        range(0, WIDE_PARTITIONS)
                .forEach(i ->
                        topic.partitions()
                                .add(new FetchRequestData.FetchPartition().setPartition(i)));
        Frame open =
                Frame.of(new FetchRequestData().setSessionEpoch(0).setTopics(List.of(topic)), 12);
        untilFull(
                "fetch_sessions",
                step ->
                        range(0, 35)
                                .forEach(i ->
                                        assertThat(connections.get().call(open))
                                                .containsOnlyKeys(Errors.NONE)));
    }

    /** Members of {@link #WORKERS} take the topic's records and never acknowledge them. */
    void shareRecords(String topic, Uuid topicId, int partitionCount) {
        WORKERS.forEach(group -> start(group, topic, partitionCount));
        untilFull(
                "share_records",
                epoch -> WORKERS.forEach(group -> fetch(group, 0, epoch, topicId, partitionCount)));
    }

    /** Each also stores a state. More states than these need the partitions to unload first. */
    void sharePartitions(Uuid wideTopicId) {
        untilFull(
                "share_partitions",
                step -> {
                    start("loaded-" + step, WIDE_TOPIC, WIDE_PARTITIONS);
                    fetch("loaded-" + step, 0, 0, wideTopicId, WIDE_PARTITIONS);
                });
    }

    void shareSessions() {
        assertThat(
                        range(0, 10_000)
                                .mapToObj(i -> fetch("idle", i, 0, Uuid.ZERO_UUID, 0))
                                .anyMatch(errors ->
                                        errors.containsKey(Errors.SHARE_SESSION_LIMIT_REACHED)))
                .isTrue();
        assertThat(isFull).accepts("share_sessions");
    }

    private void start(String group, String topic, int partitionCount) {
        AlterShareOffsetsRequest.Builder request =
                AlterShareOffsetsRequest.newBuilder().setGroup(group);
        range(0, partitionCount)
                .forEach(i -> request.addOffsetsBuilder().setTopic(topic).setPartition(i));
        var _ =
                ShareGroupServiceGrpc.newBlockingStub(filler.channel())
                        .alterShareOffsets(request.build());
    }

    private Map<Errors, Integer> fetch(
            String group, int member, int epoch, Uuid topicId, int partitionCount) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        range(0, partitionCount)
                .forEach(i ->
                        topic.partitions()
                                .add(
                                        new ShareFetchRequestData.FetchPartition()
                                                .setPartitionIndex(i)));
        ShareFetchRequestData request =
                new ShareFetchRequestData()
                        .setGroupId(group)
                        .setMemberId(new Uuid(1, member).toString())
                        .setShareSessionEpoch(epoch)
                        .setMaxRecords(100_000);
        request.topics().add(topic);
        return filler.kafka().call(Frame.of(request, 1));
    }
}
