package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A KIP-848 group whose members come and go. After each change they send heartbeats in a random
 * order until the group is stable.
 *
 * <p>The uniform assignor may give a member any partitions, so with it only their number counts.
 */
final class ConsumerScript {

    private final Session session;
    private final Offsets offsets;
    private final List<Topic> topics;
    private final boolean isUniform;
    private final List<ConsumerMember> members = new ArrayList<>();
    private int created;

    ConsumerScript(Session session) {
        this.session = session;
        this.offsets = new Offsets(session, session.name("group"));
        this.isUniform = session.chance(35);
        this.topics =
                isUniform
                        ? List.of(Topic.shared(session, "wide"))
                        : List.of(Topic.shared(session, "a"), Topic.shared(session, "b"));
    }

    void run() {
        ConsumerMistakes mistakes = new ConsumerMistakes(session, offsets, topics);
        for (int round = 0; round < 6; round++) {
            if (members.isEmpty()) {
                change("after a join", this::join);
            } else {
                session.runOneOf(
                        () -> change("after a join", this::join),
                        () -> change("after a join", this::join),
                        () -> change("after a leave", this::leave),
                        () -> change("after a change of topics", this::resubscribe),
                        () -> change("after a restart", this::restart),
                        () -> change("after a rejoin", this::rejoin),
                        () -> change("after a replacement", this::replace),
                        // A uniform assignor may return other partitions than it took.
                        () ->
                                change(
                                        isUniform
                                                ? "after overlapping changes"
                                                : "after a join and its leave",
                                        this::visit),
                        () -> change("after overlapping changes", this::overlap));
            }
            describe(members.isEmpty() ? "of an empty group" : "of a stable group");
            for (int i = 0; i < 3; i++) {
                mistakes.make(members);
            }
        }
    }

    private void change(String situation, Consumer<String> change) {
        change.accept(situation);
        if (session.chance(15)) {
            describe("during a rebalance");
        }
        // Hear of a revocation, report it, get the new partitions; twice if changes overlap.
        for (int pass = situation.contains("overlapping") ? 5 : 3; pass > 0; pass--) {
            session.shuffled(members).forEach(member -> poll(situation, member));
        }
        members.forEach(member -> heartbeat("in a stable group", member, member::heartbeat));
    }

    private void poll(String situation, ConsumerMember member) {
        if (session.chance(15)) {
            heartbeat(situation + ", still busy", member, member::heartbeatWhileBusy);
        }
        if (session.chance(7)) {
            member.heartbeatInVain();
        }
        heartbeat(situation, member, member::heartbeat);
        if (session.chance(20)) {
            commit(situation, member);
        }
    }

    /** Records a heartbeat together with what it means for the member. */
    private void heartbeat(String situation, ConsumerMember member, Supplier<Exchange> send) {
        // A coordinator may respond to one member just before it has updated the others. It
        // handles this read after that.
        offsets.hasOffset(topics.get(0));
        int epoch = member.epoch;
        Set<String> before = member.assignment;
        JsonObject response = session.record(situation, send.get());
        if (response.remove("assignment") != null && member.assignment.equals(before)) {
            response.addProperty("repeatsAssignment", true);
        }
        response.addProperty("assigned", show(member.assignment));
        response.addProperty(
                "revoked",
                show(before.stream().filter(one -> !member.assignment.contains(one)).toList()));
        response.addProperty("epochChange", Integer.signum(member.epoch - epoch));
        boolean revokes = !member.assignment.containsAll(member.consuming());
        if (revokes && !before.containsAll(member.assignment)) {
            response.addProperty("assignsDuringRevocation", true);
        }
        if (revokes && member.epoch != epoch) {
            response.addProperty("changesEpochDuringRevocation", true);
        }
        if (members.stream()
                .anyMatch(other ->
                        other != member
                                && !Collections.disjoint(other.consuming(), member.assignment))) {
            response.addProperty("assignsPartitionInUse", true);
        }
    }

    private String show(Collection<String> partitions) {
        return isUniform ? partitions.size() + " partitions" : partitions.toString();
    }

