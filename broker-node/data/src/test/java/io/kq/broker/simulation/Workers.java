package io.kq.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.simulation.Violation;
import io.kq.broker.share.Attempts;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.record.BatchRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members of the share group, and what they know of each job. */
final class Workers {

    private final Cluster cluster;
    private final Ledger ledger;

    /** The offsets whose accept was sent, whatever became of it. */
    private final Set<Long> accepted = new HashSet<>();

    /** The offsets whose accept or reject was confirmed. */
    private final Map<Long, Outcome> confirmed = new HashMap<>();

    private final Set<Long> rejected = new HashSet<>();

    /** The releases that were sent, and whether they were confirmed within their locks. */
    private final Map<Attempt, Boolean> releases = new HashMap<>();

    /** When a later job of its key was first received. */
    private final Map<Long, Long> overtakenMillis = new HashMap<>();

    private boolean stopped;

    private record Attempt(long offset, int deliveryCount) {}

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

    static byte key(long id) {
        return (byte) (id % 24);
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
                        cluster.within(200, () -> acknowledge(member, client, jobs, sentMillis));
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
        Violation.check(
                after(offset, job.count() - 1).anyMatch(one -> !one.givenUp()),
                "repeated job",
                () -> offset + " exceeds the delivery limit");
        if (cluster.deferredJobs) {
            checkDeferral(job.record(), sentMillis);
        }
        if (job.count() > 1) {
            cluster.reached(Milestone.JOB_REDELIVERED);
        }
    }

    private void checkDeferral(BatchRecord job, long sentMillis) {
        Violation.check(
                cluster.time.clock().epochMillis()
                        >= job.timestampMillis() + BrokerQueues.DELAY_MILLIS,
                "early job",
                job::toString);
        Violation.check(
                overtakenMillis.getOrDefault(job.offset(), Long.MAX_VALUE) >= sentMillis,
                "repeated job",
                () -> job.offset() + " was delivered after the next job of its key");
        ledger.idsByOffset()
                .forEach((offset, id) -> {
                    if (offset < job.offset() && key(id) == key(Ledger.id(job))) {
                        overtakenMillis.putIfAbsent(offset, cluster.time.millis());
                    }
                });
    }

    /** Every state that agrees with what the members know of the job's first deliveries. */
    private Stream<Attempts> after(long offset, int deliveries) {
        if (deliveries == 0) {
            return Stream.of(Attempts.NONE);
        }
        Boolean inTime = releases.get(new Attempt(offset, deliveries));
        Set<Attempts> next = new HashSet<>();
        for (Attempts before :
                after(offset, deliveries - 1).filter(one -> !one.givenUp()).toList()) {
            if (inTime != null) {
                next.add(before.released(BrokerQueues.DELIVERY_LIMIT));
            }
            if (inTime == null || !inTime) {
                // Lost responses hide whether the job was alone.
                next.add(before.lost(BrokerQueues.DELIVERY_LIMIT, cluster.fairDelivery, true));
                next.add(before.lost(BrokerQueues.DELIVERY_LIMIT, cluster.fairDelivery, false));
            }
        }
        return next.stream();
    }

    private void acknowledge(
            String member, Client client, List<BrokerQueues.Delivery> jobs, long fetchedMillis) {
        if (jobs.isEmpty() || cluster.chance(3)) {
            fetch(member, client);
            return;
        }
        List<Acknowledgement> outcomes = jobs.stream().map(this::decide).toList();
        boolean overtaken =
                outcomes.stream().anyMatch(one -> overtakenMillis.containsKey(one.firstOffset()));
        client.call(
                broker -> broker.queues.acknowledge(member, outcomes),
                done -> {
                    Violation.check(
                            !overtaken,
                            "repeated job",
                            () -> outcomes + " was held beside the next job of its key");
                    outcomes.forEach(this::confirm);
                    for (int i = 0; i < jobs.size(); i++) {
                        if (outcomes.get(i).type() == AcknowledgeType.RELEASE
                                && cluster.time.millis() + 1
                                        < fetchedMillis + BrokerQueues.LOCK_MILLIS) {
                            releases.put(
                                    new Attempt(outcomes.get(i).firstOffset(), jobs.get(i).count()),
                                    true);
                        }
                    }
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
        } else if (type == AcknowledgeType.REJECT) {
            rejected.add(offset);
        } else {
            releases.putIfAbsent(new Attempt(offset, job.count()), false);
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
                .forEach((offset, id) -> {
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
        deadLetters.forEach(this::checkCause);
        if (!copied.isEmpty()) {
            cluster.reached(Milestone.DEAD_LETTER);
        }
    }

    private void checkCause(BatchRecord letter) {
        long offset = header(letter, DeadLetterHeaders.OFFSET);
        int deliveries = (int) header(letter, DeadLetterHeaders.DELIVERY_COUNT);
        Violation.check(
                rejected.contains(offset) || after(offset, deliveries).anyMatch(Attempts::givenUp),
                "lost job",
                () -> offset + " was given up after " + deliveries + " deliveries");
    }

    private static long header(BatchRecord letter, String name) {
        BatchRecord.Header found =
                letter.headers().stream()
                        .filter(one -> one.key().equals(name))
                        .findFirst()
                        .orElseThrow();
        return Long.parseLong(new String(requireNonNull(found.value()), UTF_8));
    }
}
