package io.kq.cli.partitions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.files.ReassignmentFile;
import io.kq.cli.partitions.ReassignCommand.ExecuteOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.NodeState;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Plans and begins reassignments. The command's thread. */
public final class Reassignments {

    /** Of one call to the cluster; a call is done as a whole or not at all. */
    private static final int PARTITIONS_PER_CALL = 1000;

    private static final int PLANS_MAX = 20;

    /** The node that plans may hear of a deletion a little later than the one that refused. */
    private static final Duration NEXT_PLAN_AFTER = Duration.ofMillis(100);

    private final Session session;

    private final boolean planned;

    /**
     * For the commands of one session.
     *
     * @param planned the cluster chooses the targets, so they are no explicit assignment
     */
    public Reassignments(Session session, boolean planned) {
        this.session = session;
        this.planned = planned;
    }

    /**
     * Does what the cluster plans; with a new plan when a topic of it was deleted meanwhile.
     *
     * @param action what to do with the plan; has done nothing when it fails
     */
    public <T> T planned(
            Supplier<SortedMap<TopicPartition, List<Integer>>> plan,
            Function<SortedMap<TopicPartition, List<Integer>>, T> action) {
        for (int plans = 1; ; plans++) {
            SortedMap<TopicPartition, List<Integer>> targets = plan.get();
            try {
                return action.apply(targets);
            } catch (RejectedException e) {
                if (plans == PLANS_MAX || e.code() != ErrorCode.TOPIC_NOT_FOUND) {
                    throw e;
                }
            } catch (CommandFailure e) {
                if (plans == PLANS_MAX || !e.reason().equals(ErrorCode.TOPIC_NOT_FOUND.name())) {
                    throw e;
                }
            }
            session.terminal().interrupts().pause(NEXT_PLAN_AFTER);
        }
    }

    /** Shows the plan, in Kafka's words; as JSON it is the file for {@code --execute}. */
    void generate(SortedMap<TopicPartition, List<Integer>> plan, List<String> topics) {
        Terminal terminal = session.terminal();
        if (session.format().isJson()) {
            terminal.println(ReassignmentFile.write(plan));
        } else if (session.isKafkaTool()) {
            SortedMap<TopicPartition, PartitionDescription> now =
                    new TreeMap<>(PartitionLookup.describe(session, plan.keySet()));
            for (String topic : topics) {
                PartitionLookup.topic(session, topic)
                        .partitions()
                        .forEach(one -> now.put(new TopicPartition(topic, one.index()), one));
            }
            new KafkaReassignmentText(terminal).generated(replicas(now), plan);
        } else {
            SortedMap<TopicPartition, PartitionDescription> now =
                    PartitionLookup.describe(session, plan.keySet());
            terminal.println("Current partition replica assignment");
            terminal.println(ReassignmentFile.write(replicas(now)));
            terminal.println("");
            terminal.println("Proposed partition reassignment configuration");
            terminal.println(ReassignmentFile.write(plan));
        }
        if (plan.isEmpty()) {
            session.notice("The assignment already matches the target: nothing would change.");
        }
    }

    /**
     * Begins.
     *
     * @return what there was to do
     */
    SortedMap<TopicPartition, List<Integer>> execute(
            SortedMap<TopicPartition, List<Integer>> targets, ExecuteOptions options) {
        SortedMap<TopicPartition, PartitionDescription> now =
                PartitionLookup.describe(session, targets.keySet());
        SortedMap<TopicPartition, List<Integer>> changes = new TreeMap<>(targets);
        changes.entrySet().removeIf(target -> isDone(target.getValue(), now, target.getKey()));
        if (!options.additional) {
            requireNoneUnderWay(changes, now);
        }
        warnOfBrokersThatWillNotBeInSync(changes);
        warnOfTooFewReplicas(changes);
        begin(changes, options.dryRun);
        print(now, changes, options.dryRun);
        if (changes.isEmpty()) {
            session.notice("The assignment already matches the target: nothing to do.");
        } else if (options.dryRun) {
            session.notice("Dry run: nothing changed. Omit --dry-run to start the reassignment.");
        }
        return changes;
    }

    /**
     * Begins to move partitions.
     *
     * @throws RejectedException one of them cannot be: none was begun
     * @throws CommandFailure only some were begun
     */
    public void begin(SortedMap<TopicPartition, List<Integer>> targets, boolean validateOnly) {
        List<Map<TopicPartition, Optional<List<Integer>>>> calls = new ArrayList<>();
        targets.forEach((partition, replicas) -> {
            if (calls.isEmpty() || calls.get(calls.size() - 1).size() == PARTITIONS_PER_CALL) {
                calls.add(new TreeMap<>());
            }
            calls.get(calls.size() - 1).put(partition, Optional.of(replicas));
        });
        if (validateOnly || calls.size() > 1) {
            calls.forEach(call -> alter(call, true));
        }
        for (int i = 0; i < calls.size() && !validateOnly; i++) {
            try {
                alter(calls.get(i), false);
            } catch (RejectedException e) {
                throw i == 0 ? e : begunInPart(i * PARTITIONS_PER_CALL, targets.size(), e);
            }
        }
    }

    private void alter(Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        session.await(
                planned
                        ? session.admin().alterPlannedReplicas(targets, validateOnly)
                        : session.admin().alterReplicas(targets, validateOnly));
    }

