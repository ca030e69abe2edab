package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.Collections;
import java.util.List;

/** A classic group whose members come and go, with wrong requests in each of its states. */
final class ClassicScript {

    private static final List<List<String>> PROTOCOLS =
            List.of(
                    List.of("range"),
                    List.of("range", "sticky"),
                    List.of("sticky", "range"),
                    List.of("sticky"));

    private final Session session;
    private final Offsets offsets;
    private final ClassicGroup group;
    private final List<ClassicMember> members;
    private final Topic a;
    private final Topic b;
    private final boolean variesProtocols;
    private int created;
    private boolean hasHadMember;
    private boolean ended;

    /** Whether a static member has restarted with other topics, which needs no new generation. */
    private boolean changedTopicsQuietly;

    ClassicScript(Session session) {
        this.session = session;
        this.offsets = new Offsets(session, session.name("group"));
        this.group = new ClassicGroup(session, offsets, this::probe);
        this.members = group.members();
        this.a = Topic.shared(session, "a");
        this.b = Topic.shared(session, "b");
        this.variesProtocols = session.chance(30);
    }

    void run() {
        for (int i = 0; i < 8 && !ended; i++) {
            if (members.isEmpty()) {
                session.runOneOf(this::add, this::add, this::joinWrongly);
            } else {
                session.runOneOf(
                        this::add,
                        this::add,
                        this::leave,
                        this::rejoin,
                        this::restartStatic,
                        this::joinWrongly);
            }
            if (!ended) {
                probe(state(), members);
            }
        }
        offsets.fetch("at the end", List.of(a, b));
        if (!ended && session.chance(30)) {
            upgrade();
        }
    }

    private String state() {
        if (!members.isEmpty()) {
            hasHadMember = true;
            return "in a stable group";
        }
        return hasHadMember ? "in an empty group" : "in a group that nobody has joined";
    }

    private ClassicMember newMember(String instanceId) {
        ClassicMember member =
                new ClassicMember(session, offsets.group(), "m" + ++created, instanceId);
        member.protocols = variesProtocols ? session.pick(PROTOCOLS) : PROTOCOLS.get(1);
        return member;
    }

    private void add() {
        if (members.size() < 4) {
            group.join("of a new member", newMember(session.chance(35) ? "i" + created : null));
        }
    }

    private void leave() {
        ClassicMember member = session.pick(members);
        Offsets.Sender sender = member.sender();
        boolean byAdministrator = member.instanceId != null && session.chance(50);
        ClassicMember.leave(
                session,
                byAdministrator ? "by instance id" : "of a member",
                byAdministrator ? sender.as("", member.instanceId) : sender);
        members.remove(member);
        actAs("after leaving", member, sender);
        if (member.isLeader() && members.size() > 1) {
            electLeader();
        } else if (!members.isEmpty()) {
            group.rebalance("after a leave", members);
        }
    }

    /** Kafka takes the new leader from a hash table of random ids, so the script ends here. */
    private void electLeader() {
        List<JoinGroupResponseData> responses =
                group.rejoin(members).stream()
                        .map(exchange -> exchange.as(JoinGroupResponseData.class))
                        .toList();
        JsonObject summary = session.summary("JoinGroup after the leader has left");
        summary.addProperty(
                "generations",
                responses.stream().map(JoinGroupResponseData::generationId).toList().toString());
        summary.addProperty(
                "leadersNamed",
                responses.stream().map(JoinGroupResponseData::leader).distinct().count());
        summary.addProperty(
                "membersListed",
                members.stream()
                        .filter(ClassicMember::isLeader)
                        .map(leader -> leader.joined.members().size())
                        .toList()
                        .toString());
        ended = true;
    }

    private void rejoin() {
        ClassicMember member = session.pick(members);
        if (session.chance(50)) {
            group.join("unchanged", member);
        } else if (variesProtocols) {
            List<String> before = member.protocols;
            int generation = member.generation;
            member.protocols = session.pick(PROTOCOLS);
            group.join(
                    Collections.disjoint(before, member.protocols)
                            ? "with only new protocols"
                            : "with other protocols",
                    member);
            if (member.generation == generation) {
                member.protocols = before;
            }
        } else {
            member.topics = member.topics.size() == 1 ? List.of("a", "b") : List.of("a");
            group.join("with other topics", member);
        }
    }

    private void restartStatic() {
        ClassicMember old = session.pick(members);
        if (old.instanceId == null) {
            return;
        }
        ClassicMember successor = newMember(old.instanceId);
        successor.protocols = old.protocols;
        successor.topics = session.chance(70) ? old.topics : List.of("b");
        changedTopicsQuietly |= !successor.topics.equals(old.topics);
        members.set(members.indexOf(old), successor);
        group.join("of a restarted static member", successor);
        if (old.isLeader()) {
            // Up to version 8, the response hides from the successor that it leads.
            successor.joined.setLeader(successor.id);
        }
        actAs("of a replaced static member", old, old.sender());
        if (changedTopicsQuietly && session.chance(50)) {
            offsets.delete("in a group whose static member has other topics", b, 0);
        }
    }

