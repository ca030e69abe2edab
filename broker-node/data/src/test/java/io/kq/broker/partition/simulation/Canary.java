package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.leader.LeaderBugs;
import io.kq.runtime.SourceEdit;
import java.util.List;
import java.util.Set;

/**
 * Bugs by which replication protocols have lost data. The simulation must find each one. Most are
 * planted in a copy of a production class; the last four are in the simulation's own shells.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of and Set.of are immutable
enum Canary {
    /** AsyncIsr.tla: proposed members do not hold the high watermark. */
    WATERMARK_OVER_COMMITTED_ISR(LeaderBugs.PROPOSED_MEMBERS_IGNORED),
    /** Before KIP-966: it moves on whatever the size of the ISR. */
    WATERMARK_BELOW_MINIMUM(LeaderBugs.MIN_ISR_IGNORED),
    /** A member that has said nothing in this epoch does not hold it. */
    WATERMARK_WITHOUT_THE_SILENT(
            List.of(
                    new SourceEdit(
                            "LeaderCore",
                            "i < committed.size(); i++) {",
                            "i < committed.size(); i++) { if (state.endOf(committed.get(i)) < 0)"
                                    + " continue;"),
                    new SourceEdit(
                            "LeaderCore",
                            "state.isProposed(follower.replica())",
                            "state.isProposed(follower.replica()) && follower.endOffset() >= 0"))),
    /** Before KIP-101: logs are compared by their lengths. */
    MATCH_BY_LENGTH(LeaderBugs.MATCH_BY_LENGTH),
    /** KIP-279: the epoch is known, and that it ends earlier is not looked at. */
    MATCH_BY_EPOCH_ALONE(
            new SourceEdit(
                    "LeaderCore",
                    "isPrefixOfLeaderLog(input, state)",
                    "input.endOffset() <= input.logStartOffset() || input.ownEpoch() =="
                            + " input.lastEpoch()")),
    /** KIP-320: what was acknowledged to an older leader counts. */
    ACKNOWLEDGED_IN_ANOTHER_EPOCH(
            List.of(
                    new SourceEdit(
                            "LeaderCore",
                            "ack.leaderEpoch() == state.term().leaderEpoch()",
                            "true"),
                    new SourceEdit(
                            "LeaderCore", "&& ack.generation() == progress.generation()", "")),
            Fault.SLOW_NETWORK,
            Fault.PREFERRED_ELECTION,
            Fault.PAUSE,
            Fault.BROKEN_CONNECTION),
    /** KIP-903: words of an incarnation that has lost its disk count. */
    ACKNOWLEDGED_BY_ANOTHER_INCARNATION(
            List.of(
                    new SourceEdit(
                            "LeaderCore", "&& ack.brokerEpoch() == progress.brokerEpoch()", ""),
                    new SourceEdit(
                            "LeaderCore", "&& ack.generation() == progress.generation()", "")),
            Fault.LOST_DISK,
            Fault.SLOW_NETWORK,
            Fault.ISOLATE),
    /** KIP-320, rule 4: the high watermark is enough to join, though the leader's may lag. */
    JOIN_BEFORE_EPOCH_START(
            new SourceEdit(
                    "IsrPolicy", "&& progress.endOffset() >= state.term().epochStartOffset()", ""),
            Fault.PAUSE,
            Fault.KILL,
            Fault.SLOW_NETWORK),
    /** A follower joins before it has deleted what the leader has. */
    JOIN_WITH_DELETED_RECORDS(
            new SourceEdit(
                    "IsrPolicy", "&& progress.logStartOffset() >= state.logStartOffset()", ""),
            Fault.TRIM,
            Fault.KILL,
            Fault.SLOW_NETWORK),
    /** Whoever is heard of joins. */
    JOIN_AT_ONCE(
            new SourceEdit(
                    "IsrPolicy",
                    "hasCaughtUp(progress, view, state)",
                    "progress.hasAcknowledged()")),
    /** KIP-207: a new leader tells what it knew as a follower. */
    READABLE_BEFORE_EPOCH_START(
            new SourceEdit(
                    "LeaderCore",
                    "state.highWatermark() >= state.term().epochStartOffset()",
                    "true")),
    /** A proposal without an answer is taken for refused. */
    UNKNOWN_OUTCOME_FORGOTTEN(
            LeaderBugs.UNKNOWN_OUTCOME_FORGOTTEN,
            Fault.CUT_FROM_CONTROLLER,
            Fault.KILL,
            Fault.LOST_ANSWER,
            Fault.SLOW_CALLS),
    /** KAFKA-20634: who waited in one epoch is answered by another. */
    WAITING_OVER_EPOCHS(new SourceEdit("LeaderCore", "List.of(new AbandonWaiting())", "List.of()")),
    /** KIP-101: the follower cuts to what it knows to be committed. */
    CUT_TO_HIGH_WATERMARK(
            new SourceEdit("FollowerCore", "truncationPoint(input)", "state.highWatermark()")),
    /** KIP-279: what the follower's own log says of that epoch is not looked at. */
    CUT_TO_THE_LEADERS_END(
            new SourceEdit(
                    "FollowerCore",
                    "truncationPoint(input)",
                    "Math.min(input.endOffset(), state.log().endOffset())"),
            Fault.DRAIN,
            Fault.LATE_IMAGES,
            Fault.KILL,
            Fault.SLOW_NETWORK),
    /** KAFKA-18991: late words of an older subscription are taken. */
    WORDS_OF_ANOTHER_GENERATION(
            new SourceEdit(
                    "FollowerCore",
                    "&& generation == state.generation() && leaderEpoch",
                    "&& leaderEpoch"),
            Fault.SLOW_NETWORK,
            Fault.BROKEN_CONNECTION,
            Fault.PAUSE,
            Fault.PREFERRED_ELECTION),
    /** KIP-320: late words of an older leader are taken. */
    WORDS_OF_ANOTHER_LEADER(
            new SourceEdit(
                    "FollowerCore",
                    "&& generation == state.generation() && leaderEpoch =="
                            + " state.leader().leaderEpoch()",
                    "")),
    /** A follower serves all that it has replicated. */
    FOLLOWER_SERVES_ITS_LOG_END(
            new SourceEdit(
                    "FollowerCore",
                    "intact && current ? state.highWatermark() : NOT_READABLE",
                    "state.log().endOffset()")),
    /** A follower serves up to a high watermark from before an unclean election. */
    FOLLOWER_SERVES_A_VOID_WATERMARK(
            new SourceEdit("FollowerCore", "intact && current ?", "true ?"),
            Fault.UNCLEAN_ELECTION,
            Fault.KILL,
            Fault.ISOLATE,
            Fault.SLOW_NETWORK),
    /** KAFKA-15221: a member is a number, whatever its incarnation. */
    MEMBERS_BY_ID(
            new SourceEdit("IsrDecisions", "|| broker.brokerEpoch() != member.brokerEpoch()", ""),
            Fault.LOST_DISK,
            Fault.SLOW_CALLS,
            Fault.ISOLATE),
    /** Kafka 0.8: anybody leads who is there. */
    UNCLEAN_ELECTION(
            new SourceEdit(
                    "PartitionChange",
                    "lead(chosen);",
                    "lead(chosen == NO_LEADER ? first(brokers::isActive) : chosen);")),
    /** Before KIP-966: who lost its page cache stays a candidate. */
    UNCLEAN_RESTART_STAYS(
            new SourceEdit("LeaderElectionPolicy", "change.leaveUncleanly(brokerId);", "")),
    /** Logs are compared as soon as the former members have reported. */
    COMPARISON_WITHOUT_THE_ABSENT(
            new SourceEdit("LogComparison", "return new Wait(missing);", ""),
            Fault.RESTORED_VOLUME,
            Fault.KILL),
    /** Only former members are compared, though another replica may have what they lost. */
    COMPARISON_OF_MEMBERS_ONLY(
            List.of(
                    new SourceEdit(
                            "LogComparison",
                            "answer -> !wouldUndoADeletion(answer)",
                            "answer -> wasEligible(answer) && !wouldUndoADeletion(answer)"),
                    new SourceEdit(
                            "LogComparison",
                            "!holdsPrefix(candidate, log, known)",
                            "wasEligible(other) && !holdsPrefix(candidate, log, known)")),
            Fault.RESTORED_VOLUME,
            Fault.KILL),
    /** A log that is long enough is taken to have the other's records. */
    COMPARISON_BY_LENGTH(
            List.of(
                    new SourceEdit(
                            "LogComparison",
                            "boolean refutes(Answer witness, Answer other) {",
                            "boolean refutes(Answer witness, Answer other) { if (true) return"
                                    + " false;"),
                    new SourceEdit(
                            "LogComparison",
                            "ReplicaReport other, long offset) {",
                            "ReplicaReport other, long offset) { if (true) return"
                                    + " candidate.log().endOffset() >= offset;")),
            Fault.KILL,
            Fault.ISOLATE,
            Fault.SLOW_NETWORK),
    /** High watermarks and deletions from before an unclean election still count. */
    COMPARISON_ACROSS_HISTORIES(
            new SourceEdit(
                    "LogComparison",
                    "this.history = partition.history();",
                    "this.history = History.FIRST;"),
            Fault.UNCLEAN_ELECTION,
            Fault.KILL,
            Fault.TRIM),
    /** Version 0.2.0: a former member is presumed to be of the current history. */
    COMPARISON_PRESUMES_MEMBERS_CURRENT(
            new SourceEdit(
                    "LogComparison",
                    "boolean lacksMark(Answer answer) { return",
                    "boolean lacksMark(Answer answer) { return true ||"),
            Fault.UNCLEAN_ELECTION,
            Fault.RESTORED_VOLUME,
            Fault.TRIM,
            Fault.KILL),
    /** Version 0.2.0: the longest log leads with records that another replica has deleted. */
    COMPARISON_UNDOES_DELETIONS(
            new SourceEdit("LogComparison", "return deletes ?", "return false ?"),
            Fault.RESTORED_VOLUME,
            Fault.TRIM,
            Fault.KILL),
    /** A process acts on an image that is older than itself. */
    ROLES_FROM_OLD_IMAGES(new Rules(false, true, false, true)),
    /** A clean-shutdown marker is believed, though an older copy of the volume has one too. */
    CLEAN_MARKER_BELIEVED(
            new Rules(true, false, false, true),
            Fault.RESTORED_VOLUME,
            Fault.SHUTDOWN,
            Fault.POWER_CUT_OF_ALL),
    /** The same boot id is taken as proof that the page cache survived. */
    SAME_BOOT_BELIEVED(new Rules(true, false, true, true), Fault.LOST_PAGES, Fault.KILL),
    /** flush=fsync acknowledges what is in memory. */
    ACKNOWLEDGED_BEFORE_FSYNC(
            new Rules(true, true, false, false),
            Fault.POWER_CUT,
            Fault.POWER_CUT_OF_ALL,
            Fault.SLOW_DISK);

    private final List<SourceEdit> edits;
    private final Rules rules;
    private final Set<Fault> focus;

    Canary(SourceEdit edit, Fault... focus) {
        this(List.of(edit), focus);
    }

    Canary(List<SourceEdit> edits, Fault... focus) {
        this(edits, Rules.STANDARD, focus);
    }

    Canary(Rules rules, Fault... focus) {
        this(List.of(), rules, focus);
    }

    Canary(List<SourceEdit> edits, Rules rules, Fault... focus) {
        this.edits = edits;
        this.rules = rules;
        this.focus = Set.of(focus);
    }

    List<SourceEdit> edits() {
        return edits;
    }

    Rules rules() {
        return rules;
    }

    /** The faults without which it does no harm; empty if any fault reveals it. */
    Set<Fault> focus() {
        return focus;
    }
}
