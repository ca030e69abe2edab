package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Takes the members of a classic group through their rebalances. */
final class ClassicGroup {

    private final Session session;
    private final Offsets offsets;
    private final List<ClassicMember> members = new ArrayList<>();

    /** Called in each phase of a rebalance, with its name and the members that are not waiting. */
    private final BiConsumer<String, List<ClassicMember>> duringPhase;

    ClassicGroup(
            Session session, Offsets offsets, BiConsumer<String, List<ClassicMember>> duringPhase) {
        this.session = session;
        this.offsets = offsets;
        this.duringPhase = duringPhase;
    }

    List<ClassicMember> members() {
        return members;
    }

    /** Sends a join, and completes the rebalance if it starts one. */
    void join(String situation, ClassicMember joiner) {
        if (!joiner.prepareJoin(situation)) {
            return;
        }
        joiner.sendJoin();
        List<ClassicMember> others = members.stream().filter(member -> member != joiner).toList();
        if (!others.isEmpty()) {
            session.await(
                    "a response or a rebalance",
                    () ->
                            joiner.connection.hasResponse()
                                    || offsets.classicState().equals("PreparingRebalance"));
            if (offsets.classicState().equals("PreparingRebalance")) {
                add(joiner);
                rebalance(situation, others);
                return;
            }
        }
        Exchange response = joiner.receiveJoin();
        session.record(situation, response);
        if (response.as(JoinGroupResponseData.class).errorCode() == 0) {
            add(joiner);
            joiner.sendSync(others.isEmpty() ? members : List.of());
            joiner.receiveSync(situation);
        }
    }

    private void add(ClassicMember member) {
        if (!members.contains(member)) {
            members.add(member);
        }
    }

    /** Completes a rebalance that is being prepared, in which {@code late} have yet to join. */
    void rebalance(String situation, List<ClassicMember> late) {
        duringPhase.accept("while joins are awaited", late);
        String vote = isVoteTied() ? ", with a tied vote" : "";
        rejoin(late).forEach(response -> session.record(situation + vote, response));
        duringPhase.accept("while the assignment is awaited", members);
        for (ClassicMember member : session.shuffled(members)) {
            // A leader may forget a member.
            int assigned = members.size() - (session.chance(10) ? 1 : 0);
            member.sendSync(member.isLeader() ? members.subList(0, assigned) : List.of());
        }
        members.forEach(member -> member.receiveSync(situation));
    }

    /** Of the two protocols that the scripts use. */
    private boolean isVoteTied() {
        return members.stream().allMatch(member -> member.protocols.size() == 2)
                && 2
                                * members.stream()
                                        .filter(member -> member.protocols.get(0).equals("range"))
                                        .count()
                        == members.size();
    }

    /** Returns the responses of all members. */
    List<Exchange> rejoin(List<ClassicMember> late) {
        late.forEach(ClassicMember::sendJoin);
        return members.stream().map(ClassicMember::receiveJoin).toList();
    }
}
