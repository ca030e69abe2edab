package io.kq.client.rpc;

import io.kq.client.fetch.FetchLink;
import io.kq.client.fetch.FetchLinks;
import io.kq.client.fetch.FetchMemory;
import io.kq.client.fetch.FetchedBatches;
import io.kq.client.fetch.ReadPosition;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.IncomingFrame;
import io.kq.protocol.rpc.LogMethods;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.FetchData;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.IsolationLevel;
import io.kq.v1.RecordFormat;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Opens {@code LogService.Fetch} streams. On the loop. */
public final class FetchStreams implements FetchLinks {

    /** Credit is the bound; this only keeps gRPC's own from being felt. */
    private static final int PREFETCH = 64;

    private final ClientLoop loop;
    private final NodeChannels channels;
    private final int partitionBytesMax;
    private final IsolationLevel isolation;

    public FetchStreams(
            ClientLoop loop, NodeChannels channels, int partitionBytesMax, boolean readCommitted) {
        this.loop = loop;
        this.channels = channels;
        this.partitionBytesMax = partitionBytesMax;
        this.isolation =
                readCommitted
                        ? IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED
                        : IsolationLevel.ISOLATION_LEVEL_UNSPECIFIED;
    }

    @Override
    public FetchLink open(NodeAddress node, FetchLink.Listener listener) {
        Link link = new Link(listener);
        StreamCall<FetchRequest, IncomingFrame<FetchData>> call =
                StreamCall.start(loop, channels, node, LogMethods.FETCH_CLIENT, link);
        link.call = call;
        call.request(PREFETCH);
        return link;
    }

    private final class Link implements FetchLink, StreamCall.Events<IncomingFrame<FetchData>> {

        private final Listener listener;
        private StreamCall<FetchRequest, IncomingFrame<FetchData>> call;
        private boolean readyTold;

        @SuppressWarnings("NullAway.Init") // set before the link is given to anyone
        Link(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void subscribe(
                int subscriptionId, TopicPartition partition, UUID topicId, ReadPosition from) {
            subscribe(subscriptionId, partition, topicId, from, "");
        }

        @Override
        public void subscribe(
                int subscriptionId,
                TopicPartition partition,
                UUID topicId,
                ReadPosition from,
                String rack) {
            FetchSubscription.Builder subscription =
                    FetchSubscription.newBuilder()
                            .setSubscriptionId(subscriptionId)
                            .setTopic(partition.topic())
                            .setPartition(partition.partition())
                            .setTopicId(TopicIds.toBytes(topicId))
                            .setOffset(from.offset())
                            .setFormat(RecordFormat.RECORD_FORMAT_PACKED)
                            .setIsolation(isolation)
                            .setRack(rack)
                            .setDirect(!rack.isEmpty())
                            .setMaxBytes(partitionBytesMax);
            if (from.leaderEpoch() >= 0) {
                subscription.setLeaderEpoch(from.leaderEpoch());
            }
            if (from.lastEpoch() >= 0) {
                subscription.setLastEpoch(from.lastEpoch());
            }
            call.send(FetchRequest.newBuilder().addSubscribe(subscription).build());
        }

        @Override
        public void unsubscribe(int subscriptionId) {
            call.send(FetchRequest.newBuilder().addUnsubscribeIds(subscriptionId).build());
        }

        @Override
        public void grant(long bytes) {
            call.send(FetchRequest.newBuilder().setCreditBytes(bytes).build());
        }

        @Override
        public void close() {
            call.cancel();
        }

        @Override
        public void onReady() {
            if (!readyTold) {
                readyTold = true;
                listener.onReady();
            }
        }

        @Override
        public void onMessage(IncomingFrame<FetchData> message) {
            call.request(1);
            if (Held.isFor(message)) {
                IncomingFrame.Part<FetchData> only = message.parts().get(0);
                tell(only.head(), new Held(message, only));
                return;
            }
            try (message) {
                for (IncomingFrame.Part<FetchData> part : message.parts()) {
                    FetchData head = part.head();
                    if (head.hasError()) {
                        listener.onRefused(
                                head.getSubscriptionId(),
                                RejectionCodec.fromProto(head.getError()));
                    } else {
                        tell(head, FetchedBatches.onHeap(part.packedCopy()));
                    }
                }
            }
        }

        private void tell(FetchData head, FetchedBatches data) {
            listener.onFetched(new Fetched(head.getSubscriptionId(), head.getNextOffset(), data));
        }

        @Override
        public void onDropped(IncomingFrame<FetchData> message) {
            message.close();
        }

        @Override
        public void onEnded(boolean wasReady, CallFailure failure) {
            listener.onClosed(wasReady, failure.rejection());
        }
    }

    /** The data of a message that has nothing else, in the transport's memory. */
    private record Held(IncomingFrame<FetchData> message, IncomingFrame.Part<FetchData> only)
            implements FetchedBatches {

        /**
         * Each message keeps up to a whole read of the socket, 512 KiB, from being used again: with
         * smaller ones a consumer that does not poll would hold many times its credit.
         */
        private static final int SIZE_BYTES_MIN = 128 << 10;

        /**
         * Whether it is worth it for this message; else its data is copied, and the message closed.
         */
        static boolean isFor(IncomingFrame<FetchData> message) {
            return !message.isOnHeap()
                    && message.parts().size() == 1
                    && message.parts().get(0).packedBytes() >= SIZE_BYTES_MIN;
        }

        @Override
        public int sizeBytes() {
            return only.packedBytes();
        }

        @Override
        public int getInt(int position) {
            return only.packedInt(position);
        }

        @Override
        public ByteBuffer take(FetchMemory memory) {
            try (message) {
                ByteBuffer bytes = memory.room(sizeBytes());
                only.copyPackedTo(bytes);
                return bytes.flip();
            }
        }

        @Override
        public void drop() {
            message.close();
        }
    }
}
