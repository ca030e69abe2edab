package io.kq.client.rpc;

import io.kq.client.metadata.MetadataFeed;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.RejectedException;
import io.kq.v1.Broker;
import io.kq.v1.BrokerState;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens {@code ClusterService.WatchMetadata} streams. On the loop. */
public final class MetadataStreams implements MetadataFeed {

    private static final int PREFETCH = 4;

    private final ClientLoop loop;
    private final NodeChannels channels;

    public MetadataStreams(ClientLoop loop, NodeChannels channels) {
        this.loop = loop;
        this.channels = channels;
    }

    @Override
    public Subscription watch(NodeAddress node, Set<String> topics, Listener listener) {
        Watch watch = new Watch(node, listener);
        StreamCall<WatchMetadataRequest, WatchMetadataResponse> call =
                StreamCall.start(
                        loop, channels, node, ClusterServiceGrpc.getWatchMetadataMethod(), watch);
        watch.call = call;
        call.request(PREFETCH);
        call.send(request(topics));
        call.halfClose();
        return call::cancel;
    }

    /**
     * Nodes of version 0.1.0 ignore {@code exclude_topics} and take an empty list for all topics,
     * so a watch of no topic also names one that cannot exist.
     */
    static WatchMetadataRequest request(Set<String> topics) {
        return WatchMetadataRequest.newBuilder()
                .addAllTopics(topics.isEmpty() ? Set.of("") : topics)
                .setExcludeTopics(topics.isEmpty())
                .setSplitUpdates(true)
                .build();
    }

    private final class Watch implements StreamCall.Events<WatchMetadataResponse> {

        private final NodeAddress node;
        private final Listener listener;
        private StreamCall<WatchMetadataRequest, WatchMetadataResponse> call;

        /** The parts of an update whose last one has not arrived. */
        private WatchMetadataResponse.@Nullable Builder partial;

        @SuppressWarnings("NullAway.Init") // set before the first event
        Watch(NodeAddress node, Listener listener) {
            this.node = node;
            this.listener = listener;
        }

        @Override
        public void onReady() {}

        @Override
        public void onMessage(WatchMetadataResponse message) {
            call.request(1);
            if (partial == null && !message.getHasMore()) {
                onUpdate(message);
                return;
            }
            // Merging concatenates the topics.
            WatchMetadataResponse.Builder merged =
                    partial == null ? message.toBuilder() : partial.mergeFrom(message);
            partial = message.getHasMore() ? merged : null;
            if (partial == null) {
                onUpdate(merged.build());
            }
        }

        private void onUpdate(WatchMetadataResponse message) {
            long version = message.getVersion();
            switch (message.getUpdateCase()) {
                case SNAPSHOT -> {
                    listener.onSnapshot(ClusterMapping.snapshot(message.getSnapshot(), version));
                    heard(message.getSnapshot().getBrokersList());
                }
                case CHANGE -> {
                    listener.onChange(ClusterMapping.change(message.getChange(), version));
                    heard(message.getChange().getBrokersList());
                }
                case HEARTBEAT, UPDATE_NOT_SET -> listener.onHeartbeat(version);
            }
        }

        /** Of the node that tells it, its own connection says more. */
        private void heard(List<Broker> brokers) {
            Map<Integer, NodeAddress> addresses = ClusterMapping.nodes(brokers);
            for (Broker broker : brokers) {
                NodeAddress address = addresses.get(broker.getId());
                if (address != null && !address.equals(node)) {
                    channels.heard(
                            address,
                            broker.getBrokerEpoch(),
                            broker.getState() == BrokerState.BROKER_STATE_FENCED);
                }
            }
        }

        @Override
        public void onDropped(WatchMetadataResponse message) {}

        @Override
        public void onEnded(boolean wasReady, CallFailure failure) {
            RejectedException why = failure.rejection();
            if (why.code().isAboutCaller()) {
                listener.onRefused(why);
            } else {
                listener.onEnded(why.getMessage());
            }
        }
    }
}
