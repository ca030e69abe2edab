package io.kq.cli.consume;

import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.client.KqConsumer.Range;
import io.kq.client.KqGroupConsumer;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.client.group.AssignmentListener;
import io.kq.client.group.Subscription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The share of a group's member: the coordinator says what it is. One thread. */
final class GroupShare implements ReadPartitions {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private final Session session;
    private final KqGroupConsumer consumer;
    private final String groupId;
    private final @Nullable String topic;
    private final @Nullable Pattern include;
    private Set<TopicPartition> atTheStart = Set.of();
    private @Nullable Long lookedAtOthersNanos;

    GroupShare(
            Session session,
            KqGroupConsumer consumer,
            String groupId,
            @Nullable String topic,
            @Nullable Pattern include) {
        this.session = session;
        this.consumer = consumer;
        this.groupId = groupId;
        this.topic = topic;
        this.include = include;
    }

    /** A group may wait for a topic; a person who typed a name that is not there would not know. */
    @Override
    public void start() {
        atTheStart = new HashSet<>();
        String name = topic;
        Pattern pattern = include;
        for (TopicDescription found :
                pattern == null
                        ? MatchingTopics.describe(session, List.of(String.valueOf(name)))
                        : MatchingTopics.describe(session, pattern)) {
            IntStream.range(0, found.partitions().size())
                    .forEach(i -> atTheStart.add(new TopicPartition(found.name(), i)));
        }
        if (name != null && atTheStart.isEmpty()) {
            throw Explanation.noTopic(
                    session, name, "kq topics --create --topic " + name + " --partitions 3");
        }
        consumer.subscribe(
                pattern == null
                        ? Subscription.topics(String.valueOf(name))
                        : Subscription.pattern(pattern.pattern()),
                new Losses());
    }

    /** Says it if the group took this consumer for dead: others may print some records again. */
    private final class Losses implements AssignmentListener {
        @Override
        public void onAssigned(Set<TopicPartition> partitions) {}

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {}

        @Override
        public void onLost(Set<TopicPartition> partitions) {
            session.notice(
                    "WARNING: this consumer was evicted from the group and its partitions were"
                            + " reassigned; the last records may be delivered again.");
        }
    }

    @Override
    public Set<TopicPartition> partitions() {
        Set<TopicPartition> share = new HashSet<>(consumer.assignment());
        share.addAll(consumer.starting());
        return share;
    }

    @Override
    public Set<TopicPartition> atTheStart() {
        return atTheStart;
    }

    @Override
    public boolean hasPattern() {
        return include != null;
    }

    @Override
    public Optional<Duration> refreshEvery() {
        return topic == null ? Optional.empty() : Optional.of(LOOK_EVERY);
    }

    /** Partitions come by themselves; that the topic is gone is not said by the group. */
    @Override
    public boolean refresh() {
        String name = topic;
        if (name != null && consumer.assignment().isEmpty() && isGone(name)) {
            throw new RejectedException(
                            ErrorCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist.")
                    .with("name", name);
        }
        return false;
    }

    private boolean isGone(String name) {
        try {
            return session.await(session.admin().describeTopic(name)).partitions().isEmpty();
        } catch (RejectedException e) {
            return e.code() == ErrorCode.TOPIC_NOT_FOUND;
        }
    }

    @Override
    public boolean commits() {
        return true;
    }

    @Override
    public boolean areReadByOthers(Map<TopicPartition, Range> ends) {
        if (consumer.trouble().isPresent()) {
            return false; // it may have a share once it has joined
        }
        long now = session.terminal().clock().nanoTime();
        Long looked = lookedAtOthersNanos;
        if (looked != null && now - looked < LOOK_EVERY.toNanos()) {
            return false;
        }
        lookedAtOthersNanos = now;
        Map<TopicPartition, GroupDescription.Offset> committed;
        try {
            committed = session.await(session.admin().describeGroup(groupId)).offsets();
        } catch (RejectedException e) {
            return false; // its coordinator may be moving: trouble() says so
        }
        return ends.entrySet().stream()
                .filter(each -> each.getValue().start() < each.getValue().end())
                .allMatch(each -> {
                    GroupDescription.Offset offset = committed.get(each.getKey());
                    return offset != null && offset.offset() >= each.getValue().end();
                });
    }

    @Override
    public Optional<String> trouble() {
        return consumer.trouble().map(why -> why.getMessage() + " [" + why.code() + "]");
    }
}
