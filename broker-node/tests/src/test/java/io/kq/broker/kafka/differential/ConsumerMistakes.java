package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import java.util.List;

/** Wrong and unusual requests to a stable KIP-848 group. None of them changes its members. */
final class ConsumerMistakes {

    private final Session session;
    private final Offsets offsets;
    private final List<Topic> topics;
    private final Topic unread;
    private int otherGroups;

    ConsumerMistakes(Session session, Offsets offsets, List<Topic> topics) {
        this.session = session;
        this.offsets = offsets;
        this.topics = topics;
        this.unread = Topic.shared(session, topics.size() == 1 ? "b" : "wide");
    }

    void make(List<ConsumerMember> members) {
        if (members.isEmpty()) {
            session.runOneOf(
                    () -> administer("of an empty group"),
                    () -> actAsStranger("in an empty group", offsets.group()));
            return;
        }
        ConsumerMember member = session.pick(members);
        session.runOneOf(
                () -> heartbeat(member),
                () -> useOffsets(member),
                this::joinAnotherGroup,
                () -> administer("of a consumer group"),
                () -> actAsStranger("in a consumer group", offsets.group()),
                () -> actAsStranger("in an unknown group", session.name("none")));
    }

    private void heartbeat(ConsumerMember member) {
        ConsumerGroupHeartbeatRequestData request = member.minimalRequest();
        int version = member.version();
        session.runOneOf(
                () ->
                        session.call(
                                "in a later epoch",
                                request.setMemberEpoch(member.epoch + 1),
                                version),
                () -> session.call("in epoch -3", request.setMemberEpoch(-3), version),
                () -> session.call("with an empty member id", request.setMemberId(""), version),
                () -> session.call("with an empty group id", request.setGroupId(""), version),
                () -> session.call("with an empty instance id", request.setInstanceId(""), version),
                () -> session.call("with an empty rack id", request.setRackId(""), version),
                () -> session.call("without its instance id", request.setInstanceId(null), version),
                () ->
                        session.call(
                                "with a wrong instance id",
                                request.setInstanceId("other")
                                        .setMemberEpoch(
                                                session.pick(List.of(member.epoch, -1, -2))),
                                version),
                () ->
                        session.call(
                                "stopping without an instance id",
                                request.setInstanceId(null).setMemberEpoch(-2),
                                version),
                () ->
                        session.call(
                                "with an unknown assignor",
                                request.setServerAssignor("other"),
                                version),
                () -> session.call("with an empty pattern", request.setSubscribedTopicRegex(""), 1),
                () ->
                        session.call(
                                "with an invalid pattern", request.setSubscribedTopicRegex("("), 1),
                () -> {
                    if (member.previousEpoch > 0) {
                        session.call(
                                "in an earlier epoch",
                                request.setMemberEpoch(member.previousEpoch),
                                version);
                    }
                },
                () -> {
                    if (member.instanceId != null) {
                        session.call(
                                "with an instance id in use",
                                member.fullRequest()
                                        .setMemberId("second")
                                        .setMemberEpoch(0)
                                        .setTopicPartitions(List.of()),
                                version);
                    }
                });
    }

    private void useOffsets(ConsumerMember member) {
        Topic topic = topics.get(0);
        Offsets.Sender sender = member.sender();
        int version = session.between(9, 10);
        List<Topic> fetched =
                List.of(Topic.missing(session), new Topic(topic.name(), topic.id(), 0));
        session.runOneOf(
                () -> offsets.commit("of any partition", sender, version, unread, 0),
                () ->
                        offsets.commit(
                                "in a later epoch",
                                sender.inEpoch(member.epoch + 1),
                                version,
                                topic,
                                0),
                () -> offsets.commit("without an epoch", sender.inEpoch(-1), version, topic, 0),
                () ->
                        offsets.commit(
                                "in a version without epochs",
                                sender,
                                session.between(2, 8),
                                topic,
                                0),
                () ->
                        session.call(
                                "of a member",
                                Offsets.fetchRequest(sender, version, fetched),
                                version),
                () ->
                        session.call(
                                "in a later epoch",
                                Offsets.fetchRequest(
                                        sender.inEpoch(member.epoch + 1), version, fetched),
                                version),
                () ->
                        session.call(
                                "without an epoch",
                                Offsets.fetchRequest(sender.inEpoch(-1), version, fetched),
                                version),
                () -> {
                    if (member.previousEpoch > 0) {
                        Offsets.Sender earlier = sender.inEpoch(member.previousEpoch);
                        session.call(
                                "in an earlier epoch",
                                Offsets.fetchRequest(earlier, version, fetched),
                                version);
                        offsets.commit("in an earlier epoch", earlier, version, unread, 0);
                    }
                });
    }