    /** Commits all that the member reads, which includes what it is about to give up. */
    private void commit(String situation, ConsumerMember member) {
        int version = session.between(9, 10);
        List<OffsetCommitRequestTopic> all =
                topics.stream()
                        .map(topic ->
                                Offsets.topic(
                                        topic,
                                        member.partitionsOf(topic, member.consuming()).stream()
                                                .map(partition -> Offsets.offset(partition, 1))
                                                .toList()))
                        .toList();
        Exchange exchange =
                session.send(Offsets.commitRequest(member.sender(), version, all), version);
        session.summary("OffsetCommit v" + version + " " + situation)
                .addProperty(
                        "errors",
                        exchange.as(OffsetCommitResponseData.class).topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .map(partition -> Errors.forCode(partition.errorCode()))
                                .filter(error -> error != Errors.NONE)
                                .distinct()
                                .toList()
                                .toString());
    }

    private void describe(String situation) {
        Exchange exchange = offsets.describeConsumer();
        if (isUniform) {
            exchange.as(ConsumerGroupDescribeResponseData.class).groups().get(0).members().stream()
                    .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                    .flatMap(assignment -> assignment.topicPartitions().stream())
                    .forEach(topic -> topic.setPartitions(List.of(topic.partitions().size())));
        }
        session.record(situation, exchange);
    }

    private List<String> subscription() {
        return isUniform
                ? List.of("wide")
                : session.pick(
                        List.of(
                                List.of("a"),
                                List.of("a"),
                                List.of("a", "b"),
                                List.of("b"),
                                List.of("a", "absent")));
    }

    private ConsumerMember newMember(String instanceId) {
        ConsumerMember member =
                new ConsumerMember(
                        session,
                        offsets.group(),
                        "m" + (char) ('a' + created++),
                        instanceId,
                        topics);
        member.topics = subscription();
        if (isUniform) {
            member.assignor = session.chance(50) ? null : "uniform";
            // The coordinator then chooses the id, by which the range assignor would sort.
            member.id = member.version() == 0 ? "" : member.id;
        }
        return member;
    }

    private void add(String situation, ConsumerMember member) {
        members.add(member);
        heartbeat(situation + ", joining", member, member::heartbeat);
    }

    private void join(String situation) {
        if (members.size() < 4) {
            add(situation, newMember(session.chance(35) ? "i" + (char) ('z' - created) : null));
        }
    }

    private void leave(String situation) {
        if (!members.isEmpty()) {
            ConsumerMember member = session.pick(members);
            members.remove(member);
            member.leave(situation + ", leaving", -1);
            if (session.chance(25)) {
                member.leave("leaving again", -1);
            }
        }
    }

    private void resubscribe(String situation) {
        if (!members.isEmpty()) {
            ConsumerMember member = session.pick(members);
            member.topics = !isUniform && session.chance(15) ? List.of() : subscription();
            heartbeat(situation, member, member::heartbeat);
        }
    }

    private void restart(String situation) {
        ConsumerMember old = session.pick(members);
        if (old.instanceId == null) {
            return;
        }
        members.remove(old);
        old.leave("stopping", -2);
        members.forEach(member -> poll("while a static member is away", member));
        describe("while a static member is away");
        if (session.chance(30)) {
            session.call("of a stopped member", old.fullRequest(), old.version());
        }
        ConsumerMember successor = newMember(old.instanceId);
        successor.topics = old.topics;
        successor.assignor = old.assignor;
        if (session.chance(30)) {
            old.reset();
            add(situation, old);
        } else {
            add(situation, successor);
            session.call(
                    "of a replaced member",
                    old.fullRequest().setMemberEpoch(session.pick(List.of(old.epoch, -1, -2))),
                    old.version());
        }
    }

    /** As after a lost response to its join, or after being fenced. */
    private void rejoin(String situation) {
        ConsumerMember member = session.pick(members);
        if (member.instanceId == null) {
            member.reset();
            heartbeat(situation + ", joining", member, member::heartbeat);
        } else {
            session.call(
                    "joining again with an instance id",
                    member.fullRequest().setMemberEpoch(0).setTopicPartitions(List.of()),
                    member.version());
            member.heartbeatInVain();
        }
    }

    private void replace(String situation) {
        leave(situation);
        join(situation);
    }

    private void visit(String situation) {
        ConsumerMember visitor = newMember(null);
        add(situation, visitor);
        members.remove(visitor);
        visitor.leave(situation + ", leaving", -1);
    }

    private void overlap(String situation) {
        for (int i = 0; i < 3; i++) {
            session.runOneOf(
                    () -> join(situation), () -> leave(situation), () -> resubscribe(situation));
            session.shuffled(members).stream()
                    .limit(session.between(0, 2))
                    .forEach(member -> poll(situation, member));
        }
    }
}
