package io.kq.cli.consume;

import io.kq.cli.shell.Session;
import io.kq.client.admin.TopicDescription;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Describes the topics that a consumer reads, without fetching the partitions of the others. */
final class MatchingTopics {

    private MatchingTopics() {}

    /** The topics that match and are not internal, sorted by name. */
    static Collection<TopicDescription> describe(Session session, Pattern include) {
        return describe(
                session,
                session.await(session.admin().listTopicNames(false)).stream()
                        .filter(include.asMatchPredicate())
                        .toList());
    }

    /** Those of the topics that exist, sorted by name. */
    static Collection<TopicDescription> describe(Session session, List<String> names) {
        return new TreeMap<>(session.await(session.admin().describeTopics(names))).values();
    }
}