    private void administer(String situation) {
        session.runOneOf(
                () -> offsets.describeClassic(situation),
                () ->
                        offsets.commit(
                                "from outside " + situation, offsets.outsider(), topics.get(0), 0),
                () -> offsets.delete(situation, topics.get(0), 0),
                () -> offsets.deleteGroup(situation));
    }

    private void actAsStranger(String where, String group) {
        String situation = "of an unknown member " + where;
        ConsumerMember stranger =
                new ConsumerMember(
                        session, group, "nobody", session.chance(30) ? "none" : null, topics);
        stranger.epoch = 3;
        Offsets.Sender sender = stranger.sender();
        session.runOneOf(
                () -> session.call(situation, stranger.fullRequest(), stranger.version()),
                () -> stranger.leave("leaving, " + situation, -1),
                () -> offsets.commit(situation, sender, topics.get(0), 0),
                () ->
                        session.call(
                                situation,
                                Offsets.fetchRequest(sender, 9, List.of(Topic.missing(session))),
                                9),
                () -> session.call(situation, ClassicMember.heartbeatRequest(sender), 4),
                () -> ClassicMember.leave(session, situation, sender));
    }

    /** In a group of its own, because one broker may accept what the other rejects. */
    private void joinAnotherGroup() {
        ConsumerMember joiner =
                new ConsumerMember(
                        session, session.name("other" + ++otherGroups), "joiner", null, topics);
        joiner.topics = List.of(topics.get(0).name());
        ConsumerGroupHeartbeatRequestData request = joiner.fullRequest();
        int version = joiner.version();
        List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned =
                List.of(
                        new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                .setTopicId(topics.get(0).id())
                                .setPartitions(List.of(0)));
        session.runOneOf(
                () ->
                        session.call(
                                "joining without a list of partitions",
                                request.setTopicPartitions(null),
                                version),
                () ->
                        session.call(
                                "joining with partitions",
                                request.setTopicPartitions(owned),
                                version),
                () ->
                        session.call(
                                "joining without a timeout",
                                request.setRebalanceTimeoutMs(-1),
                                version),
                () ->
                        session.call(
                                "joining with a timeout of 0",
                                request.setRebalanceTimeoutMs(0),
                                version),
                () ->
                        session.call(
                                "joining without a subscription",
                                request.setSubscribedTopicNames(null),
                                version),
                () ->
                        session.call(
                                "joining with no topics",
                                request.setSubscribedTopicNames(List.of()),
                                version),
                () ->
                        session.call(
                                "joining with an invalid topic name",
                                request.setSubscribedTopicNames(List.of("a b", "b")),
                                version),
                () ->
                        session.call(
                                "joining with an empty assignor",
                                request.setServerAssignor(""),
                                version),
                () -> session.call("joining without a member id", request.setMemberId(""), 1),
                () -> {
                    session.call("joining with a rack id", request.setRackId("rack"), version);
                    session.record(
                            "with a rack id",
                            new Offsets(session, request.groupId()).describeConsumer());
                },
                () -> joinByPattern(request));
    }

    private void joinByPattern(ConsumerGroupHeartbeatRequestData request) {
        request.setSubscribedTopicNames(null)
                .setSubscribedTopicRegex(session.pick(List.of("wide|b", "^b.*", "w[a-z]+")));
        session.call("joining with a pattern", request, 1);
        session.record(
                "once the pattern is resolved",
                session.repeat(
                        "the pattern is resolved",
                        () -> session.send(request, 1),
                        exchange ->
                                !exchange.as(ConsumerGroupHeartbeatResponseData.class)
                                        .assignment()
                                        .topicPartitions()
                                        .isEmpty()));
    }
}
