package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.RejectedException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the timers of a coordination shard's consumer groups (KIP-848). It removes members whose
 * sessions have expired, starts target assignments that were delayed, and sends committed
 * assignments to the members. Used only on the coordinator's event loop.
 */
final class ConsumerGroups implements ShardService {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroups.class);

    private final CoordinatorPorts ports;
    private final BiConsumer<GroupOperation<Boolean>, CompletableFuture<Boolean>> queue;
    private final MemberSessions sessions;
    private final AssignmentPacing pacing;

    ConsumerGroups(
            CoordinatorPorts ports,
            ShardImage image,
            BiConsumer<GroupOperation<Boolean>, CompletableFuture<Boolean>> queue) {
        this.ports = ports;
        this.queue = queue;
        this.sessions = new MemberSessions(image, ports.clock().nanoTime());
        this.pacing = new AssignmentPacing(image, sessions, ports.clock());
    }

    MemberSessions sessions() {
        return sessions;
    }

    AssignmentPacing pacing() {
        return pacing;
    }

    @Override
    public void tick() {
        sessions.takeExpired(ports.clock().nanoTime()).forEach(this::remove);
        for (String groupId : pacing.due(ports.committed().get())) {
            queue.accept(ports.decisions().assign(groupId), new CompletableFuture<>());
        }
    }

    private void remove(MemberSessions.ExpiredMember expired) {
        LOG.info(
                "Removing group member group={} member={} it={}",
                expired.groupId(),
                expired.memberId(),
                expired.cause());
        CompletableFuture<Boolean> removed = new CompletableFuture<>();
        var _ =
                removed.whenComplete((done, failure) -> {
                    if (failure != null) {
                        sessions.cancelRemoval(expired);
                    }
                });
        queue.accept(
                ports.decisions()
                        .leave(expired.groupId(), Set.of(expired.memberId()), expired.cause()),
                removed);
    }

    @Override
    public boolean needsFastTicks() {
        return !sessions.isEmpty();
    }

    @Override
    public void extendTimers(long nanos) {
        sessions.extendTimers(nanos);
    }

    @Override
    public void onAnswered(Set<String> groupIds, ShardImage image) {
        long now = ports.clock().nanoTime();
        for (String groupId : groupIds) {
            sessions.sendAssignments(groupId, image, now);
            pacing.onChanged(groupId, image);
        }
    }

    @Override
    public void onEnding(RejectedException error) {
        sessions.end(error);
    }
}
