package io.kq.broker.restore;

import io.kq.broker.partition.isr.IsrProposals;
import io.kq.broker.tiering.TierPeers;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.IsrDecisions;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** The controller of a single node. Its decisions are the real ones, and commit at once. */
final class SimulatedMetadata implements MetadataSource, TierPeers, IsrProposals {
    private final List<MetadataSubscriber> subscribers = new ArrayList<>();
    private final ManualEventLoop loop;
    private final Clock clock;
    private final RandomSource random;
    private MetadataImage image;

    SimulatedMetadata(MetadataImage first, ManualEventLoop loop, Clock clock, RandomSource random) {
        this.image = first;
        this.loop = loop;
        this.clock = clock;
        this.random = random;
        apply(
                List.of(
                        new BrokerRegistered(
                                0, new UUID(0, 1), 1, List.of(), "", List.of(), true, "", 1, false),
                        new BrokerUnfenced(0, 1, 1)));
    }

    void apply(List<MetadataRecord> records) {
        if (!records.isEmpty()) {
            MetadataBatch batch =
                    new MetadataBatch(
                            1,
                            image.cluster().lastBatchSequence() + 1,
                            clock.epochMillis(),
                            records);
            MetadataDelta delta = ImageTransition.apply(image, batch, image.index() + 1, 1);
            image = delta.after();
            List.copyOf(subscribers).forEach(subscriber -> subscriber.onUpdate(delta));
        }
    }

    <R> R decide(BiFunction<MetadataImage, Turn, Decision<R>> decider) {
        Decision<R> decision = decider.apply(image, new Turn(clock.epochMillis(), 0, random));
        apply(decision.records());
        return decision.reply();
    }

    TopicIdPartition id(String topic) {
        return new TopicIdPartition(image.topic(topic).orElseThrow().id(), 0);
    }

    void create(String topic, Map<String, String> configs, boolean internal) {
        PartitionState state = new PartitionState(List.of(0), List.of(0), List.of(), 0, 0, 0);
        apply(
                List.of(
                        new TopicCreated(
                                random.nextUuid(),
                                topic,
                                List.of(state),
                                configs,
                                internal,
                                clock.epochMillis())));
    }

    /** Begins the next leader epoch. */
    void setLeader(String topic, int leader) {
        PartitionImage before = image.partition(id(topic)).orElseThrow();
        PartitionState after =
                new PartitionState(
                        List.of(0),
                        List.of(0),
                        List.of(),
                        leader,
                        before.leaderEpoch() + 1,
                        before.partitionEpoch() + 1);
        apply(List.of(new PartitionChanged(id(topic).topicId(), 0, after)));
    }

    @Override
    public CompletableFuture<List<Optional<RejectedException>>> propose(
            long brokerEpoch, List<IsrProposal> proposals) {
        AlterIsr request = new AlterIsr(0, brokerEpoch, proposals);
        return CompletableFuture.supplyAsync(
                () -> decide((current, _) -> new IsrDecisions().alter(request, current)),
                loop::submit);
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public AutoCloseable subscribe(MetadataSubscriber subscriber) {
        subscribers.add(subscriber);
        subscriber.onUpdate(MetadataDelta.between(MetadataImage.EMPTY, image));
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public MetadataSource.Controller controller() {
        throw new UnsupportedOperationException("the data plane does not ask");
    }

    @Override
    public AutoCloseable subscribeController(MetadataSource.ControllerSubscriber subscriber) {
        throw new UnsupportedOperationException("the data plane does not ask");
    }

    @Override
    public CompletableFuture<List<Optional<RejectedException>>> commit(CommitTiers commits) {
        return CompletableFuture.supplyAsync(
                () -> decide((now, turn) -> TierDecisions.commit(commits, now, turn)),
                loop::submit);
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersAt(
            int leaderId, TopicIdPartition partition, long offset) {
        throw new UnsupportedOperationException("there is no follower");
    }

    @Override
    public CompletableFuture<Boolean> whenApplied(Predicate<MetadataImage> condition) {
        CompletableFuture<Boolean> met = new CompletableFuture<>();
        loop.schedule(Duration.ofSeconds(5), () -> met.complete(condition.test(image)));
        return met;
    }
}
