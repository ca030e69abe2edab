package io.kq.broker.doubles;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionSummary;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.PartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;

/** An image that the test changes; subscribers are told on the test's thread. */
public final class HandMadeMetadata implements MetadataSource {

    private final List<MetadataSubscriber> subscribers = new ArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile Controller controller = Controller.NONE;
    private long nextTopic = 1;

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public Controller controller() {
        return controller;
    }

    /** Subscribers are not told. */
    public void controller(int nodeId) {
        controller = new Controller(nodeId, 1);
    }

    @Override
    public synchronized AutoCloseable subscribe(MetadataSubscriber subscriber) {
        subscribers.add(subscriber);
        subscriber.onUpdate(MetadataDelta.between(MetadataImage.EMPTY, image));
        return () -> unsubscribe(subscriber);
    }

    private synchronized void unsubscribe(MetadataSubscriber subscriber) {
        subscribers.remove(subscriber);
    }

    @Override
    public AutoCloseable subscribeController(ControllerSubscriber subscriber) {
        subscriber.onController(Controller.NONE);
        return () -> {};
    }

    private synchronized void change(UnaryOperator<MetadataImage> change) {
        MetadataImage before = image;
        image = change.apply(before);
        MetadataDelta delta = MetadataDelta.between(before, image);
        List.copyOf(subscribers).forEach(s -> s.onUpdate(delta));
    }

    /** A broker without a session. */
    public void down(int id) {
        broker(id, 1, 1, true, "");
    }

    /** A broker that clients reach at {@code host:port}. */
    public void broker(int id, int port, long brokerEpoch) {
        broker(id, port, brokerEpoch, false, "");
    }

    /** A broker in its first epoch, in a rack. */
    public void brokerInRack(int id, int port, String rack) {
        broker(id, port, 1, false, rack);
    }

    private void broker(int id, int port, long brokerEpoch, boolean fenced, String rack) {
        BrokerImage broker =
                new BrokerImage(
                        id,
                        new UUID(id, brokerEpoch),
                        brokerEpoch,
                        List.of(
                                new BrokerImage.Endpoint(
                                        BrokerImage.CLIENT_LISTENER,
                                        "127.0.0.1",
                                        port,
                                        "PLAINTEXT")),
                        rack,
                        List.of(),
                        fenced,
                        false,
                        true,
                        "test",
                        0,
                        false,
                        false);
        change(i -> with(i, i.brokers().plus(id, broker), i.topics()));
    }

    /** A topic with one replica per partition, led by it; returns its id. */
    public UUID topic(String name, Map<String, String> configs, int... leaders) {
        return topic(name, configs, false, leaders);
    }

    /** The same for a topic that only nodes write to. */
    public UUID internalTopic(String name, int... leaders) {
        return topic(name, Map.of(), true, leaders);
    }

    /** Sets a config of a group. */
    public void groupConfig(String groupId, String name, String value) {
        MetadataRecord config =
                new MetadataRecord.GroupConfigChanged(groupId, name, Optional.of(value));
        change(i -> ImageTransition.applyStrictly(i, List.of(config)).after());
    }

    private synchronized UUID topic(
            String name, Map<String, String> configs, boolean internal, int[] leaders) {
        UUID id = new UUID(0x4000, nextTopic++);
        List<PartitionImage> partitions = new ArrayList<>();
        for (int leader : leaders) {
            partitions.add(
                    new PartitionImage(List.of(leader), List.of(leader), List.of(), leader, 0, 0));
        }
        TopicImage topic = new TopicImage(id, name, partitions, configs, internal, 0);
        change(i -> with(i, i.brokers(), i.topics().plus(name, topic)));
        return id;
    }

    /** Another leader, or {@link PartitionImage#NO_LEADER}, in the next epoch. */
    public void lead(String name, int index, int leader, List<Integer> replicas) {
        lead(name, index, leader, replicas, leader < 0 ? List.of() : List.of(leader));
    }

    /** The same, with members of the ISR. */
    public void lead(
            String name, int index, int leader, List<Integer> replicas, List<Integer> isr) {
        partition(name, index, leader, replicas, isr, 1, false);
    }

