package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.DidYouMean;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.files.OffsetLines;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * {@code --reset-offsets} for each selected group. As in Kafka's tool, a group that cannot be reset
 * does not keep the others from it.
 */
final class GroupResets {

    private final Session session;
    private final GroupSelection selection;
    private final ResetOptions options;
    private final boolean several;

    GroupResets(Session session, GroupSelection selection, ResetOptions options) {
        this.session = session;
        this.selection = selection;
        this.options = options;
        this.several = selection.all || selection.groups.size() > 1;
    }

    void run(TopicScope scope) {
        selection.require("--reset-offsets");
        if (options.export && session.format().isJson()) {
            throw CommandFailure.usage("--export cannot be combined with -o");
        }
        Path file = options.fromFile;
        if (file != null) {
            Map<String, SortedMap<TopicPartition, Long>> wanted = fromFile(file);
            reset(
                    List.copyOf(wanted.keySet()),
                    (group, reset) ->
                            ResetPlan.ofFile(session, wanted.getOrDefault(group, new TreeMap<>())));
        } else if (scope.isUsed()) {
            reset(selection.names(session), (group, reset) -> reset.plan(scope, selection.all));
        } else {
            throw CommandFailure.usage("--reset-offsets requires --topic or --all-topics");
        }
    }

    /**
     * {@code --all-groups} are those of the file, so that it restores them to a new cluster too.
     */
    private Map<String, SortedMap<TopicPartition, Long>> fromFile(Path file) {
        SortedMap<String, SortedMap<TopicPartition, Long>> read =
                OffsetLines.read(file, session::warn);
        SortedMap<TopicPartition, Long> unnamed = read.get(OffsetLines.ANY_GROUP);
        if (unnamed != null) {
            return Map.of(selection.one("a file without a column for the group"), unnamed);
        }
        if (selection.all) {
            Set<String> existing = Set.copyOf(selection.names(session));
            read.keySet().stream()
                    .filter(group -> !existing.contains(group))
                    .forEach(group ->
                            session.warn(
                                    "Group '" + group + "' does not exist; the reset creates it."));
            return read;
        }
        for (String group : selection.groups) {
            if (!read.containsKey(group)) {
                throw CommandFailure.local(
                                "LINE_UNREADABLE",
                                file + " has no offsets of group '" + group + "'",
                                null)
                        .didYouMean(DidYouMean.among(read.keySet(), group));
            }
        }
        int listed = read.size();
        read.keySet().retainAll(selection.groups);
        if (read.size() < listed) {
            session.notice(
                    file
                            + " also has offsets of "
                            + (listed - read.size())
                            + " other group(s), which are not reset.");
        }
        return read;
    }

    private void reset(
            List<String> groups,
            BiFunction<String, OffsetReset, SortedMap<TopicPartition, Long>> planner) {
        Map<String, SortedMap<TopicPartition, Long>> done = new LinkedHashMap<>();
        Map<String, CommandFailure> failed = new LinkedHashMap<>();
        for (String group : groups) {
            try {
                OffsetReset reset = new OffsetReset(session, selection, group, options);
                SortedMap<TopicPartition, Long> plan = planner.apply(group, reset);
                if (!plan.isEmpty()) {
                    reset.apply(plan);
                    done.put(group, plan);
                }
            } catch (CommandFailure | RejectedException e) {
                CommandFailure failure =
                        e instanceof RejectedException rejected
                                ? Explanation.of(rejected)
                                : (CommandFailure) e;
                if (!several) {
                    throw failure;
                }
                failed.put(group, failure);
                if (failure.exitCode() == ExitCode.UNREACHABLE) {
                    break;
                }
            }
        }
        new ResetPrinter(session, options, several).print(done);
        if (!options.execute) {
            session.notice("Dry run: nothing changed. Add --execute to apply.");
        }
        if (!failed.isEmpty()) {
            List<String> missed = new ArrayList<>(groups);
            missed.removeAll(done.keySet());
            throw failed.values()
                    .iterator()
                    .next()
                    .withDetail("not reset: " + String.join(", ", missed));
        }
    }
}