    private static CommandFailure begunInPart(int begun, int all, RejectedException why) {
        return CommandFailure.of(
                        ErrorCode.FAILED_PRECONDITION,
                        "Only "
                                + begun
                                + " of "
                                + all
                                + " reassignments were started: "
                                + why.getMessage())
                .next("kq reassign --list (shows them); run the command again when they complete");
    }

    private static boolean isDone(
            List<Integer> target,
            SortedMap<TopicPartition, PartitionDescription> now,
            TopicPartition id) {
        PartitionDescription partition = now.get(id);
        return partition != null
                && partition.adding().isEmpty()
                && partition.removing().isEmpty()
                && partition.replicas().equals(target);
    }

    /** Others may be: only these would be changed. */
    private static void requireNoneUnderWay(
            SortedMap<TopicPartition, List<Integer>> changes,
            SortedMap<TopicPartition, PartitionDescription> now) {
        List<TopicPartition> busy =
                changes.keySet().stream()
                        .filter(id -> {
                            PartitionDescription partition = now.get(id);
                            return partition != null
                                    && !(partition.adding().isEmpty()
                                            && partition.removing().isEmpty());
                        })
                        .toList();
        if (!busy.isEmpty()) {
            throw CommandFailure.of(
                            ErrorCode.FAILED_PRECONDITION,
                            "A reassignment of "
                                    + PartitionLookup.names(busy)
                                    + " is in progress: nothing was started.")
                    .next(
                            "kq reassign --list (shows it), and wait; or add --additional to change"
                                    + " it");
        }
    }

    private void warnOfBrokersThatWillNotBeInSync(
            SortedMap<TopicPartition, List<Integer>> changes) {
        for (BrokerDescription broker :
                session.await(session.admin().describeCluster()).brokers()) {
            if (broker.state() == NodeState.UP) {
                continue;
            }
            List<TopicPartition> waiting =
                    changes.entrySet().stream()
                            .filter(change -> change.getValue().contains(broker.id()))
                            .map(Map.Entry::getKey)
                            .toList();
            if (!waiting.isEmpty()) {
                session.notice(
                        "WARNING: broker "
                                + broker.id()
                                + (broker.up()
                                        ? " is drained; these reassignments wait until it is"
                                                + " undrained: "
                                        : " is down; these reassignments wait until it returns: ")
                                + PartitionLookup.names(waiting));
            }
        }
    }

    /** What was set stays, whatever becomes of the replicas. */
    private void warnOfTooFewReplicas(SortedMap<TopicPartition, List<Integer>> changes) {
        Map<String, Integer> fewest = new TreeMap<>();
        changes.forEach((id, replicas) -> fewest.merge(id.topic(), replicas.size(), Math::min));
        fewest.forEach((topic, replicas) -> {
            Map<String, String> set = PartitionLookup.topic(session, topic).configs();
            TopicConfig minIsr = TopicConfig.MIN_INSYNC_REPLICAS;
            if (set.containsKey(minIsr.key()) && minIsr.number(set) > replicas) {
                session.notice(
                        "WARNING: topic "
                                + topic
                                + " has "
                                + minIsr.key()
                                + "="
                                + minIsr.number(set)
                                + ": with "
                                + replicas
                                + " replica(s) all writes are rejected.");
            }
        });
    }

    private void print(
            SortedMap<TopicPartition, PartitionDescription> now,
            SortedMap<TopicPartition, List<Integer>> changes,
            boolean dryRun) {
        SortedMap<TopicPartition, List<Integer>> before = replicas(now);
        before.keySet().retainAll(changes.keySet());
        Terminal terminal = session.terminal();
        if (session.format().isJson()) {
            JsonText json = new JsonText();
            json.beginObject();
            json.name("begun").value(!dryRun);
            json.name("partitions")
                    .array(
                            changes.entrySet(),
                            change -> {
                                json.beginObject();
                                json.name("topic").value(change.getKey().topic());
                                json.name("partition").value(change.getKey().partition());
                                json.name("before")
                                        .numbers(before.getOrDefault(change.getKey(), List.of()));
                                json.name("replicas").numbers(change.getValue());
                                json.endObject();
                            });
            terminal.println(json.endObject().toString());
        } else if (session.isKafkaTool() && !now.isEmpty()) {
            new KafkaReassignmentText(terminal).started(replicas(now));
        } else if (!changes.isEmpty()) {
            terminal.println("Current partition replica assignment");
            terminal.println("");
            terminal.println(ReassignmentFile.write(before));
            terminal.println("");
            if (!dryRun) {
                terminal.println(
                        "Save this to use as the --reassignment-json-file option during rollback");
                terminal.println(
                        "Successfully started partition reassignments for "
                                + PartitionLookup.names(changes.keySet()));
            }
        }
    }

    private static SortedMap<TopicPartition, List<Integer>> replicas(
            SortedMap<TopicPartition, PartitionDescription> partitions) {
        SortedMap<TopicPartition, List<Integer>> replicas = new TreeMap<>();
        partitions.forEach((id, partition) ->
                replicas.put(
                        id,
                        partition.replicas().stream()
                                .filter(broker -> !partition.adding().contains(broker))
                                .toList()));
        return replicas;
    }
}
