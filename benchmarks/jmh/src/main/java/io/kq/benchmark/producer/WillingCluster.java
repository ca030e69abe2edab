package io.kq.benchmark.producer;

import io.kq.client.batch.OutgoingBatch;
import io.kq.client.batch.ProduceLink;
import io.kq.client.batch.ProduceLinks;
import io.kq.client.batch.ProducerIdentity;
import io.kq.client.batch.ProducerIds;
import io.kq.client.metadata.ClusterSnapshot;
import io.kq.client.metadata.MetadataFeed;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.PartitionLeader;
import io.kq.client.metadata.TopicView;
import io.kq.runtime.EventLoop;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** One node with one topic that takes every batch at once and looks at none. On the loop. */
final class WillingCluster implements ProduceLinks, ProducerIds, MetadataFeed {

    static final String TOPIC = "t";
    static final NodeAddress ADDRESS = new NodeAddress("node", 9092);

    private final EventLoop loop;
    private final ClusterSnapshot snapshot;

    WillingCluster(EventLoop loop, int partitions) {
        this.loop = loop;
        List<PartitionLeader> leaders = Collections.nCopies(partitions, new PartitionLeader(0, 0));
        this.snapshot =
                ClusterSnapshot.of(
                        "cluster",
                        1,
                        Map.of(0, ADDRESS),
                        List.of(new TopicView(TOPIC, new UUID(1, 1), leaders, List.of(), 0)),
                        List.of());
    }

    @Override
    public Subscription watch(
            NodeAddress node, Set<String> topics, MetadataFeed.Listener listener) {
        loop.submit(() -> listener.onSnapshot(snapshot));
        return () -> {};
    }

    @Override
    public CompletableFuture<ProducerIdentity> next() {
        return CompletableFuture.completedFuture(new ProducerIdentity(1, (short) 0));
    }

    @Override
    public ProduceLink open(NodeAddress node, ProduceLink.Listener listener) {
        loop.submit(listener::onReady);
        return new Link(listener);
    }

    private final class Link implements ProduceLink {

        private final ProduceLink.Listener listener;
        private long offset;

        Link(ProduceLink.Listener listener) {
            this.listener = listener;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(List<OutgoingBatch> batches) {
            for (OutgoingBatch batch : batches) {
                long baseOffset = offset++;
                loop.submit(() -> listener.onAccepted(batch.correlationId(), baseOffset, false));
            }
        }

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }
}
