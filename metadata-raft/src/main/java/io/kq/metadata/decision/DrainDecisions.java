package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.DrainBroker;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BrokerResumed;
import io.kq.metadata.record.MetadataRecord.BrokerUnregistered;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;

/** Decides an operator's commands to drain, resume and unregister a broker. Pure. */
public final class DrainDecisions {

    private final BrokerDecisions brokers;

    public DrainDecisions(BrokerDecisions brokers) {
        this.brokers = brokers;
    }

    /**
     * Drains a broker with the same steps as a controlled shutdown (replication rule 30). A
     * shutdown cannot be rejected, but an operator can wait, so without {@code force} a drain is
     * rejected if a partition would fall below min ISR.
     *
     * @return the number of partitions that it still leads because no other replica can
     */
    public Decision<Integer> drain(DrainBroker operation, MetadataImage image, Turn turn) {
        int brokerId = operation.brokerId();
        BrokerImage broker = require(brokerId, image);
        // Skip the check if the broker is already marked as shutting down, as in the later batches
        // of a large drain.
        if (!operation.force() && !broker.shuttingDown()) {
            requireWritesWithout(brokerId, image);
        }
        Decision<Boolean> part = brokers.shutDown(brokerId, broker.brokerEpoch(), image, turn);
        MetadataImage after = ImageTransition.applyStrictly(image, part.records()).after();
        return new Decision<>(part.records(), ledBy(brokerId, after), part.finished());
    }

    private void requireWritesWithout(int brokerId, MetadataImage image) {
        int count = brokers.readOnlyWithout(brokerId, image);
        if (count > 0) {
            throw new RejectedException(
                            ErrorCode.BROKER_IN_USE,
                            count
                                    + (count == 1 ? " partition" : " partitions")
                                    + " would refuse writes without broker "
                                    + brokerId
                                    + ": fewer replicas would be in sync than"
                                    + " min.insync.replicas.")
                    .with("partitions", Integer.toString(count));
        }
    }

    /** Cancels a drain, and ends the broker's exclusion from balancing. */
    public Decision<Integer> resume(int brokerId, MetadataImage image, Turn turn) {
        BrokerImage broker = require(brokerId, image);
        List<MetadataRecord> records = new ArrayList<>();
        if (broker.shuttingDown()) {
            records.add(new BrokerResumed(brokerId, broker.brokerEpoch(), turn.nowMillis()));
        }
        BalancerPolicy policy = image.balancer().policy();
        if (policy.excluded().contains(brokerId)) {
            records.add(new BalancerPolicyChanged(policy.including(brokerId)));
        }
        return Decision.of(records, brokerId);
    }

    /** Removes the registration of a broker, which must be fenced and have no replicas. */
    public Decision<Integer> unregister(int brokerId, MetadataImage image) {
        BrokerImage broker = require(brokerId, image);
        if (!broker.fenced()) {
            throw new RejectedException(
                    ErrorCode.BROKER_IN_USE,
                    "Broker "
                            + brokerId
                            + " is running and would register again immediately: stop it first.");
        }
        int replicas = image.summary().load(brokerId).replicas();
        if (replicas > 0) {
            throw new RejectedException(
                            ErrorCode.BROKER_IN_USE,
                            "Broker " + brokerId + " has " + replicas + " replica(s).")
                    .with("replicas", Integer.toString(replicas));
        }
        return Decision.of(
                List.of(new BrokerUnregistered(brokerId, broker.brokerEpoch())), brokerId);
    }

    static BrokerImage require(int brokerId, MetadataImage image) {
        return image.broker(brokerId)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.BROKER_NOT_FOUND,
                                "No broker has the id " + brokerId + "."));
    }

    /** How many partitions the broker leads. */
    public static int ledBy(int brokerId, MetadataImage image) {
        return (int)
                image.partitionsOn(brokerId).stream()
                        .filter(ref -> ref.state().leader() == brokerId)
                        .count();
    }
}
