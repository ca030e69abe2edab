package io.kq.mirror.control;

import io.kq.broker.health.Finding;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.compare.Exposure;
import io.kq.mirror.schemas.SchemaSync;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.Leaders;
import io.kq.mirror.sync.LinkSync;
import io.kq.mirror.sync.Round;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorPartition.State;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.runtime.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What the controller knows of a mirror beside the metadata. Any thread. */
final class LinkStatus {

    private final LinkSync sync = new LinkSync(Exposure::among);
    private final SchemaSync schemas = new SchemaSync();
    private final DeviationWatch deviations = new DeviationWatch();
    private volatile List<String> problems = List.of();
    private volatile Map<TopicPartition, Long> sourceEnds = Map.of();
    private volatile List<Finding> findings = List.of();
    private volatile LateWrites late = LateWrites.NONE;
    private volatile Optional<String> staleSource = Optional.empty();

    SchemaSync schemas() {
        return schemas;
    }

    DeviationWatch deviations() {
        return deviations;
    }

    LinkSync sync() {
        return sync;
    }

    void setProblems(List<String> latest) {
        problems = latest;
    }

    /** An unavailable partition keeps its last known end. */
    void setSourceEnds(GroupSnapshot latest) {
        Map<TopicPartition, Long> ends = new HashMap<>(sourceEnds);
        ends.keySet().retainAll(latest.unavailable());
        ends.putAll(latest.ends());
        sourceEnds = ends;
    }

    /** Probes the source's brokers, and reports one that is cut off from its controller. */
    boolean isSourceCurrent(Round round) {
        Optional<String> cutOff = StaleBrokers.probe(round, round.target().topics()).cutOff();
        staleSource = cutOff;
        cutOff.ifPresent(round.report()::differs);
        return cutOff.isEmpty();
    }

    /** What the last probe found. */
    Optional<String> staleSource() {
        return staleSource;
    }

    LateWrites watchLateWrites(Round round) {
        LateWrites next = late.next(round);
        late = next;
        return next;
    }

    /** The partitions that have grown on the source since their cutover. */
    List<MirrorPartition> lateWrites() {
        return List.copyOf(late.partitions().values());
    }

    void setFindings(List<Finding> latest) {
        findings = latest;
    }

    List<Finding> findings() {
        return Stream.concat(findings.stream(), deviations.findings().stream()).toList();
    }

    /** Never blocks. */
    CompletableFuture<MirrorDescription> describe(
            MirrorLink link, MetadataImage image, Clock clock, Leaders leaders) {
        List<TopicImage> topics = image.topicsOf(link.name());
        Losses losses = new Losses(image.mirrors(), link.name());
        return leaders.describeAll(
                        topics.stream().filter(TopicImage::isReadOnly).toList(), image.index())
                .thenApply(copies ->
                        new MirrorDescription(
                                link.name(),
                                link.sourceClusterId(),
                                link.state(),
                                link.selection(),
                                late.addTo(
                                        Stream.concat(copies.stream(), cutOver(topics).stream())
                                                .map(losses::recall)
                                                .map(this::withSourceEnd)
                                                .toList()),
                                problems,
                                sync.groupsAgeMillis(clock.nanoTime())));
    }

    /** A leader that does not fetch knows an old end, or none. */
    MirrorPartition withSourceEnd(MirrorPartition one) {
        if (late.reversed().contains(one.partition().topic())) {
            return one;
        }
        return one.withSourceEnd(
                Math.max(one.sourceEndOffset(), sourceEnds.getOrDefault(one.partition(), -1L)));
    }

    /** The partitions of the writable ones among these topics, at their cutover offsets. */
    static List<MirrorPartition> cutOver(List<TopicImage> topics) {
        List<MirrorPartition> partitions = new ArrayList<>();
        for (TopicImage topic : topics) {
            MirroredTopic mirrored = topic.mirror().orElseThrow();
            boolean promoted = mirrored.state() == MirroredTopic.State.PROMOTED;
            for (int i = 0; i < mirrored.cutoverOffsets().size(); i++) {
                long end = mirrored.cutoverOffsets().get(i);
                partitions.add(
                        new MirrorPartition(
                                new TopicPartition(topic.name(), i),
                                promoted ? State.PROMOTED : State.FAILED_OVER,
                                end,
                                end,
                                promoted ? end : -1,
                                promoted ? 0 : -1,
                                ""));
            }
        }
        return partitions;
    }
}