    private void joinWrongly() {
        ClassicMember stranger = newMember(null);
        JoinGroupRequestData request = stranger.joinRequest();
        int version = session.version(ApiKeys.JOIN_GROUP);
        session.runOneOf(
                () ->
                        session.call(
                                "with a short session",
                                request.setSessionTimeoutMs(session.pick(List.of(-1, 0, 5999)))
                                        .setMemberId(session.pick(List.of("", "nobody"))),
                                version),
                () ->
                        session.call(
                                "with a long session",
                                request.setSessionTimeoutMs(1_800_001),
                                version),
                () -> session.call("with an empty group id", request.setGroupId(""), version),
                () -> session.call("with an unknown id", request.setMemberId("nobody"), version),
                () -> session.call("without a protocol type", request.setProtocolType(""), version),
                () ->
                        session.call(
                                "without protocols",
                                request.setProtocols(new JoinGroupRequestProtocolCollection()),
                                version),
                () -> {
                    if (!members.isEmpty()) {
                        session.call(
                                "with another protocol type",
                                request.setProtocolType("connect"),
                                version);
                    }
                },
                () -> {
                    stranger.prepareJoin("of a member that gives up");
                    ClassicMember.leave(session, "of a pending member", stranger.sender());
                    if (!members.isEmpty()) {
                        members.get(0).heartbeat("after a pending member has left");
                    }
                });
    }

    private void probe(String state, List<ClassicMember> idle) {
        for (int i = 0; i < 2; i++) {
            if (idle.isEmpty() || session.chance(30)) {
                administer(members.isEmpty() ? state() : state);
            } else {
                probeAs(state, session.pick(idle));
            }
        }
    }

    private void administer(String state) {
        session.runOneOf(
                () -> offsets.describeClassic(state),
                () -> offsets.describeClassic(state),
                () -> session.record(state, offsets.describeConsumer()),
                () -> offsets.commit("from outside " + state, offsets.outsider(), b, 0),
                () -> offsets.fetch(state, List.of(a)),
                () ->
                        offsets.delete(
                                state
                                        + (changedTopicsQuietly
                                                ? " whose static member has other topics"
                                                : ""),
                                session.pick(List.of(a, b)),
                                0),
                () -> {
                    offsets.deleteGroup(state);
                    hasHadMember = !members.isEmpty();
                });
    }

    private void probeAs(String state, ClassicMember member) {
        Offsets.Sender sender = member.sender();
        session.runOneOf(
                () -> member.heartbeat(state),
                () -> offsets.commit(state, sender, a, session.between(0, 3)),
                () -> offsets.commit("of an unsubscribed topic " + state, sender, b, 0),
                () ->
                        callAs(
                                "in another generation " + state,
                                member,
                                sender.inEpoch(
                                        session.pick(
                                                List.of(
                                                        -1,
                                                        member.generation - 1,
                                                        member.generation + 1)))),
                () ->
                        actAs(
                                "of an unknown member " + state,
                                member,
                                sender.as("nobody", member.instanceId)),
                () ->
                        actAs(
                                "with a wrong instance id " + state,
                                member,
                                sender.as(member.id, "other")),
                () ->
                        actAs(
                                "to an unknown group",
                                member,
                                new Offsets.Sender(session.name("none"), member.id, null, 1)),
                () ->
                        session.call(
                                "with a wrong protocol " + state,
                                member.syncRequest(sender).setProtocolName("other"),
                                5),
                () -> {
                    if (!state.contains("assignment")) {
                        session.call(
                                "repeated " + state,
                                member.syncRequest(sender),
                                member.syncVersion());
                    }
                });
    }

    /** Sends any request of a member, with an identity that the group must reject. */
    private void actAs(String situation, ClassicMember member, Offsets.Sender sender) {
        session.runOneOf(
                () -> callAs(situation, member, sender),
                () -> callAs(situation, member, sender),
                () -> ClassicMember.leave(session, situation, sender),
                () ->
                        session.call(
                                situation,
                                member.joinRequest()
                                        .setGroupId(sender.group())
                                        .setMemberId(sender.memberId())
                                        .setGroupInstanceId(sender.instanceId()),
                                session.between(sender.instanceId() == null ? 0 : 5, 9)));
    }

    private void callAs(String situation, ClassicMember member, Offsets.Sender sender) {
        boolean isStatic = sender.instanceId() != null;
        session.runOneOf(
                () ->
                        session.call(
                                situation,
                                ClassicMember.heartbeatRequest(sender),
                                session.between(isStatic ? 3 : 0, 4)),
                () ->
                        session.call(
                                situation,
                                member.syncRequest(sender),
                                session.between(isStatic ? 3 : 0, 5)),
                () ->
                        offsets.commit(
                                situation, sender, session.between(isStatic ? 7 : 2, 10), a, 0));
    }

    /** A KIP-848 member joins, which converts the group. */
    private void upgrade() {
        ConsumerMember joiner =
                new ConsumerMember(session, offsets.group(), "z", null, List.of(a, b));
        joiner.topics = List.of("a");
        session.record(
                members.isEmpty() ? "to an empty classic group" : "to a classic group",
                joiner.heartbeat());
        for (ClassicMember member : members) {
            member.heartbeat("after a conversion");
            member.partitions.forEach(partition ->
                    offsets.commit("after a conversion", member.sender(), a, partition));
        }
        offsets.fetch("after a conversion", List.of(a, b));
        members.forEach(member ->
                offsets.commit(
                        "after a conversion, of a partition that it does not own",
                        member.sender(),
                        b,
                        0));
    }
}
