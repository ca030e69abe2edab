package io.kq.system.check;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a progress counter measures, and which health findings explain that it is stuck (L2). */
enum Activity {
    PRODUCING("writes (to partition|of producer)"),
    CONSUMING("reads of partition"),
    GROUPS("commits of (partition|the application)|transactions copies"),
    TRANSACTIONS("transactions (commits|reads)"),
    QUEUES("accepts of"),
    UPLOADS("uploads of"),
    SCHEMAS("registrations and validations"),
    METADATA("metadata changes|denials by");

    private record Explanation(Set<Activity> stuck, Set<String> findings) {}

    /**
     * Other findings explain nothing. They report reduced redundancy or, like {@code
     * clients_resuming}, a timer that measures no client.
     */
    private static final List<Explanation> EXPLANATIONS =
            List.of(
                    // Any client may be waiting for the controller, or for that node.
                    new Explanation(
                            EnumSet.allOf(Activity.class),
                            Set.of(
                                    "no_controller",
                                    "work_overdue",
                                    "broker_down",
                                    "broker_unresponsive",
                                    "node_unreachable",
                                    "node_isolated")),
                    new Explanation(
                            EnumSet.complementOf(EnumSet.of(METADATA)),
                            Set.of(
                                    "partition_offline",
                                    "partition_undecided",
                                    "under_min_isr",
                                    "directory_failed",
                                    "directory_full",
                                    "logs_opening")),
                    // Transactions write some of the tiered topics.
                    new Explanation(
                            Set.of(GROUPS, TRANSACTIONS, QUEUES, UPLOADS),
                            Set.of("shard_no_leader", "shard_no_majority")),
                    new Explanation(Set.of(GROUPS), Set.of("group_stalled")),
                    new Explanation(
                            Set.of(QUEUES), Set.of("queue_stalled", "dead_letters_failing")),
                    new Explanation(
                            Set.of(UPLOADS),
                            Set.of("remote_storage_failing", "remote_storage_blocked")));

    private final Pattern counters;

    Activity(String counters) {
        this.counters = Pattern.compile(counters);
    }

    /** Throws IllegalArgumentException for an unknown counter, so that a new one gets a row. */
    static Activity of(String counter) {
        return Stream.of(values())
                .filter(activity -> activity.counters.matcher(counter).find())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("no activity has the counter " + counter));
    }

    boolean isExplainedBy(String finding) {
        return EXPLANATIONS.stream()
                .anyMatch(row -> row.stuck().contains(this) && row.findings().contains(finding));
    }
}
