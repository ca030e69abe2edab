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

/** What operators do with brokers: drain, resume, forget. Pure. */
public final class DrainDecisions {

    private final BrokerDecisions brokers;

    public DrainDecisions(BrokerDecisions brokers) {
        this.brokers = brokers;
    }

    /**
     * As if the broker wanted to stop (rule 30). A broker that does stop is not asked whether it
     * may; an operator, who can wait, is told first what would take no writes.
     *
     * @return how many partitions it leads on, because nobody else can
     */
    public Decision<Integer> drain(DrainBroker operation, MetadataImage image, Turn turn) {
        int brokerId = operation.brokerId();
        BrokerImage broker = require(brokerId, image);
        // One that is marked has been looked at: this is the next part of a large drain.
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

    /** The broker stays. */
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

    /** Nobody speaks of the broker any more, and nobody will: it is forgotten. */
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
                .orElseThrow(
                        () ->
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
