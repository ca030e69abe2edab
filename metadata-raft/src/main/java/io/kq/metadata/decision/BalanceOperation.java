package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceCommand;
import java.util.List;
import java.util.Optional;

/**
 * A change of the balancer's state. Rejected with UPGRADE_NEEDED below {@code metadata.version} 6.
 */
public sealed interface BalanceOperation extends MetadataOperation<Integer> {

    /** Decides this operation on an image. */
    Decision<Integer> decide(MetadataImage image, Turn turn);

    @Override
    default <T> T accept(Visitor<T> visitor) {
        return visitor.onBalance(this);
    }

    /**
     * An operator's command. Replies with the number of partitions that were pinned or unpinned, or
     * whose move was reverted. Rejections: TOPIC_NOT_FOUND, BROKER_NOT_FOUND.
     */
    record Control(BalanceCommand command) implements BalanceOperation {
        @Override
        public Decision<Integer> decide(MetadataImage image, Turn turn) {
            return BalanceDecisions.control(command, image, turn);
        }
    }

    /**
     * One step of a balancer run: it counts the reassignments (moves) that have completed, then
     * reverts and starts others. Returns the number that it started. A move that is no longer safe
     * is skipped.
     *
     * @param finish present if the balancer found nothing left to do in this state of the run. The
     *     run then ends, unless it has changed since.
     */
    record Advance(
            List<PartitionMove> start, List<TopicIdPartition> revert, Optional<BalancerRun> finish)
            implements BalanceOperation {

        public Advance {
            start = List.copyOf(start);
            revert = List.copyOf(revert);
        }

        @Override
        public Decision<Integer> decide(MetadataImage image, Turn turn) {
            return BalanceDecisions.advance(this, image);
        }
    }
}
