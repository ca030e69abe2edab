package io.kq.cli.partitions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.ElectionOutcome.LogEnd;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Has leaders elected and says what came of it. An unclean election is only ever asked for of
 * partitions that were shown to the person before. The command's thread.
 */
final class LeaderElections {

    /** Keeps a request and its results below the message limit, whatever the topics' names. */
    private static final int PARTITIONS_PER_CALL = 5_000;

    private static final String ALREADY_ELECTED = "Valid replica already elected for partitions ";

    private final Session session;

    LeaderElections(Session session) {
        this.session = session;
    }

    /** Empty: all partitions. */
    void preferred(List<TopicPartition> partitions) {
        List<ElectionOutcome> outcomes =
                partitions.isEmpty() ? electAllPreferred() : elect(false, partitions);
        if (outcomes.isEmpty()) {
            session.notice("Every partition is led by its preferred leader.");
        }
        report("PREFERRED", outcomes, Map.of());
    }

    /**
     * For those that have no leader.
     *
     * @param all instead of {@code partitions}: all that there are
     */
    void uncleanly(List<TopicPartition> partitions, boolean all) {
        // Stale metadata still names dead leaders, so it would seem that nothing needs electing.
        if (session.await(session.admin().healthReport()).stale()) {
            throw CommandFailure.of(
                            ErrorCode.QUORUM_LOST,
                            "No leader can be elected without an active controller, and the node"
                                    + " that answered has no contact with one.")
                    .next("kq cluster health (shows which voters to start)");
        }
        SortedMap<TopicPartition, PartitionDescription> leaderless =
                new TreeMap<>(
                        all
                                ? PartitionLookup.describeAll(
                                        session, partition -> partition.leader() < 0)
                                : PartitionLookup.describe(session, partitions));
        leaderless.values().removeIf(partition -> partition.leader() >= 0);
        if (leaderless.isEmpty()) {
            session.notice("All of these partitions have a leader: no unclean election is needed.");
            if (session.isKafkaTool() && !all) {
                session.terminal().println(ALREADY_ELECTED + names(partitions));
            }
            report("UNCLEAN", List.of(), leaderless);
            return;
        }
        announce(leaderless);
        Confirmation.require(
                session,
                "Run an unclean leader election for "
                        + PartitionLookup.names(leaderless.keySet())
                        + " and accept that risk?",
                "No leader was elected.");
        report("UNCLEAN", elect(true, List.copyOf(leaderless.keySet())), leaderless);
    }

