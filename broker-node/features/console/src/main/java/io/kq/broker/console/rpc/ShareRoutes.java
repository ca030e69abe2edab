package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import com.google.protobuf.ByteString;
import io.kq.broker.console.rpc.Route.Reply;
import io.kq.internal.v1.DeadLetterPage;
import io.kq.internal.v1.DeadLetterRow;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.DeadLetter;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.ListDeadLettersRequest;
import io.kq.v1.ListDeadLettersResponse;
import io.kq.v1.RedriveDeadLettersRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import java.util.List;

/** Share groups and their dead letters. */
final class ShareRoutes {

    /** Dead letters in one response. */
    private static final int COUNT_MAX = 100;

    private static final int PREVIEW_BYTES = 1024;

    private ShareRoutes() {}

    static List<Route> all() {
        return List.of(
                get(
                        "groups/*/share",
                        ShareGroupServiceGrpc.getGetShareGroupMethod(),
                        call ->
                                GetShareGroupRequest.newBuilder()
                                        .setGroup(call.path().get(1))
                                        .build()),
                get("groups/*/dead-letters", ShareRoutes::deadLetters),
                post("groups/*/share-offsets", ShareRoutes::reset),
                post("groups/*/redrive", ShareRoutes::redrive));
    }

    private static Reply reset(ApiCall call, OwnNode node) {
        AlterShareOffsetsRequest request =
                Json.parse(call.body(), AlterShareOffsetsRequest.newBuilder())
                        .setGroup(call.path().get(1))
                        .build();
        return new Reply(node.ask(ShareGroupServiceGrpc.getAlterShareOffsetsMethod(), request));
    }

    private static Reply redrive(ApiCall call, OwnNode node) {
        RedriveDeadLettersRequest request =
                Json.parse(call.body(), RedriveDeadLettersRequest.newBuilder())
                        .setGroup(call.path().get(1))
                        .build();
        return new Reply(node.ask(ShareGroupServiceGrpc.getRedriveDeadLettersMethod(), request));
    }

    private static Reply deadLetters(ApiCall call, OwnNode node) {
        ListDeadLettersRequest.Builder request =
                ListDeadLettersRequest.newBuilder().setGroup(call.path().get(1));
        DeadLetterPage.Builder page = DeadLetterPage.newBuilder();
        do {
            request.setPageSize(COUNT_MAX - page.getLettersCount());
            ListDeadLettersResponse listed =
                    node.ask(ShareGroupServiceGrpc.getListDeadLettersMethod(), request.build());
            listed.getDeadLettersList().forEach(letter -> page.addLetters(row(letter)));
            page.putAllEnds(listed.getEndOffsetsMap())
                    .setMore(!listed.getNextPageToken().isEmpty());
            request.setPageToken(listed.getNextPageToken());
        } while (page.getMore() && page.getLettersCount() < COUNT_MAX);
        return new Reply(page.build());
    }

    private static DeadLetterRow row(DeadLetter letter) {
        DeadLetterRow.Builder row =
                DeadLetterRow.newBuilder()
                        .setId(letter.getPartition() + "@" + letter.getOffset())
                        .setTopic(shortened(letter.getSourceTopic()))
                        .setPartition(letter.getSourcePartition())
                        .setOffset(letter.getSourceOffset())
                        .setTimestampMs(letter.getTimestampMs())
                        .setDeliveryCount(letter.getDeliveryCount())
                        .setCause(shortened(letter.getCause()))
                        .setProblem(shortened(letter.getError().getMessage()));
        if (letter.getOriginal().hasKey()) {
            row.setKey(preview(letter.getOriginal().getKey()));
        }
        if (letter.getOriginal().hasValue()) {
            row.setValue(preview(letter.getOriginal().getValue()));
        }
        return row.build();
    }

    /** Any producer can write the headers that these texts come from. */
    private static String shortened(String text) {
        return text.length() <= PREVIEW_BYTES ? text : text.substring(0, PREVIEW_BYTES);
    }

    /** The first bytes. If they are UTF-8, they end with a whole character. */
    private static ByteString preview(ByteString bytes) {
        int end = Math.min(bytes.size(), PREVIEW_BYTES);
        while (end < bytes.size()
                && end > PREVIEW_BYTES - 3
                && (bytes.byteAt(end) & 0xc0) == 0x80) {
            end--;
        }
        // A substring would keep the whole record in memory.
        return ByteString.copyFrom(bytes.substring(0, end).asReadOnlyByteBuffer());
    }
}
