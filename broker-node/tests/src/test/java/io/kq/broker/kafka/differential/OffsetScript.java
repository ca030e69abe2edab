package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;

/** Offsets of a group without members: commits, transactions, fetches and deletions. */
final class OffsetScript {

    private final Session session;
    private final Offsets offsets;
    private final Topic a;
    private final Topic b;
    private final Topic missing;
    private final PendingCommits pending;
    private Producer producer;

    OffsetScript(Session session) {
        this.session = session;
        this.offsets = new Offsets(session, session.name("group"));
        this.a = Topic.shared(session, "a");
        this.b = Topic.shared(session, "b");
        this.missing = Topic.missing(session);
        this.pending = new PendingCommits(a);
    }

    void run() {
        for (int i = 0; i < 25; i++) {
            session.runOneOf(
                    this::commit,
                    this::commit,
                    this::commitUnusual,
                    this::fetch,
                    this::fetch,
                    this::transact,
                    this::administer);
        }
        if (producer != null && producer.isOpen()) {
            producer.end("with offsets", session.chance(50));
            pending.clear();
        }
        fetch("at the end", List.of(a, b));
        if (session.chance(20)) {
            useEmptyGroupId();
        }
    }

    private void commit() {
        commit(
                "outside a group",
                Offsets.topic(
                        a,
                        List.of(
                                Offsets.offset(session.between(0, 3), session.between(0, 999))
                                        .setCommittedLeaderEpoch(session.between(-1, 2))
                                        .setCommittedMetadata(
                                                session.chance(20)
                                                        ? null
                                                        : session.pick(List.of("", "note"))))),
                Offsets.topic(b, List.of(Offsets.offset(0, session.between(0, 999)))));
    }

    private void commit(String situation, OffsetCommitRequestTopic... topics) {
        int version = session.version(ApiKeys.OFFSET_COMMIT);
        pending.onCommit(
                session.call(
                        situation,
                        Offsets.commitRequest(offsets.outsider(), version, List.of(topics)),
                        version));
    }

    private void commitToA(String situation, OffsetCommitRequestPartition... partitions) {
        commit(situation, Offsets.topic(a, List.of(partitions)));
    }

    private void commitAs(String situation, Offsets.Sender sender) {
        pending.onCommit(offsets.commit(situation, sender, a, 0));
    }

    private void commitUnusual() {
        Offsets.Sender outsider = offsets.outsider();
        session.runOneOf(
                () -> offsets.commit("of a missing topic", outsider, missing, 0),
                () ->
                        commit(
                                "of a missing and a known topic",
                                Offsets.topic(missing, List.of(Offsets.offset(0, 1))),
                                Offsets.topic(b, List.of(Offsets.offset(1, 2)))),
                () ->
                        commitToA(
                                "of a missing partition",
                                Offsets.offset(session.pick(List.of(-1, 4)), 1),
                                Offsets.offset(0, 2)),
                () ->
                        commitToA(
                                "of one partition twice",
                                Offsets.offset(1, 9),
                                Offsets.offset(1, 8)),
                () ->
                        commitToA(
                                "of a negative offset",
                                Offsets.offset(2, session.pick(List.of(-1, -2, -1001)))),
                () -> commitToA("of the largest offset", Offsets.offset(2, Long.MAX_VALUE)),
                () ->
                        commitToA(
                                "with a leader epoch below -1",
                                Offsets.offset(3, 5).setCommittedLeaderEpoch(-2)),
                () ->
                        commitToA(
                                "with metadata near the limit",
                                Offsets.offset(0, 3),
                                Offsets.offset(3, 4)
                                        .setCommittedMetadata(
                                                session.pick(List.of("x", "é"))
                                                        .repeat(session.between(4096, 4097)))),
                () -> commitToA("of no partition"),
                () -> commit("of no topic"),
                () -> commitAs("with a generation", outsider.inEpoch(session.between(0, 1))),
                () -> commitAs("with a member id", outsider.as("nobody", null)),
                () -> commitAs("as a former member", outsider.as("nobody", null).inEpoch(3)));
    }

    private void fetch() {
        session.runOneOf(
                () -> fetch("outside a group", List.of(a, b)),
                () -> fetch("outside a group", List.of(a)),
                () -> fetch("of a missing topic", List.of(b, missing)),
                () -> fetch("of a missing partition", List.of(new Topic(b.name(), b.id(), 4))),
                () -> fetch("of no topic", List.of()),
                () ->
                        session.call(
                                "as a former member",
                                Offsets.fetchRequest(
                                        offsets.outsider().as("nobody", null).inEpoch(3),
                                        9,
                                        List.of(b)),
                                9));
    }

    private void fetch(String situation, List<Topic> topics) {
        pending.label(offsets.fetch(situation, topics));
    }

    private void transact() {
        if (producer == null) {
            producer = Producer.transactional(session, "producer", 60_000);
        }
        if (producer.isOpen() && session.chance(60)) {
            producer.end("with offsets", session.chance(60));
            pending.clear();
        } else {
            int partition = session.between(0, 3);
            producer.commitOffset(
                    "outside a group", offsets.outsider(), a, partition, session.between(0, 999));
            pending.add(partition);
        }
    }

    private void administer() {
        String when = producer != null && producer.isOpen() ? " during a transaction" : "";
        session.runOneOf(
                () -> {
                    int partition = session.between(0, 3);
                    offsets.delete("outside a group" + when, a, partition);
                    pending.remove(partition);
                },
                () -> offsets.delete("of a missing topic", missing, 0),
                () -> offsets.delete("of a missing partition", b, 3),
                () -> {
                    offsets.deleteGroup("without members" + when);
                    pending.clear();
                },
                () -> offsets.describeClassic("without members"),
                () -> session.record("without members", offsets.describeConsumer()),
                () -> offsets.list("without members"));
    }

    /** All seeds share this group, so they commit one topic and fetch another. */
    private void useEmptyGroupId() {
        Offsets unnamed = new Offsets(session, "");
        int version = session.version(ApiKeys.OFFSET_FETCH);
        unnamed.commit("with an empty group id", unnamed.outsider(), a, 0);
        session.call(
                "with an empty group id",
                Offsets.fetchRequest(unnamed.outsider(), version, List.of(b)),
                version);
    }
}
