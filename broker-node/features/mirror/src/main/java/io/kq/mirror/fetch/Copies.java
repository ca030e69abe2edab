package io.kq.mirror.fetch;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The mirror partitions that this node leads. Any thread; methods may block on logs. */
public final class Copies {

    private final LocalBroker localBroker;
    private final Map<PartitionLeader, PartitionCopy> byLeader = new ConcurrentHashMap<>();

    public Copies(LocalBroker localBroker) {
        this.localBroker = localBroker;
    }

    /** Those of one topic; none unless it is read-only. */
    List<PartitionCopy> of(TopicImage topic, MetadataImage image) {
        List<PartitionCopy> copies = new ArrayList<>();
        if (topic.isReadOnly()) {
            MirroredTopic mirrored = topic.mirror().orElseThrow();
            MirrorLink link = image.mirrors().require(mirrored.mirror());
            for (PartitionLeader leader : leaders(topic)) {
                PartitionCopy copy =
                        byLeader.computeIfAbsent(
                                leader, led -> new PartitionCopy(localBroker, led, link, mirrored));
                TopicIdPartition id = leader.log().partition();
                copy.update(
                        link,
                        image.mirrors().note(link.name(), MirrorNotes.stop(id)),
                        image.mirrors().note(link.name(), MirrorNotes.matched(id)).isPresent());
                copies.add(copy);
            }
        }
        return copies;
    }

    private List<PartitionLeader> leaders(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .filter(index -> topic.partitions().get(index).leader() == localBroker.nodeId())
                .boxed()
                .flatMap(index -> leader(topic, index).stream())
                .toList();
    }

    private Optional<PartitionLeader> leader(TopicImage topic, int index) {
        try {
            return Optional.of(
                            localBroker
                                    .partitions()
                                    .leaderOf(new TopicIdPartition(topic.id(), index)))
                    .filter(leader ->
                            leader.leaderEpoch() == topic.partitions().get(index).leaderEpoch());
        } catch (RejectedException notLeadingYet) {
            return Optional.empty();
        }
    }

    /**
     * Also completes a failover's aborts, which must not wait for a thread that the source can
     * block.
     */
    public List<MirrorPartition> describe(TopicImage topic, MetadataImage image) {
        if (!topic.isReadOnly()) {
            return leaders(topic).stream().map(Copies::writable).toList();
        }
        List<PartitionCopy> copies = of(topic, image);
        copies.forEach(PartitionCopy::abortIfFailingOver);
        return copies.stream().map(PartitionCopy::status).toList();
    }

    /** PROMOTED once the leader accepts writes. */
    private static MirrorPartition writable(PartitionLeader leader) {
        Watermarks marks = leader.reads().committedWatermarks();
        boolean rejects = leader.log().mirror().filter(MirroredTopic::isReadOnly).isPresent();
        return new MirrorPartition(
                leader.partition(),
                rejects ? MirrorPartition.State.SEALED : MirrorPartition.State.PROMOTED,
                marks.highWatermark(),
                marks.lastStableOffset(),
                -1,
                0,
                "");
    }

    /** Forgets the partitions that have moved or become writable, and measures the others. */
    public List<MirrorMetrics.Sample> sample() {
        byLeader.keySet()
                .removeIf(leader ->
                        !leader.isLeading()
                                || localBroker
                                        .image()
                                        .topic(leader.topicId())
                                        .filter(TopicImage::isReadOnly)
                                        .isEmpty());
        MetadataImage image = localBroker.image();
        List<MirrorMetrics.Sample> samples = new ArrayList<>();
        for (String mirror : image.mirrors().links().keySet()) {
            List<MirrorPartition> led =
                    image.topicsOf(mirror).stream()
                            .flatMap(topic -> of(topic, image).stream())
                            .map(PartitionCopy::status)
                            .toList();
            samples.add(
                    new MirrorMetrics.Sample(
                            mirror,
                            led.stream().mapToLong(one -> Math.max(0, one.lag())).sum(),
                            led.stream().mapToLong(MirrorPartition::lagMillis).reduce(0, Math::max),
                            led.stream()
                                    .filter(one -> one.state() == MirrorPartition.State.STOPPED)
                                    .count()));
        }
        return samples;
    }
}
