package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import com.google.protobuf.ByteString;
import io.kq.broker.console.rpc.Route.Reply;
import io.kq.internal.v1.DeadLetterPage;
import io.kq.internal.v1.DeadLetterRow;
import io.kq.internal.v1.RedriveOutcome;
import io.kq.internal.v1.RedriveStep;
import io.kq.protocol.rpc.share.DeadLetterTopic;
import io.kq.protocol.share.DeadLetter;
import io.kq.protocol.share.DeadLetterQueue;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import java.util.List;
import java.util.Map;

/** Share groups and their dead letters. */
final class ShareRoutes {

    /** Dead letters in one response, and in one step of a redrive. */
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
                post("groups/*/redrive", ShareRoutes::redrive));
    }

    private static DeadLetterQueue queue(ApiCall call, OwnNode node) {
        return DeadLetterTopic.of(node::ask, call.path().get(1));
    }

    private static Reply deadLetters(ApiCall call, OwnNode node) {
        DeadLetterQueue queue = queue(call, node);
        Map<Integer, Long> ends = queue.ends();
        DeadLetterPage.Builder page = DeadLetterPage.newBuilder().putAllEnds(ends);
        queue.read(
                ends,
                false,
                letter -> {
                    if (page.getLettersCount() == COUNT_MAX) {
                        page.setMore(true);
                    } else {
                        page.addLetters(row(letter));
                    }
                    return !page.getMore();
                });
        return new Reply(page.build());
    }

    private static DeadLetterRow row(DeadLetter letter) {
        DeadLetterRow.Builder row =
                DeadLetterRow.newBuilder()
                        .setId(letter.partition() + "@" + letter.offset())
                        .setTopic(shortened(letter.source().partition().topic()))
                        .setPartition(letter.source().partition().partition())
                        .setOffset(letter.source().offset())
                        .setTimestampMs(letter.timestampMillis())
                        .setDeliveryCount(letter.deliveryCount())
                        .setCause(shortened(letter.cause()));
        letter.problem().ifPresent(why -> row.setProblem(shortened(why.getMessage())));
        letter.original()
                .map(record -> record.key())
                .map(ShareRoutes::preview)
                .ifPresent(row::setKey);
        letter.original()
                .map(record -> record.value())
                .map(ShareRoutes::preview)
                .ifPresent(row::setValue);
        return row.build();
    }

    /** Any producer can write the headers that these texts come from. */
    private static String shortened(String text) {
        return text.length() <= PREVIEW_BYTES ? text : text.substring(0, PREVIEW_BYTES);
    }

    /** The first bytes. If they are UTF-8, they end with a whole character. */
    private static ByteString preview(byte[] bytes) {
        int end = Math.min(bytes.length, PREVIEW_BYTES);
        while (end < bytes.length && end > PREVIEW_BYTES - 3 && (bytes[end] & 0xc0) == 0x80) {
            end--;
        }
        return ByteString.copyFrom(bytes, 0, end);
    }

    private static Reply redrive(ApiCall call, OwnNode node) {
        RedriveStep step = Json.read(call.body(), RedriveStep.getDefaultInstance());
        DeadLetterQueue.Redrive done =
                queue(call, node).redrive(step.getEndsMap(), COUNT_MAX, step.getSkipFailed());
        RedriveOutcome.Builder outcome =
                RedriveOutcome.newBuilder()
                        .setSentCount((int) done.sentCount())
                        .setSkippedCount((int) done.skippedCount())
                        .setMore(done.sentCount() + done.skippedCount() == COUNT_MAX);
        done.failure().ifPresent(why -> outcome.setFailure(why.getMessage()));
        return new Reply(outcome.build());
    }
}
