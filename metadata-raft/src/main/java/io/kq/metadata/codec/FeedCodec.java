package io.kq.metadata.codec;

import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.kq.internal.v1.FeedHeartbeat;
import io.kq.internal.v1.FollowResponse;
import io.kq.internal.v1.ImagePart;
import io.kq.metadata.publish.FeedEncoder;
import io.kq.metadata.publish.FeedFrame;
import io.kq.metadata.publish.FeedItem;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** Items of a feed to protobuf and back. Any thread. */
public final class FeedCodec {

    /** Encodes the messages of the {@code item} field of a {@link FollowResponse}. */
    public static final FeedEncoder ENCODER =
            new FeedEncoder() {
                @Override
                public byte[] batch(MetadataBatch batch) {
                    return BatchCodec.encode(batch);
                }

                @Override
                public byte[] imagePart(List<MetadataRecord> records, boolean last) {
                    ImagePart.Builder part = ImagePart.newBuilder().setLast(last);
                    records.forEach(record -> part.addRecords(record.accept(ToProto.INSTANCE)));
                    return part.build().toByteArray();
                }

                @Override
                public byte[] heartbeat(Optional<ControllerTerm> latestTerm) {
                    FeedHeartbeat.Builder heartbeat = FeedHeartbeat.newBuilder();
                    latestTerm.map(ToProto::term).ifPresent(heartbeat::setLatestTerm);
                    return heartbeat.build().toByteArray();
                }
            };

    private FeedCodec() {}

    /**
     * For the sender, which only serializes the result. The payload is attached as an unknown field
     * with the item's number: the bytes on the wire are the same, and it is not encoded again.
     */
    public static FollowResponse toProto(FeedFrame frame) {
        int field =
                switch (frame.kind()) {
                    case IMAGE_PART -> FollowResponse.IMAGE_FIELD_NUMBER;
                    case BATCH -> FollowResponse.BATCH_FIELD_NUMBER;
                    case HEARTBEAT -> FollowResponse.HEARTBEAT_FIELD_NUMBER;
                };
        UnknownFieldSet.Field item =
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(UnsafeByteOperations.unsafeWrap(frame.payload()))
                        .build();
        return FollowResponse.newBuilder()
                .setIndex(frame.index())
                .setTerm(frame.term())
                .setControllerId(frame.controllerId())
                .setControllerTerm(frame.controllerTerm())
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(field, item).build())
                .build();
    }

    /**
     * For the follower.
     *
     * @throws UnknownRecordException the sender wrote what this version does not know: the node
     *     must stop, since it cannot have the same image as the others
     */
    public static FeedItem fromProto(FollowResponse item) {
        return switch (item.getItemCase()) {
            case IMAGE ->
                    new FeedItem.ImagePart(
                            item.getIndex(),
                            item.getTerm(),
                            item.getControllerId(),
                            item.getControllerTerm(),
                            item.getImage().getRecordsList().stream()
                                    .map(FromProto::record)
                                    .toList(),
                            item.getImage().getLast());
            case BATCH ->
                    new FeedItem.Batch(
                            item.getIndex(),
                            item.getTerm(),
                            item.getControllerId(),
                            item.getControllerTerm(),
                            BatchCodec.fromProto(item.getBatch()));
            case HEARTBEAT ->
                    new FeedItem.Heartbeat(
                            item.getIndex(),
                            item.getTerm(),
                            item.getControllerId(),
                            item.getControllerTerm(),
                            Optional.of(item.getHeartbeat())
                                    .filter(FeedHeartbeat::hasLatestTerm)
                                    .map(heartbeat -> FromProto.term(heartbeat.getLatestTerm())));
            case ITEM_NOT_SET ->
                    throw new UnknownRecordException(
                            "an item of the metadata feed that this version does not know");
        };
    }
}
