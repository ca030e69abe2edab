package io.kq.broker.simulation;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.simulation.Violation;
import io.kq.protocol.record.BatchRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The members of the share group, and what they know of each job. */
final class Workers {

    private final Cluster cluster;
    private final Ledger ledger;

    /** The offsets whose accept was sent, whatever became of it. */
    private final Set<Long> accepted = new HashSet<>();

    /** The offsets whose accept or reject was confirmed. */
    private final Map<Long, Outcome> confirmed = new HashMap<>();

    private boolean stopped;

    private record Outcome(AcknowledgeType type, long millis) {}

    Workers(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /** A late start leaves the first jobs to be fetched from the tier. */
    void start() {
        for (String member : List.of("a", "b", "c")) {
            cluster.within(4_000, () -> fetch(member, new Client(cluster, Topic.JOBS)));
        }
    }

    void stop() {
        stopped = true;
    }

    private void fetch(String member, Client client) {
        if (!stopped) {
            long sentMillis = cluster.time.millis();
            int recordsMax = 1 + cluster.random.nextInt(12);
            client.call(
                    broker -> broker.queues.fetch(member, recordsMax),
                    jobs -> {
                        jobs.forEach(job -> check(job, sentMillis));
                        cluster.within(200, () -> acknowledge(member, client, jobs));
                    },
                    () -> fetch(member, client));
        }
    }

    private void check(BrokerQueues.Delivery job, long sentMillis) {
        long offset = job.record().offset();
        cluster.trace("job " + offset + " delivery " + job.count());
        ledger.saw(offset, Ledger.id(job.record()));
        Outcome outcome = confirmed.get(offset);
        Violation.check(
                outcome == null || outcome.millis() >= sentMillis,
                "repeated job",
                () -> offset + " was delivered after " + outcome);
        // Fair delivery limits expired locks separately from releases.
        int expiriesMax = cluster.fairDelivery ? 1 + BrokerQueues.DELIVERY_LIMIT : 0;
        Violation.check(
                job.count() <= BrokerQueues.DELIVERY_LIMIT + expiriesMax,
                "repeated job",
                () -> offset + " exceeds the delivery limit");
        if (job.count() > 1) {
            cluster.reached(Milestone.JOB_REDELIVERED);
        }
    }

    private void acknowledge(String member, Client client, List<BrokerQueues.Delivery> jobs) {
        if (jobs.isEmpty() || cluster.chance(3)) {
            fetch(member, client);
            return;
        }
        List<Acknowledgement> outcomes = jobs.stream().map(this::decide).toList();
        client.call(
                broker -> broker.queues.acknowledge(member, outcomes),
                done -> {
                    outcomes.forEach(this::confirm);
                    fetch(member, client);
                },
                () -> fetch(member, client));
    }

    private Acknowledgement decide(BrokerQueues.Delivery job) {
        long offset = job.record().offset();
        AcknowledgeType type =
                switch (cluster.random.nextInt(10)) {
                    case 0 -> AcknowledgeType.REJECT;
                    case 1, 2 -> AcknowledgeType.RELEASE;
                    default -> AcknowledgeType.ACCEPT;
                };
        if (type == AcknowledgeType.ACCEPT) {
            accepted.add(offset);
        }
        return new Acknowledgement(offset, offset, type, job.receipt());
    }

    private void confirm(Acknowledgement one) {
        long offset = one.firstOffset();
        cluster.trace("job " + offset + " " + one.type());
        if (one.type() != AcknowledgeType.RELEASE) {
            Outcome earlier = confirmed.put(offset, new Outcome(one.type(), cluster.time.millis()));
            Violation.check(earlier == null, "repeated job", () -> one + " follows " + earlier);
        }
    }

    /** Every job was accepted or has a dead letter, as its confirmed outcome says. */
    void checkFinished(List<BatchRecord> deadLetters) {
        Set<Long> copied = deadLetters.stream().map(Ledger::id).collect(Collectors.toSet());
        ledger.idsByOffset()
                .forEach(
                        (offset, id) -> {
                            Outcome outcome = confirmed.get(offset);
                            boolean dead = copied.contains(id);
                            Violation.check(
                                    outcome == null
                                            ? dead || accepted.contains(offset)
                                            : dead == (outcome.type() == AcknowledgeType.REJECT),
                                    dead ? "repeated job" : "lost job",
                                    () ->
                                            offset
                                                    + " has "
                                                    + (dead ? "a" : "no")
                                                    + " dead letter after "
                                                    + outcome);
                        });
        if (!copied.isEmpty()) {
            cluster.reached(Milestone.DEAD_LETTER);
        }
    }
}
