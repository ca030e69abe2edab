package io.kq.cli.groups;

import io.kq.cli.shell.Session;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.StreamsDescription;

/** What is said beside a description, as Kafka says it. */
final class Notices {

    private Notices() {}

    /** A blank line, and that the group has no members if so. */
    static void beforeDescription(Session session, GroupDescription group) {
        state(session, group);
        session.terminal().println("");
    }

    /** The same if no table follows. Kafka's tool then prints no blank line. */
    static void withoutTable(Session session, GroupDescription group) {
        state(session, group);
        if (!session.isKafkaTool()) {
            session.terminal().println("");
        }
    }

    /**
     * What {@code kafka-streams-groups} says before a state, and then the {@link #streamsStatus}.
     */
    static void ofStreams(Session session, GroupDescription group) {
        if (group.members().isEmpty()) {
            session.remark(
                    "\nError: Streams group '"
                            + group.listing().group()
                            + "' has no active members.");
        }
        streamsStatus(session, group);
    }

    /** What keeps the application of a streams group from running. */
    static void streamsStatus(Session session, GroupDescription group) {
        String name = "Streams group '" + group.listing().group() + "'";
        group.streams()
                .filter(streams -> !streams.status().isEmpty())
                .ifPresent(streams ->
                        session.warn(
                                name
                                        + " has no tasks ("
                                        + streams.status()
                                        + "). "
                                        + streams.statusDetail()));
        group.streams()
                .map(StreamsDescription::shutdownRequester)
                .filter(member -> !member.isEmpty())
                .ifPresent(member ->
                        session.warn(
                                name
                                        + " is shutting down at the request of member "
                                        + member
                                        + "."));
    }

    private static void state(Session session, GroupDescription group) {
        streamsStatus(session, group);
        if (group.members().isEmpty()) {
            session.notice("");
            String kind = group.listing().isShare() ? "Share" : "Consumer";
            session.notice(
                    kind + " group '" + group.listing().group() + "' has no active members.");
        } else if (group.listing().isRebalancing()) {
            session.notice("");
            session.notice(
                    "Warning: Consumer group '" + group.listing().group() + "' is rebalancing.");
        }
    }
}
