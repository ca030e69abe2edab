package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.ShellWord;
import io.kq.client.admin.GroupDescription;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Groups that have records to read and do not read them. */
final class GroupCheck {

    /** A group without members that read nothing for longer was given up, not lost. */
    private static final Duration FORGOTTEN = Duration.ofDays(1);

    /** What a group without members may leave unread: it may be a job that runs now and then. */
    private static final long LEFT_MAX = 1_000;

    private GroupCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        if (!facts.groups().isKnown()) {
            return Learned.unknown(facts.groups().problem());
        }
        GroupFacts known = facts.groups().value().orElseThrow();
        TransactionFacts transactions = facts.transactions().value().orElse(TransactionFacts.NONE);
        List<Finding> findings = new ArrayList<>();
        for (GroupDescription group : known.groups()) {
            Unread unread = unread(group, known, transactions, facts.nowMillis());
            if (!unread.partitions().isEmpty()) {
                findings.add(finding(group, unread));
            }
        }
        if (known.skippedCount() > 0) {
            findings.add(
                    Finding.note(
                            Words.count(known.skippedCount(), "group", "was", "were")
                                    + " not checked.",
                            "There are too many groups to check within the timeout.",
                            "kq groups --describe --all-groups"));
        }
        return Learned.of(findings);
    }

    /**
     * What a group has not come to for too long.
     *
     * @param idle since it committed anything of these partitions
     */
    private record Unread(Set<TopicPartition> partitions, long records, Duration idle) {}

    /**
     * Only partitions whose next record has been there for long, and of which nothing was committed
     * for as long: a group that had nothing to do is not late with the record that came just now.
     */
    private static Unread unread(
            GroupDescription group,
            GroupFacts known,
            TransactionFacts transactions,
            long nowMillis) {
        Set<TopicPartition> late = new TreeSet<>();
        long records = 0;
        long newestMillis = Long.MIN_VALUE;
        for (Map.Entry<TopicPartition, GroupDescription.Offset> one : group.offsets().entrySet()) {
            GroupFacts.Log log = known.logs().get(one.getKey());
            long committedMillis = one.getValue().committedAt().toEpochMilli();
            if (log == null || nowMillis - committedMillis <= GroupFacts.LATE.toMillis()) {
                continue;
            }
            long next = Math.max(log.start(), one.getValue().offset());
            if (next < log.oldEnd() && !transactions.blocks(one.getKey(), next)) {
                late.add(one.getKey());
                records += log.end() - next;
                newestMillis = Math.max(newestMillis, committedMillis);
            }
        }
        Duration idle =
                late.isEmpty() ? Duration.ZERO : Duration.ofMillis(nowMillis - newestMillis);
        return new Unread(late, records, idle);
    }

    private static Finding finding(GroupDescription group, Unread unread) {
        String name = group.listing().group();
        String look = "kq groups --describe --group " + ShellWord.of(name) + " -o wide";
        String where =
                Words.count(unread.records(), "record")
                        + " of "
                        + Words.names(unread.partitions())
                        + " for "
                        + Quantity.age(unread.idle())
                        + ".";
        if (!group.members().isEmpty()) {
            return Finding.warning(
                    "Group " + name + " makes no progress with " + where,
                    "It has members: one of them is hung, keeps failing on the same record, or does"
                            + " not commit.",
                    look);
        }
        String problem = "Group " + name + " has no members, and has not read " + where;
        if (unread.idle().compareTo(FORGOTTEN) >= 0) {
            return Finding.note(
                    problem,
                    "The group appears to be unused.",
                    "kq groups --delete --group " + ShellWord.of(name) + " (if it is unused)");
        }
        return new Finding(
                unread.records() > LEFT_MAX ? Severity.WARNING : Severity.NOTE,
                problem,
                "Its consumers stopped or crashed. Retention may delete records before they are"
                        + " read.",
                List.of("start its consumers", look));
    }
}
