package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.ShellWord;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Option;

/** Which groups are meant. */
final class GroupSelection {

    private static final int IN_FLIGHT_MAX = 32;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "G",
            description = "A group id. Repeatable.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "All consumer groups, or all share groups.")
    boolean all;

    @Option(
            names = "--share",
            description = "Only share groups; a reset creates one. (kafka-share-groups)")
    boolean share;

    @Option(names = "--streams", description = "Only streams groups. (kafka-streams-groups)")
    boolean streams;

    /** The type of group that the options select, as Kafka's tools name it. */
    String kind() {
        if (share) {
            return "share";
        }
        return streams ? "streams" : "consumer";
    }

    /** Whether the group has the type of {@code --share} or {@code --streams}, if one was given. */
    boolean allows(GroupListing group) {
        return (!share || group.isShare()) && (!streams || group.isStreams());
    }

    boolean isEmpty() {
        return groups.isEmpty() && !all;
    }

    /** Refuses a verb without groups. */
    void require(String verb) {
        if (groups.contains("")) {
            throw CommandFailure.usage("--group must not be empty");
        }
        if (isEmpty()) {
            throw CommandFailure.usage(verb + " requires --group or --all-groups");
        }
        if (all && !groups.isEmpty()) {
            throw CommandFailure.usage("--group cannot be combined with --all-groups");
        }
    }

    /** The one group of a verb that has one. */
    String one(String verb) {
        if (all || groups.size() != 1) {
            throw CommandFailure.usage(verb + " requires exactly one --group");
        }
        return groups.get(0);
    }

    List<String> names(Session session) {
        return all
                ? session.await(session.admin().listGroups()).stream()
                        .filter(group -> group.isShare() == share && allows(group))
                        // Kafka's tool for consumer groups does not see streams groups.
                        .filter(group ->
                                !group.isStreams()
                                        || !session.dialect().is("kafka-consumer-groups"))
                        .map(GroupListing::group)
                        .toList()
                : groups.stream().distinct().toList();
    }

    /** All that are meant; one that was named and is not there is an error. */
    List<GroupDescription> describe(Session session) {
        List<GroupDescription> described = new ArrayList<>();
        List<String> names = names(session);
        Deque<CompletableFuture<GroupDescription>> asked = new ArrayDeque<>();
        Iterator<String> unasked = names.iterator();
        for (String name : names) {
            while (unasked.hasNext() && asked.size() < IN_FLIGHT_MAX) {
                asked.add(session.admin().describeGroup(unasked.next()));
            }
            try {
                described.add(requireType(session.await(asked.remove())));
            } catch (RejectedException e) {
                if (e.code() != ErrorCode.GROUP_NOT_FOUND) {
                    throw e;
                }
                if (!all && session.isKafkaTool()) {
                    reportMissing(session, name);
                } else if (!all) {
                    throw notFound(session, e, name);
                }
            }
        }
        return described;
    }

    /** The same group, unless the options select another type. */
    GroupDescription requireType(GroupDescription group) {
        if (!allows(group.listing())) {
            throw CommandFailure.of(
                            ErrorCode.GROUP_NOT_FOUND,
                            "Group '"
                                    + group.listing().group()
                                    + "' is not a "
                                    + kind()
                                    + " group.")
                    .next("kq groups --list --type");
        }
        return group;
    }

    /** Empty if it does not exist, or the caller may change but not describe it. */
    Optional<GroupDescription> find(Session session, String name) {
        try {
            return Optional.of(requireType(session.await(session.admin().describeGroup(name))));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.GROUP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether the group is a share group, or would be created as one. */
    boolean isShare(Optional<GroupDescription> group) {
        return group.map(found -> found.listing().isShare()).orElse(share);
    }

    /** Kafka's tools exit with 0 for a missing group, and cleanup scripts rely on that. */
    static void reportMissing(Session session, String name) {
        session.terminal().println("\nError: Group '" + name + "' does not exist.");
    }

    /** A group that was named and does not exist: says which one may have been meant. */
    static CommandFailure notFound(Session session, RejectedException why, String name) {
        return CommandFailure.from(why, "Consumer group '" + name + "' does not exist.")
                .didYouMean(Suggestion.nearest(name, others(session)).orElse(""))
                .next("kq groups --list");
    }

    /** A suggestion is worth one more call, and never a second failure. */
    private static List<String> others(Session session) {
        try {
            return session.await(session.admin().listGroups()).stream()
                    .map(GroupListing::group)
                    .toList();
        } catch (RejectedException e) {
            return List.of();
        }
    }

    /** A group has members, and what was asked for needs one that has none. */
    static CommandFailure notEmpty(RejectedException why, String name) {
        return CommandFailure.from(why)
                .next(
                        "stop its consumers first (a static member remains until its session times"
                                + " out); kq groups --describe --group "
                                + ShellWord.of(name)
                                + " --members shows them");
    }
}
