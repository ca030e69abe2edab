package io.kq.metadata.image;

import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.BrokerDemotionChanged;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerShuttingDown;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.CoordinationFounded;
import io.kq.metadata.record.MetadataRecord.CoordinatorChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.metadata.record.MetadataRecord.RequestAnswered;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.VotersChanged;
import io.kq.metadata.record.SignOutChanged;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * Converts between an image and its snapshot, which is the sequence of records that rebuilds it.
 * The log, snapshot files and the metadata feed thus share one format. Equal images give the same
 * records in the same order.
 */
public final class ImageRecords {

    private ImageRecords() {}

    /** Returns the records that rebuild {@code image}, generated lazily. */
    public static Iterator<MetadataRecord> of(MetadataImage image) {
        Stream<MetadataRecord> head = head(image);
        Stream<MetadataRecord> brokers =
                image.brokers().values().stream().flatMap(ImageRecords::broker);
        Stream<MetadataRecord> topics = image.topics().values().stream().map(ImageRecords::topic);
        Stream<MetadataRecord> acls = image.acls().bindings().stream().map(AclCreated::new);
        Stream<MetadataRecord> requests =
                image.requests().entrySet().stream()
                        .map(e ->
                                new RequestAnswered(
                                        e.getKey(),
                                        e.getValue().result(),
                                        e.getValue().atMillis()));
        return concatenate(
                List.of(
                        head,
                        brokers,
                        image.brokerConfigs().toRecords(),
                        image.groupConfigs().toRecords(),
                        topics,
                        image.balancer().toRecords(),
                        image.tiers().toRecords(),
                        image.mirrors().toRecords(image.topics().values()),
                        acls,
                        image.acls().groups().memberships().stream()
                                .map(one -> new MembershipChanged(one, true)),
                        image.quotas().toRecords(),
                        image.users().toRecords(),
                        image.users().signOuts().values().stream()
                                .map(one -> new SignOutChanged(one, true)),
                        requests));
    }

    /**
     * Concatenates lazily. The iterator of a {@code flatMap} would buffer a whole section, such as
     * all topics.
     */
    private static Iterator<MetadataRecord> concatenate(
            List<Stream<? extends MetadataRecord>> sections) {
        Iterator<Stream<? extends MetadataRecord>> remaining = sections.iterator();
        return new Iterator<>() {
            private Iterator<? extends MetadataRecord> section = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!section.hasNext() && remaining.hasNext()) {
                    section = remaining.next().iterator();
                }
                return section.hasNext();
            }

            @Override
            public MetadataRecord next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return section.next();
            }
        };
    }

    /**
     * Rebuilds an image from its snapshot records.
     *
     * @throws IllegalArgumentException if they are not a valid snapshot
     */
    public static MetadataImage restore(List<MetadataRecord> records, long index, long term) {
        return ImageTransition.applyStrictly(MetadataImage.EMPTY, records).after().at(index, term);
    }

    private static Stream<MetadataRecord> head(MetadataImage image) {
        Stream.Builder<MetadataRecord> head = Stream.builder();
        MetadataImage.ClusterInfo cluster = image.cluster();
        if (!cluster.id().isEmpty()) {
            head.add(
                    new ClusterCreated(
                            cluster.id(),
                            cluster.createdAtMillis(),
                            cluster.coordinationShardCount(),
                            cluster.lastBatchSequence(),
                            cluster.terms()));
        }
        cluster.featureLevels()
                .forEach((feature, level) -> head.add(new FeatureLevelChanged(feature, level)));
        if (image.nextProducerId() > 0) {
            // The image does not record which broker received the last block.
            head.add(new ProducerIdsAllocated(image.nextProducerId(), 0, 0));
        }
        if (image.voters().version() > 0) {
            head.add(new VotersChanged(image.voters()));
        }
        if (!image.coordination().founders().isEmpty()) {
            head.add(new CoordinationFounded(image.coordination().founders()));
        }
        image.coordination()
                .coordinators()
                .forEach((shard, leader) ->
                        head.add(new CoordinatorChanged(shard, leader.nodeId(), leader.term())));
        return head.build();
    }

    private static Stream<MetadataRecord> broker(BrokerImage broker) {
        MetadataRecord registered =
                new BrokerRegistered(
                        broker.id(),
                        broker.incarnationId(),
                        broker.brokerEpoch(),
                        broker.endpoints().stream().map(BrokerImage.Endpoint::toRecord).toList(),
                        broker.rack(),
                        broker.directoryIds(),
                        broker.cleanShutdown(),
                        broker.version(),
                        broker.stateSinceMillis(),
                        broker.controllerOnly());
        Stream.Builder<MetadataRecord> records = Stream.builder();
        records.add(registered);
        if (broker.demoted()) {
            records.add(new BrokerDemotionChanged(broker.id(), broker.brokerEpoch(), true));
        }
        if (broker.shuttingDown()) {
            records.add(
                    new BrokerShuttingDown(
                            broker.id(), broker.brokerEpoch(), broker.stateSinceMillis()));
        }
        if (!broker.fenced()) {
            records.add(
                    new BrokerUnfenced(
                            broker.id(), broker.brokerEpoch(), broker.stateSinceMillis()));
        }
        return records.build();
    }

    private static MetadataRecord topic(TopicImage topic) {
        return new TopicCreated(
                topic.id(),
                topic.name(),
                topic.partitions().stream().map(PartitionImage::toState).toList(),
                topic.configs(),
                topic.internal(),
                topic.createdAtMillis());
    }
}
