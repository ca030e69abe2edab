package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.Session;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.StreamsDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** Deletes the internal topics of streams groups, after a reset or with the group. */
final class InternalTopicDeletion {
    @Option(
            names = "--delete-all-internal-topics",
            description =
                    "With --delete or an executed reset: also delete the repartition and changelog"
                            + " topics, and so the application's state.")
    boolean all;

    @Option(
            names = "--delete-internal-topic",
            paramLabel = "T",
            description = "With an executed reset: only this one. Repeatable.")
    List<String> named = new ArrayList<>();

    void check(boolean deletesGroups, boolean executesReset) {
        if (all && !deletesGroups && !executesReset) {
            throw CommandFailure.usage(
                    "--delete-all-internal-topics requires --delete, or --reset-offsets with"
                            + " --execute");
        }
        if (!named.isEmpty() && (all || !executesReset)) {
            throw CommandFailure.usage(
                    "--delete-internal-topic requires --reset-offsets with --execute, and excludes"
                            + " --delete-all-internal-topics");
        }
    }

    /**
     * Runs the action, and deletes the topics only if it has succeeded for every group. Both a
     * reset and a deletion fail for a group with members.
     */
    void after(Session session, GroupSelection selection, Runnable action) {
        if (!all && named.isEmpty()) {
            action.run();
            return;
        }
        Set<String> topics = select(session, selection);
        if (!topics.isEmpty()) {
            Confirmation.require(
                    session, "Delete " + String.join(", ", topics) + "?", "Nothing was changed.");
        }
        action.run();
        requireStopped(session, selection);
        for (String topic : topics) {
            delete(session, topic);
        }
    }

    private Set<String> select(Session session, GroupSelection selection) {
        Set<String> topics = new TreeSet<>();
        for (GroupDescription group : selection.describe(session)) {
            if (group.streams().isEmpty()) {
                throw CommandFailure.usage(
                        "group '"
                                + group.listing().group()
                                + "' is not a streams group, so its internal topics are unknown");
            }
            topics.addAll(internalTopics(session, group.listing().group(), group.streams().get()));
        }
        for (String topic : named) {
            if (!topics.contains(topic)) {
                throw CommandFailure.usage("'" + topic + "' is not an internal topic of the group");
            }
        }
        return all ? topics : new TreeSet<>(named);
    }

    /**
     * A table can use its source topic as its changelog. And any member may call a topic internal,
     * so the name must also begin with the application's id, as Kafka Streams' own do.
     */
    private static Set<String> internalTopics(
            Session session, String groupId, StreamsDescription streams) {
        Set<String> topics = new TreeSet<>();
        for (StreamsDescription.Subtopology subtopology : streams.subtopologies()) {
            topics.addAll(subtopology.repartitionTopics());
            topics.addAll(subtopology.changelogTopics());
        }
        streams.subtopologies().forEach(one -> one.sourceTopics().forEach(topics::remove));
        for (String topic : List.copyOf(topics)) {
            if (!topic.startsWith(groupId + "-")
                    || !topic.matches(".*-(changelog|repartition|topic)")) {
                session.warn(
                        "Topic '"
                                + topic
                                + "' is kept: its name is not that of an internal topic of group '"
                                + groupId
                                + "'.");
                topics.remove(topic);
            }
        }
        return topics;
    }

    /** A reset of several groups skips one without offsets, even if it is running. */
    private static void requireStopped(Session session, GroupSelection selection) {
        for (String name : selection.names(session)) {
            if (selection
                    .find(session, name)
                    .filter(group -> !group.members().isEmpty())
                    .isPresent()) {
                throw CommandFailure.of(
                        ErrorCode.GROUP_NOT_EMPTY,
                        "Group '" + name + "' has members, so no internal topic was deleted.");
            }
        }
    }

    private static void delete(Session session, String topic) {
        try {
            session.await(session.admin().deleteTopic(topic));
            session.notice("Deleted internal topic " + topic + ".");
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.TOPIC_NOT_FOUND) {
                throw e;
            }
        }
    }
}
