package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A member of the share group "g", which reacts to responses as Kafka's client does. */
final class ShareClient {
    static final Duration SESSION = Duration.ofSeconds(10);

    private final SimulatedShard shard;
    final String id;
    Set<String> topics;
    int epoch = ShareHeartbeat.JOIN;
    Set<TopicIdPartition> assigned = Set.of();

    /** Whether the coordinator may lack its subscription. */
    private boolean full = true;

    ShareClient(SimulatedShard shard, String id, String... topics) {
        this.shard = shard;
        this.id = id;
        this.topics = Set.of(topics);
    }

    void subscribe(Set<String> names) {
        topics = names;
        full = true;
    }

    /** Sends a heartbeat whose response may never be {@link #received}. */
    CompletableFuture<ShareHeartbeatReply> send(int sentEpoch) {
        CompletableFuture<ShareHeartbeatReply> reply =
                shard.coordinator
                        .shareGroups()
                        .heartbeat(
                                new ShareHeartbeat(
                                        "g",
                                        id,
                                        sentEpoch,
                                        Optional.empty(),
                                        full ? Optional.of(topics) : Optional.empty(),
                                        "client",
                                        "/host",
                                        new ShareHeartbeat.Settings(
                                                (int) SESSION.toMillis(), 1_000, 100)));
        shard.loop.runDue();
        return reply;
    }

    /** Whether a heartbeat succeeded. */
    boolean heartbeat() {
        return received(send(epoch));
    }

    boolean received(CompletableFuture<ShareHeartbeatReply> reply) {
        assertThat(reply).isDone();
        if (!reply.isCompletedExceptionally()) {
            epoch = reply.join().memberEpoch();
            assigned = reply.join().assignment().orElse(assigned);
            full = false;
            return true;
        }
        full = true;
        if (code(reply) == ErrorCode.UNKNOWN_MEMBER
                || code(reply) == ErrorCode.FENCED_MEMBER_EPOCH) {
            stop();
        }
        return false;
    }

    void leave() {
        var _ = send(ShareHeartbeat.LEAVE);
        stop();
    }

    private void stop() {
        epoch = ShareHeartbeat.JOIN;
        assigned = Set.of();
        full = true;
    }

    static ErrorCode code(CompletableFuture<?> failed) {
        assertThat(failed).isCompletedExceptionally();
        return RejectionCodec.fromThrowable(failed.handle((value, failure) -> failure).join())
                .code();
    }
}
