package io.kq.broker.rpc.log;

import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadSource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.FetchData;
import io.kq.v1.FetchSubscription;
import io.kq.v1.IsolationLevel;
import io.kq.v1.RecordFormat;

/** Subscriptions as they came over the wire. */
final class FetchTargets {

    /** What {@code max_bytes = 0} means. */
    private static final int BYTES_DEFAULT = 64 << 10;

    /** More in one message than this only costs memory. */
    private static final int BYTES_MAX = 1 << 20;

    private static final int RACK_CHARS_MAX = 255;

    private FetchTargets() {}

    /**
     * The subscription, its defaults resolved.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static FetchTarget of(FetchSubscription subscription, CallOrigin origin) {
        if (subscription.getFormat() == RecordFormat.UNRECOGNIZED) {
            throw invalid("format has the unknown value " + subscription.getFormatValue());
        }
        Isolation isolation =
                isolation(subscription.getIsolation(), subscription.getIsolationValue());
        int idSize = subscription.getTopicId().size();
        if (idSize != 0 && idSize != TopicIds.SIZE_BYTES) {
            throw invalid("topic_id must be 16 bytes, not " + idSize);
        }
        String rack = subscription.getRack();
        if (rack.length() > RACK_CHARS_MAX) {
            throw invalid(
                    "rack is "
                            + rack.length()
                            + " characters long; the maximum is "
                            + RACK_CHARS_MAX);
        }
        int lastEpoch = epoch(subscription.hasLastEpoch(), subscription.getLastEpoch());
        return new FetchTarget(
                subscription.getSubscriptionId(),
                subscription.getTopic(),
                subscription.getPartition(),
                subscription.getOffset(),
                subscription.getFormat() == RecordFormat.RECORD_FORMAT_PACKED
                        ? FetchTarget.Form.PACKED
                        : FetchTarget.Form.PLAIN,
                bytesMax(subscription.getMaxBytes()),
                idSize == 0 ? null : TopicIds.fromBytes(subscription.getTopicId()),
                Math.max(
                        epoch(subscription.hasLeaderEpoch(), subscription.getLeaderEpoch()),
                        lastEpoch),
                lastEpoch,
                isolation,
                new ReadOptions(
                        rack,
                        subscription.getDirect() || origin.direct(),
                        !subscription.getForbidStale()));
    }

    static io.kq.v1.ReadSource toProto(ReadSource source) {
        return switch (source) {
            case LEADER -> io.kq.v1.ReadSource.READ_SOURCE_UNSPECIFIED;
            case FOLLOWER -> io.kq.v1.ReadSource.READ_SOURCE_FOLLOWER;
            case STALE -> io.kq.v1.ReadSource.READ_SOURCE_STALE;
        };
    }

    /**
     * An isolation level and its number on the wire.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static Isolation isolation(IsolationLevel level, int number) {
        if (level == IsolationLevel.UNRECOGNIZED) {
            throw invalid("isolation has the unknown value " + number);
        }
        return level == IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED
                ? Isolation.READ_COMMITTED
                : Isolation.READ_UNCOMMITTED;
    }

    private static int epoch(boolean known, int epoch) {
        return known ? epoch : FetchTarget.NO_EPOCH;
    }

    private static int bytesMax(int unsigned) {
        if (unsigned == 0) {
            return BYTES_DEFAULT;
        }
        return unsigned < 0 ? BYTES_MAX : Math.min(unsigned, BYTES_MAX);
    }

    /** The same for another node, under an id of the stream to it. */
    static FetchSubscription forwarded(FetchTarget target, int id) {
        FetchSubscription.Builder subscription =
                FetchSubscription.newBuilder()
                        .setSubscriptionId(id)
                        .setTopic(target.topic())
                        .setPartition(target.partition())
                        .setOffset(target.offset())
                        .setFormat(
                                target.form() == FetchTarget.Form.PACKED
                                        ? RecordFormat.RECORD_FORMAT_PACKED
                                        : RecordFormat.RECORD_FORMAT_PLAIN)
                        .setMaxBytes(target.bytesMax())
                        .setForbidStale(!target.options().allowsStale());
        if (target.isolation() == Isolation.READ_COMMITTED) {
            subscription.setIsolation(IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED);
        }
        if (target.topicId() != null) {
            subscription.setTopicId(TopicIds.toBytes(target.topicId()));
        }
        if (target.leaderEpoch() != FetchTarget.NO_EPOCH) {
            subscription.setLeaderEpoch(target.leaderEpoch());
        }
        if (target.lastEpoch() != FetchTarget.NO_EPOCH) {
            subscription.setLastEpoch(target.lastEpoch());
        }
        return subscription.build();
    }

    /** Data of this subscription, to be filled. */
    static FetchData.Builder dataOf(FetchTarget target) {
        return FetchData.newBuilder()
                .setSubscriptionId(target.id())
                .setTopic(target.topic())
                .setPartition(target.partition());
    }

    private static RejectedException invalid(String what) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, what);
    }
}
