package io.kq.broker.rpc.share;

import io.kq.broker.request.redrive.DeadLetterRequests;
import io.kq.broker.request.redrive.Listing;
import io.kq.broker.request.redrive.Redrive;
import io.kq.broker.request.redrive.StoredLetter;
import io.kq.broker.rpc.PageToken;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.DeadLetter;
import io.kq.v1.ListDeadLettersRequest;
import io.kq.v1.ListDeadLettersResponse;
import io.kq.v1.RedriveDeadLettersRequest;
import io.kq.v1.RedriveDeadLettersResponse;
import io.kq.v1.RedriveSelectedDeadLettersRequest;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the calls about dead letters. Pure. */
final class DeadLetterMessages {

    private static final Pattern PLACE = Pattern.compile("([0-9]{1,9})@([0-9]{1,18})");

    private DeadLetterMessages() {}

    static Listing.Request listFromProto(ListDeadLettersRequest request) {
        return new Listing.Request(
                place(request.getPageToken()),
                DeadLetterRequests.count(Integer.toUnsignedLong(request.getPageSize())),
                request.getIncludeRedriven());
    }

    private static Listing.Place place(String token) {
        if (token.isEmpty()) {
            return Listing.Place.FIRST;
        }
        Matcher place = PLACE.matcher(PageToken.parse(token));
        if (!place.matches()) {
            throw PageToken.unknown();
        }
        return new Listing.Place(Integer.parseInt(place.group(1)), Long.parseLong(place.group(2)));
    }

    static ListDeadLettersResponse pageToProto(Listing.Page page) {
        return ListDeadLettersResponse.newBuilder()
                .setDeadLetterTopic(page.topic())
                .addAllDeadLetters(
                        page.entries().stream().map(DeadLetterMessages::entryToProto).toList())
                .setNextPageToken(
                        page.next()
                                .map(next ->
                                        PageToken.after(next.partition() + "@" + next.offset()))
                                .orElse(""))
                .putAllEndOffsets(page.ends())
                .build();
    }

    private static DeadLetter entryToProto(Listing.Entry entry) {
        StoredLetter letter = entry.letter();
        DeadLetter.Builder proto =
                DeadLetter.newBuilder()
                        .setPartition(entry.partition())
                        .setOffset(letter.offset())
                        .setTimestampMs(letter.timestampMillis())
                        .setSourceTopic(letter.source().topic())
                        .setSourcePartition(letter.source().partition())
                        .setSourceOffset(letter.sourceOffset())
                        .setDeliveryCount(letter.deliveryCount())
                        .setCause(letter.cause())
                        .setRedriven(entry.redriven());
        entry.original().ifPresent(record -> proto.setOriginal(RecordMessages.toProto(record)));
        entry.problem().ifPresent(why -> proto.setError(RejectionCodec.toProto(why)));
        return proto.build();
    }

    static Redrive.Request redriveFromProto(RedriveDeadLettersRequest request) {
        return new Redrive.Request(
                request.getEndOffsetsMap(),
                DeadLetterRequests.count(Integer.toUnsignedLong(request.getMaxRecords())),
                request.getSkipFailed(),
                List.of());
    }

    static Redrive.Request selectionFromProto(RedriveSelectedDeadLettersRequest request) {
        if (request.getLettersCount() == 0) {
            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, "No dead letter is selected.")
                    .with("field", "letters");
        }
        return new Redrive.Request(
                Map.of(),
                request.getLettersCount(),
                request.getSkipFailed(),
                request.getLettersList().stream()
                        .map(one -> new Listing.Place(one.getPartition(), one.getOffset()))
                        .toList());
    }

    static RedriveDeadLettersResponse outcomeToProto(Redrive.Outcome outcome) {
        RedriveDeadLettersResponse.Builder proto =
                RedriveDeadLettersResponse.newBuilder()
                        .setDeadLetterTopic(outcome.topic())
                        .setSentCount(outcome.sentCount())
                        .setMore(outcome.more())
                        .putAllEndOffsets(outcome.ends());
        outcome.skipped().forEach(why -> proto.addSkipped(RejectionCodec.toProto(why)));
        outcome.failure().ifPresent(why -> proto.setError(RejectionCodec.toProto(why)));
        return proto.build();
    }
}
