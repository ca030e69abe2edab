package io.kq.broker.kafka.differential;

import static io.kq.runtime.Eventually.eventually;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Offsets, members and transactions that expire, on a broker that retains offsets for a minute.
 *
 * <p>The script sets up a group, and then commits to a second one. When that commit has expired,
 * all earlier timeouts have passed too.
 */
final class ExpiryScript {

    private static final int SHORT_MILLIS = 20_000;
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    private final Session session;
    private final Offsets offsets;
    private final Topic a;
    private final Topic b;

    ExpiryScript(Session session) {
        this.session = session;
        this.offsets = new Offsets(session, session.name("group"));
        this.a = Topic.shared(session, "a");
        this.b = Topic.shared(session, "b");
    }

    void run() {
        session.runOneOf(
                this::withoutMembers,
                this::withRetentionTime,
                this::inTransaction,
                this::inTransaction,
                this::consumer,
                this::classic,
                this::classic,
                this::consumer,
                this::consumer);
    }

    private void commitBoth(Offsets.Sender sender) {
        offsets.commit("before expiry", sender, 9, a, 0);
        offsets.commit("before expiry", sender, 9, b, 0);
    }

    private void recommitB() {
        session.send(
                Offsets.commitRequest(
                        offsets.outsider(),
                        9,
                        List.of(Offsets.topic(b, List.of(Offsets.offset(0, 1))))),
                9);
    }

    /** Runs {@code keepAlive} until the retention has passed, and records which offsets remain. */
    private void awaitExpiry(String situation, Runnable keepAlive) {
        Offsets control = new Offsets(session, session.name("control"));
        control.commit("before expiry", control.outsider(), 9, a, 0);
        eventually(
                "an offset expires",
                WAIT_MAX,
                () -> {
                    keepAlive.run();
                    LockSupport.parkNanos(PAUSE.toNanos());
                    return !control.hasOffset(a);
                });
        JsonObject summary = session.summary("OffsetFetch " + situation);
        summary.addProperty("hasA", offsets.hasOffset(a));
        summary.addProperty("hasB", offsets.hasOffset(b));
        control.describeClassic("of an expired group");
    }

    private void withoutMembers() {
        commitBoth(offsets.outsider());
        if (session.chance(50)) {
            awaitExpiry("of an unused group", () -> {});
        } else {
            awaitExpiry("of a group without members that commits only b", this::recommitB);
        }
        offsets.describeClassic("after expiry");
    }

    private void withRetentionTime() {
        int version = session.between(2, 4);
        boolean isLong = session.chance(70);
        session.call(
                "with a retention time",
                Offsets.commitRequest(
                                offsets.outsider(),
                                version,
                                List.of(Offsets.topic(a, List.of(Offsets.offset(0, 1)))))
                        .setRetentionTimeMs(isLong ? 86_400_000 : 1000),
                version);
        awaitExpiry(
                "after a commit with a " + (isLong ? "longer" : "shorter") + " retention time",
                () -> {});
    }

    private void inTransaction() {
        commitBoth(offsets.outsider());
        boolean timesOut = session.chance(80);
        Producer producer =
                Producer.transactional(session, "producer", timesOut ? SHORT_MILLIS : 600_000);
        producer.commitOffset("before expiry", offsets.outsider(), a, 0, 5);
        awaitExpiry(
                timesOut ? "after a transaction has timed out" : "with a pending offset of a",
                () -> {});
        producer.end(timesOut ? "after its timeout" : "after the retention", true);
    }

    private void classic() {
        ClassicGroup group = new ClassicGroup(session, offsets, (phase, idle) -> {});
        ClassicMember live = new ClassicMember(session, offsets.group(), "live", null);
        group.join("before expiry", live);
        commitBoth(live.sender());
        Runnable heartbeat = () -> session.send(ClassicMember.heartbeatRequest(live.sender()), 4);
        session.runOneOf(
                () -> awaitExpiry("of a classic group that reads only a", heartbeat),
                () -> {
                    ClassicMember.leave(session, "before expiry", live.sender());
                    awaitExpiry("of an empty classic group", () -> {});
                },
                () -> {
                    ClassicMember silent =
                            new ClassicMember(
                                    session,
                                    offsets.group(),
                                    "silent",
                                    session.chance(50) ? "static" : null);
                    silent.sessionMillis = SHORT_MILLIS;
                    group.join("before expiry", silent);
                    awaitExpiry("of a classic group with a silent member", heartbeat);
                    silent.heartbeat("after its session");
                    offsets.commit("after its session", silent.sender(), a, 0);
                });
        live.heartbeat("after expiry");
        offsets.describeClassic("after expiry");
    }

    private ConsumerMember joinConsumer(String name, String instanceId) {
        ConsumerMember member =
                new ConsumerMember(session, offsets.group(), name, instanceId, List.of(a, b));
        member.topics = List.of("a");
        member.rebalanceMillis = SHORT_MILLIS;
        session.record("before expiry", member.heartbeat());
        return member;
    }

    private void consumer() {
        ConsumerMember first = joinConsumer("first", session.chance(50) ? "static" : null);
        commitBoth(first.sender());
        session.runOneOf(
                () -> awaitExpiry("of a consumer group that reads only a", first::heartbeat),
                () -> {
                    first.leave("before expiry", -1);
                    awaitExpiry("of an empty consumer group that commits only b", this::recommitB);
                },
                () -> {
                    ConsumerMember second = joinConsumer("second", null);
                    if (first.instanceId != null) {
                        first.leave("stopping", -2);
                    }
                    awaitExpiry("of a consumer group with a silent member", second::heartbeat);
                },
                () -> {
                    first.heartbeat();
                    ConsumerMember second = joinConsumer("second", null);
                    awaitExpiry(
                            "of a consumer group whose member does not revoke",
                            () -> {
                                first.heartbeatWhileBusy();
                                second.heartbeat();
                            });
                });
        session.call("after expiry", first.fullRequest(), first.version());
        session.record("after expiry", offsets.describeConsumer());
    }
}