    /** An unclean election of {@code leader}, which becomes the only member of the ISR. */
    public void leadUncleanly(String name, int index, int leader, List<Integer> replicas) {
        partition(name, index, leader, replicas, List.of(leader), 1, true);
    }

    /** The partition's only replica is being moved from one broker to another. */
    public void reassign(String name, int index, int from, int to) {
        List<Integer> old = List.of(from);
        PartitionImage before = image.topic(name).orElseThrow().partitions().get(index);
        PartitionState moving =
                new PartitionState(
                        List.of(to, from),
                        old,
                        List.of(),
                        from,
                        before.leaderEpoch() + 1,
                        before.partitionEpoch() + 1,
                        List.of(to),
                        old,
                        List.of(),
                        0,
                        0,
                        0);
        MetadataRecord changed =
                new PartitionChanged(image.topic(name).orElseThrow().id(), index, moving);
        change(i -> ImageTransition.applyStrictly(i, List.of(changed)).after());
    }

    /** The controller records that the present leader commits late. */
    public void commitLate(String name, int index) {
        TopicImage topic = image.topic(name).orElseThrow();
        PartitionImage next =
                new PartitionChange(topic.partitions().get(index)).commitsLate().build();
        MetadataRecord changed = new PartitionChanged(topic.id(), index, next.toState());
        change(i -> ImageTransition.applyStrictly(i, List.of(changed)).after());
    }

    /** Another ISR in the same leader epoch. */
    public void isr(String name, int index, List<Integer> isr) {
        PartitionImage old = image.topic(name).orElseThrow().partitions().get(index);
        partition(name, index, old.leader(), old.replicas(), isr, 0, false);
    }

    private void partition(
            String name,
            int index,
            int leader,
            List<Integer> replicas,
            List<Integer> isr,
            int epochs,
            boolean unclean) {
        change(i -> {
            TopicImage topic = i.topic(name).orElseThrow();
            List<PartitionImage> partitions = new ArrayList<>(topic.partitions());
            PartitionImage old = partitions.get(index);
            partitions.set(
                    index,
                    new PartitionImage(
                            replicas,
                            isr,
                            List.of(),
                            leader,
                            old.leaderEpoch() + epochs,
                            old.partitionEpoch() + 1,
                            List.of(),
                            List.of(),
                            List.of(),
                            unclean ? old.leaderEpoch() + epochs : old.uncleanElectionEpoch(),
                            old.lateCommitEpoch(),
                            0));
            TopicImage changed =
                    new TopicImage(
                            topic.id(), name, partitions, topic.configs(), topic.internal(), 0);
            return with(i, i.brokers(), i.topics().plus(name, changed));
        });
    }

    /** The cluster is at this metadata version. It starts at the newest. */
    public void metadataVersion(int version) {
        MetadataRecord level = new FeatureLevelChanged(FeatureLevel.METADATA, version);
        change(i -> ImageTransition.applyStrictly(i, List.of(level)).after());
    }

    /** Applies any record. */
    public void apply(MetadataRecord record) {
        change(i -> ImageTransition.applyStrictly(i, List.of(record)).after());
    }

    /** The topic is gone. */
    public void delete(String name) {
        change(i -> with(i, i.brokers(), i.topics().minus(name)));
    }

    private static MetadataImage with(
            MetadataImage old,
            PSortedMap<Integer, BrokerImage> brokers,
            PSortedMap<String, TopicImage> topics) {
        PMap<UUID, String> names = HashTreePMap.empty();
        for (TopicImage topic : topics.values()) {
            names = names.plus(topic.id(), topic.name());
        }
        return new MetadataImage(
                old.index() + 1,
                1,
                old.cluster(),
                brokers,
                topics,
                names,
                PartitionSummary.of(topics),
                old.nextProducerId(),
                old.voters(),
                old.coordination(),
                old.acls(),
                old.brokerConfigs(),
                old.groupConfigs(),
                old.quotas(),
                old.users(),
                old.balancer(),
                old.tiers(),
                old.mirrors(),
                old.requests());
    }
}
