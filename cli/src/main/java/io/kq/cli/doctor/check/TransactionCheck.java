package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.cli.shell.Quantity;
import io.kq.cli.transactions.TransactionLookup;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionListing;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Transactions that block {@code read_committed} consumers. */
final class TransactionCheck {

    /** A coordinator needs about a second to abort a transaction that has timed out. */
    private static final Duration ABORT_DELAY_MAX = Duration.ofSeconds(10);

    private TransactionCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        if (!facts.transactions().isKnown()) {
            return Learned.unknown(facts.transactions().problem());
        }
        TransactionFacts known = facts.transactions().value().orElseThrow();
        List<Finding> findings = new ArrayList<>();
        known.slow().forEach(one -> findings.add(slow(one, known, facts)));
        known.hanging().forEach(one -> findings.add(hanging(one, known, facts)));
        return Learned.of(findings);
    }

    private static Finding slow(
            TransactionDescription transaction, TransactionFacts known, Facts facts) {
        TransactionListing listing = transaction.listing();
        String id = listing.transactionalId();
        Duration age =
                Duration.between(
                        listing.startedAt().orElseThrow(), Instant.ofEpochMilli(facts.nowMillis()));
        String problem =
                "Transaction '"
                        + id
                        + "' has been open for "
                        + Quantity.age(age)
                        + (transaction.partitions().isEmpty()
                                ? "."
                                : ", and blocks "
                                        + victims(transaction.partitions(), known, facts)
                                        + ".");
        String describe = TransactionLookup.command("describe", id);
        boolean overdue = age.compareTo(listing.timeout().plus(ABORT_DELAY_MAX)) > 0;
        if (listing.state() != TransactionListing.State.ONGOING) {
            return new Finding(
                    overdue ? Severity.WARNING : Severity.NOTE,
                    problem,
                    "Its outcome is final ("
                            + listing.state().kafkaName()
                            + "). It completes when each of its partitions has a leader and enough"
                            + " in-sync replicas.",
                    List.of("kq cluster health", describe));
        }
        boolean late = overdue || age.compareTo(GroupFacts.LATE) >= 0;
        return new Finding(
                late ? Severity.WARNING : Severity.NOTE,
                problem,
                "Its producer is slow or has stopped. The coordinator aborts it at its timeout of "
                        + Quantity.age(listing.timeout())
                        + ".",
                List.of(describe, TransactionLookup.command("abort", id)));
    }

    private static Finding hanging(
            ProducerDescription producer, TransactionFacts known, Facts facts) {
        TopicPartition partition = producer.partition();
        long startOffset = producer.transactionStartOffset().orElseThrow();
        return Finding.warning(
                "A hanging transaction of producer "
                        + producer.producerId()
                        + " at offset "
                        + startOffset
                        + " blocks "
                        + victims(List.of(partition), known, facts)
                        + ".",
                "No coordinator knows it, or you may not describe its transactional id. A partition"
                        + " can lose a marker in an unclean leader election.",
                "kq transactions abort --topic "
                        + partition.topic()
                        + " --partition "
                        + partition.partition()
                        + " --start-offset "
                        + startOffset);
    }

    private static String victims(
            List<TopicPartition> partitions, TransactionFacts known, Facts facts) {
        Set<String> groups = new TreeSet<>();
        for (GroupDescription group :
                facts.groups().value().map(GroupFacts::groups).orElse(List.of())) {
            for (TopicPartition partition : partitions) {
                GroupDescription.Offset committed = group.offsets().get(partition);
                if (committed != null && known.blocks(partition, committed.offset())) {
                    groups.add(group.listing().group());
                }
            }
        }
        String consumers = "read_committed consumers of " + Words.names(partitions);
        if (groups.isEmpty()) {
            return consumers;
        }
        return consumers
                + (groups.size() == 1 ? " (group " : " (groups ")
                + Words.names(groups)
                + ")";
    }
}