    private List<ElectionOutcome> electAllPreferred() {
        try {
            return session.await(session.admin().electLeaders(false, List.of()));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.MESSAGE_TOO_LARGE) {
                throw e;
            }
        }
        session.notice(
                "The election ran, but its results do not fit in one response. Repeating it for the"
                        + " partitions that still need it.");
        SortedMap<TopicPartition, PartitionDescription> displaced =
                PartitionLookup.describeAll(
                        session, partition -> partition.leader() != partition.replicas().get(0));
        return elect(false, List.copyOf(displaced.keySet()));
    }

    /** If a later request fails, the results so far are kept: they may report lost records. */
    private List<ElectionOutcome> elect(boolean unclean, List<TopicPartition> partitions) {
        List<ElectionOutcome> outcomes = new ArrayList<>();
        for (int from = 0; from < partitions.size(); from += PARTITIONS_PER_CALL) {
            List<TopicPartition> some =
                    partitions.subList(
                            from, Math.min(partitions.size(), from + PARTITIONS_PER_CALL));
            try {
                outcomes.addAll(session.await(session.admin().electLeaders(unclean, some)));
            } catch (RejectedException e) {
                if (from == 0) {
                    throw e;
                }
                partitions
                        .subList(from, partitions.size())
                        .forEach(id ->
                                outcomes.add(
                                        new ElectionOutcome(
                                                id, false, -1, Optional.empty(), Optional.of(e))));
                break;
            }
        }
        return outcomes;
    }

    private void announce(SortedMap<TopicPartition, PartitionDescription> leaderless) {
        warn(
                "An unclean election chooses a leader that may lack acknowledged records. Any"
                        + " that it lacks are lost permanently.");
        leaderless.forEach(
                (id, partition) -> warn(id + " has no leader; " + alternative(partition)));
    }

    /**
     * No replica is promised to be complete: a former ISR member may have come back with older
     * data, and then one outside the ISR is the one that has the records.
     */
    private static String alternative(PartitionDescription partition) {
        String lastInSync = "last in sync: " + brokers(complete(partition), partition) + ".";
        return partition.offline().isEmpty()
                ? lastInSync + " All its replicas are up: run kq doctor first."
                : lastInSync
                        + " Start "
                        + partition.offline().stream()
                                .map(id -> "broker " + id)
                                .collect(Collectors.joining(", "))
                        + " first: with all replicas up, the controller elects a complete one.";
    }

    private static String brokers(SortedSet<Integer> ids, PartitionDescription partition) {
        return ids.stream().map(id -> broker(id, partition)).collect(Collectors.joining(", "));
    }

    private static String broker(int id, PartitionDescription partition) {
        return "broker " + id + (partition.offline().contains(id) ? " (down)" : "");
    }

    /** With {@code -q} too: nobody is to lose records without having been told. */
    private void warn(String what) {
        session.terminal().errorLine("WARNING: " + what);
    }

    /** Who had all that was committed when it was last heard of. */
    private static SortedSet<Integer> complete(PartitionDescription partition) {
        SortedSet<Integer> complete = new TreeSet<>(partition.isr());
        complete.addAll(partition.elr());
        return complete;
    }

    private void report(
            String type,
            List<ElectionOutcome> outcomes,
            Map<TopicPartition, PartitionDescription> before) {
        print(type, outcomes);
        for (ElectionOutcome outcome : outcomes) {
            PartitionDescription partition = before.get(outcome.partition());
            List<Integer> offline = partition == null ? List.of() : partition.offline();
            outcome.lost().ifPresent(loss -> warn(UncleanElectionText.of(outcome, loss, offline)));
        }
        List<ElectionOutcome> refused =
                outcomes.stream().filter(o -> o.refusal().isPresent()).toList();
        if (!refused.isEmpty()) {
            throw refusal(refused, outcomes.size());
        }
    }

    private void print(String type, List<ElectionOutcome> outcomes) {
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case JSON -> {
                JsonText json = new JsonText();
                json.beginObject().name("electionType").value(type);
                json.name("results").array(outcomes, outcome -> write(json, outcome));
                terminal.println(json.endObject().toString());
            }
            case JSONL ->
                    outcomes.forEach(outcome -> {
                        JsonText json = new JsonText();
                        write(json, outcome);
                        terminal.println(json.toString());
                    });
            case TABLE, WIDE, NAME -> sentences(terminal, type, outcomes);
        }
    }

    /** In Kafka's words. */
    private void sentences(Terminal terminal, String type, List<ElectionOutcome> outcomes) {
        List<TopicPartition> elected = new ArrayList<>();
        List<TopicPartition> before = new ArrayList<>();
        for (ElectionOutcome outcome : outcomes) {
            if (outcome.refusal().isEmpty()) {
                (outcome.elected() ? elected : before).add(outcome.partition());
            }
        }
        if (!elected.isEmpty()) {
            terminal.println(
                    "Successfully completed leader election ("
                            + type
                            + ") for partitions "
                            + names(elected));
        }
        if (!before.isEmpty()) {
            terminal.println(ALREADY_ELECTED + names(before));
        }
    }

    private String names(List<TopicPartition> partitions) {
        return session.isKafkaTool()
                ? PartitionLookup.allNames(partitions, ", ")
                : PartitionLookup.names(partitions);
    }

    private static CommandFailure refusal(List<ElectionOutcome> refused, int asked) {
        RejectedException why = refused.get(0).refusal().orElseThrow();
        CommandFailure failure =
                asked == 1
                        ? CommandFailure.from(why)
                        : CommandFailure.from(
                                why,
                                refused.size()
                                        + " of "
                                        + asked
                                        + " partitions failed ("
                                        + PartitionLookup.names(
                                                refused.stream()
                                                        .map(ElectionOutcome::partition)
                                                        .toList())
                                        + "): "
                                        + why.getMessage());
        if (why.code() == ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE
                || why.code() == ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE) {
            String topic = refused.get(0).partition().topic();
            return failure.next(
                            "kq topics --describe --topic " + topic + " -o wide (shows the ISR)")
                    .next("kq cluster brokers (shows which are down), start them, and try again");
        }
        return failure.next(Explanation.of(why).nextSteps().get(0));
    }

    private static void write(JsonText json, LogEnd log) {
        json.beginObject().name("broker").value(log.brokerId());
        json.name("lastEpoch").value(log.lastEpoch());
        json.name("endOffset").value(log.endOffset()).endObject();
    }

    private static void write(JsonText json, ElectionOutcome outcome) {
        json.beginObject();
        json.name("topic").value(outcome.partition().topic());
        json.name("partition").value(outcome.partition().partition());
        json.name("elected").value(outcome.elected());
        json.name("leader").value(outcome.leader());
        outcome.lost()
                .ifPresent(loss -> {
                    json.name("unclean").beginObject();
                    json.name("logEndOffset").value(loss.logEndOffset());
                    json.name("complete").numbers(loss.complete());
                    json.name("runningLogs").array(loss.runningLogs(), log -> write(json, log));
                    json.endObject();
                });
        outcome.refusal()
                .ifPresent(why -> {
                    json.name("error").beginObject();
                    json.name("reason").value(why.code().name());
                    json.name("message").value(why.getMessage());
                    json.endObject();
                });
        json.endObject();
    }
}
