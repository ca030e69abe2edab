package io.kq.benchmark.scale.quorum;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.kq.broker.metadata.FeedConnector;
import io.kq.broker.rpc.NodeChannels;
import io.kq.internal.v1.FollowRequest;
import io.kq.internal.v1.FollowResponse;
import io.kq.internal.v1.ImagePart;
import io.kq.internal.v1.MetadataFeedServiceGrpc;
import io.kq.metadata.publish.FeedItem;
import io.kq.metadata.record.MetadataBatch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Receives every byte of the metadata feed, but skips the records instead of decoding them. The
 * follower's image stays empty, at the right index.
 */
record SkippingFeedConnector(int nodeId, NodeChannels channels) implements FeedConnector {

    private static final MethodDescriptor<FollowRequest, FeedItem> FOLLOW =
            MetadataFeedServiceGrpc.getFollowMethod().toBuilder(
                            MetadataFeedServiceGrpc.getFollowMethod().getRequestMarshaller(),
                            new SkippingMarshaller())
                    .build();

    @Override
    public Feed follow(int voterId, long lastIndex, long lastTerm, Listener listener) {
        ClientCall<FollowRequest, FeedItem> call =
                channels.toNode(voterId).orElseThrow().newCall(FOLLOW, CallOptions.DEFAULT);
        ClientCalls.asyncServerStreamingCall(
                call,
                FollowRequest.newBuilder()
                        .setNodeId(nodeId)
                        .setLastIndex(lastIndex)
                        .setLastTerm(lastTerm)
                        .build(),
                new Items(listener));
        return () -> call.cancel("the feed was closed", null);
    }

    private record Items(Listener listener) implements StreamObserver<FeedItem> {
        @Override
        public void onNext(FeedItem item) {
            listener.onItem(item);
        }

        @Override
        public void onError(Throwable failure) {
            listener.onEnd(RejectionCodec.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            listener.onEnd(new RejectedException(ErrorCode.NOT_READY, "the voter is stopping"));
        }
    }

    private static final class SkippingMarshaller implements MethodDescriptor.Marshaller<FeedItem> {

        /** Of no term, so applying it only advances the index. */
        private static final MetadataBatch NO_RECORDS = new MetadataBatch(0, 0, 0, List.of());

        @Override
        public InputStream stream(FeedItem item) {
            throw new UnsupportedOperationException("only voters send feed items");
        }

        @Override
        public FeedItem parse(InputStream message) {
            try {
                return read(CodedInputStream.newInstance(message, 64));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static FeedItem read(CodedInputStream in) throws IOException {
            long index = 0;
            long term = 0;
            int controllerId = 0;
            long controllerTerm = 0;
            boolean batch = false;
            Boolean lastPart = null;
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case FollowResponse.INDEX_FIELD_NUMBER -> index = in.readInt64();
                    case FollowResponse.TERM_FIELD_NUMBER -> term = in.readInt64();
                    case FollowResponse.CONTROLLER_ID_FIELD_NUMBER -> controllerId = in.readInt32();
                    case FollowResponse.CONTROLLER_TERM_FIELD_NUMBER ->
                            controllerTerm = in.readInt64();
                    case FollowResponse.IMAGE_FIELD_NUMBER -> lastPart = readWhetherLast(in);
                    case FollowResponse.BATCH_FIELD_NUMBER -> {
                        batch = true;
                        in.skipField(tag);
                    }
                    default -> in.skipField(tag);
                }
            }
            if (lastPart != null) {
                return new FeedItem.ImagePart(
                        index, term, controllerId, controllerTerm, List.of(), lastPart);
            }
            return batch
                    ? new FeedItem.Batch(index, term, controllerId, controllerTerm, NO_RECORDS)
                    : new FeedItem.Heartbeat(
                            index, term, controllerId, controllerTerm, Optional.empty());
        }

        private static boolean readWhetherLast(CodedInputStream in) throws IOException {
            int outerLimit = in.pushLimit(in.readRawVarint32());
            boolean last = false;
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == ImagePart.LAST_FIELD_NUMBER) {
                    last = in.readBool();
                } else {
                    in.skipField(tag);
                }
            }
            in.popLimit(outerLimit);
            return last;
        }
    }
}
