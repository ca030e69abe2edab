package io.kq.mirror.control;

import static io.kq.mirror.control.ApplicationModel.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** One seeded history, in which applications move between two clusters three times. */
final class CutoverRun {
    private static final List<String> TOPICS = List.of("a", "b");
    private static final List<String> GROUPS = List.of("g", "h");
    private static final List<String> USERS = List.of("alice", "bob");
    private static final List<String> PRINCIPALS =
            List.of("User:alice", "User:bob", "User:*", "Group:staff");
    private static final int CUTOVERS = 3;

    /** Every sixth one copies everything. */
    private static final int ROUNDS_TO_CATCH_UP = 7;

    private final ApplicationModel model = new ApplicationModel();
    private final Random random;
    private final Consumer<String> events;
    private SimulatedCluster live;
    private SimulatedCluster standby;
    private SimulatedMirror mirror;
    private int serial = 1_000;

    CutoverRun(long seed, Consumer<String> events) {
        RandomSource ids = RandomSource.seeded(seed);
        ManualClock clock = new ManualClock();
        this.random = new Random(ids.nextLong());
        this.events = events;
        this.live = new SimulatedCluster("east", clock, ids);
        this.standby = new SimulatedCluster("west", clock, ids);
        this.mirror = new SimulatedMirror(live, standby);
    }

    void run() {
        begin();
        for (int i = 0; i < CUTOVERS; i++) {
            repeat(40, this::stepWhileMirroring);
            boolean planned = random.nextBoolean();
            if (planned) {
                promote();
            } else {
                failOver();
            }
            boolean awaitsSource = !planned && isUpgraded(live);
            Runnable retention =
                    awaitsSource
                            ? () -> model.checkRetention(new Facts(live)::deletesAfterMillis)
                            : () -> {};
            retention.run();
            repeat(
                    15,
                    () -> {
                        stepAfterCutover();
                        retention.run();
                    });
            if (awaitsSource) {
                mirror.pollSchemas();
                model.onFormerSourceReturned();
                check("after the source's return", live);
            }
            mirror.run(new MirrorCommand.Delete(false, /* force= */ !planned));
            repeat(5, this::change);
            reverse();
        }
        catchUp();
    }

    private void begin() {
        for (SimulatedCluster cluster : List.of(live, standby)) {
            cluster.registry().modern = random.nextBoolean();
            if (random.nextInt(4) > 0) {
                cluster.upgrade();
            }
        }
        for (String topic : TOPICS) {
            live.createTopic(topic, Map.of());
            model.put("partitions " + topic, "1");
            set("min.insync.replicas " + topic, "2");
            set("retention.ms " + topic, next());
            register(topic);
        }
        // What 'kq cluster import' has copied before the mirror.
        repeat(
                8,
                () -> {
                    String key = changeAccess();
                    new Facts(standby).write(key, model.get(key));
                });
        repeat(5, this::work);
        assertThat(
                        mirror.run(
                                        new MirrorCommand.Create(
                                                MirrorSelection.ALL, false, false, false))
                                .differences())
                .isEmpty();
    }

    private void stepWhileMirroring() {
        switch (random.nextInt(32)) {
            case 0, 1, 2, 3, 4 -> sync();
            case 5, 6 -> mirror.pollSchemas();
            case 7, 8 -> mirror.fetch(pick(standby.partitions()));
            case 9 -> mirror.fetchAll();
            case 10 -> {
                events.accept("outage");
                live.asSource.failAfter(random.nextInt(30));
            }
            case 11, 12 -> live.asSource.heal();
            case 13 -> {
                events.accept("stop");
                mirror.denied.add(pick(live.partitions()));
            }
            case 14 -> {
                events.accept("controller");
                mirror.changeController();
                if (random.nextBoolean()) {
                    standby.upgrade();
                }
            }
            case 15 -> {
                catchUp();
                pick(List.<Runnable>of(
                                this::tryGroupOnStandby,
                                this::allowOnStandby,
                                this::configureStandby))
                        .run();
            }
            default -> change();
        }
    }

    private void stepAfterCutover() {
        if (random.nextInt(3) == 0) {
            mirror.sync();
            mirror.pollSchemas();
        } else if (random.nextInt(8) == 0) {
            mirror.changeController();
        } else {
            change();
        }
        check("after the cutover", live);
    }

    private void change() {
        String topic = pick(TOPICS);
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> changeAccess();
            case 4 -> set("retention.ms " + topic, next());
            case 5 -> set("min.insync.replicas " + topic, Integer.toString(1 + random.nextInt(3)));
            case 6 -> {
                int count = live.topic(topic).partitions().size();
                if (count < 4) {
                    set("partitions " + topic, Integer.toString(count + 1));
                }
            }
            case 7 -> register(topic);
            case 8 -> deleteLatestSchema(topic);
            default -> work();
        }
    }

    /** Returns the key. */
    private String changeAccess() {
        if (random.nextBoolean()) {
            String key = pick(List.of("password ", "quota ")) + pick(USERS);
            set(key, model.get(key).equals(ABSENT) || random.nextBoolean() ? next() : ABSENT);
            return key;
        }
        String key =
                random.nextInt(4) == 0
                        ? "member " + pick(USERS)
                        : "acl "
                                + pick(List.of("ALLOW ", "ALLOW ", "DENY "))
                                + pick(PRINCIPALS)
                                + " READ "
                                + pick(TOPICS);
        set(key, model.get(key).equals(ABSENT) ? "yes" : ABSENT);
        return key;
    }

    private void set(String key, String value) {
        events.accept(key + " = " + value);
        new Facts(live).write(key, value);
        model.put(key, value);
    }

    private void register(String subject) {
        String name = "s" + next();
        int id = live.registry().add(subject, name);
        events.accept("register " + subject + " " + id);
        model.onSchemaIssued(id, SimulatedRegistry.definition(name).text());
        model.put("latest " + subject, Integer.toString(id));
    }

    private void deleteLatestSchema(String subject) {
        var versions =
                live.registry()
                        .state()
                        .newestFirst(subject)
                        .filter(version -> version.isLive())
                        .toList();
        if (versions.size() > 1) {
            events.accept("delete " + versions.get(0));
            live.registry().delete(versions.get(0).name(), false);
            model.put("latest " + subject, Integer.toString(versions.get(1).id()));
        }
    }

    /** A pipeline writes a record, and then commits an offset that names it. */
    private void work() {
        TopicPartition output = pick(live.partitions());
        String word = "r" + next() + schemaMark(output.topic());
        if (isUpgraded(standby)) {
            model.onRecordWritten(word);
        }
        live.log(output).add(word);
        model.put("records " + output, model.get("records " + output) + word);
        String group = pick(GROUPS);
        TopicPartition input = pick(live.partitions());
        int end = live.log(input).size();
        int offset = random.nextBoolean() ? end : random.nextInt(end + 1);
        events.accept("commit " + group + " " + input + " " + offset + " " + word);
        live.groups().commit(group, input, offset, word, random.nextBoolean());
        model.put("offset " + group + " " + input, offset + " " + word);
    }

    private String schemaMark(String subject) {
        return live.registry().state().latest(subject).map(latest -> "#" + latest.id()).orElse("");
    }

    private static boolean isUpgraded(SimulatedCluster cluster) {
        return cluster.image().cluster().metadataVersion() >= FeatureLevel.METADATA_0_5;
    }

    private void sync() {
        events.accept("sync");
        Set<String> before = Set.copyOf(new Facts(standby).offsets().values());
        mirror.sync();
        for (String offset : new Facts(standby).offsets().values()) {
            String output = offset.substring(offset.indexOf(' ') + 1);
            if (!before.contains(offset) && has(live, output) && !has(standby, output)) {
                throw new AssertionError("an offset has passed its output " + output);
            }
        }
    }

    private static boolean has(SimulatedCluster cluster, String word) {
        return cluster.partitions().stream().anyMatch(one -> cluster.log(one).contains(word));
    }

    /** Ends the faults, and does what the mirror's messages ask of an operator. */
    private void repair() {
        live.asSource.heal();
        mirror.denied.clear();
        mirror.run(new MirrorCommand.Resume(OptionalLong.empty()));
        List<String> diverged =
                standby.partitions().stream()
                        .filter(mirror::hasDiverged)
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList();
        if (!diverged.isEmpty()) {
            events.accept("resync " + diverged);
            mirror.run(new MirrorCommand.Resync(diverged));
        }
        // A former source keeps the first commits of a group that a failover has lost.
        new Facts(standby)
                .offsets().keySet().stream()
                        .filter(key -> model.get(key).equals(ABSENT))
                        .map(key -> key.split(" ", -1)[1])
                        .distinct()
                        .forEach(standby.groups()::delete);
    }

    /** The background alone must get there, and then {@code verify} must agree. */
    private void catchUp() {
        repair();
        long rounds = Math.max(ROUNDS_TO_CATCH_UP, live.registry().state().subjects("").count());
        for (int i = 0; i < rounds; i++) {
            mirror.fetchAll();
            sync();
            mirror.pollSchemas();
        }
        check("on the standby", standby);
        model.onStandbyCurrent();
        assertThat(mirror.verify().differences()).isEmpty();
    }

    private void tryGroupOnStandby() {
        String group = pick(GROUPS);
        TopicPartition partition = pick(standby.partitions());
        String key = "offset " + group + " " + partition;
        if (model.get(key).equals(ABSENT)) {
            return;
        }
        events.accept("trial " + key);
        long offset = Long.parseLong(model.get(key).split(" ", -1)[0]) + 1;
        // Before the upgrade, a read-only copy cannot tell an echoed epoch from the mirror's.
        standby.groups().commit(group, partition, offset, "trial", isUpgraded(standby));
        mirror.sync();
        assertThat(new Facts(standby).offsets().get(key))
                .as("a client's commit on the standby")
                .isEqualTo(offset + " trial");
        assertThatThrownBy(() -> mirror.promote(true)).hasMessageContaining("Group '" + group);
        standby.groups().delete(group);
        sync();
    }

    private void allowOnStandby() {
        String user = pick(USERS);
        String topic = pick(TOPICS);
        String key = "acl ALLOW User:" + user + " READ " + topic;
        if (!model.wouldGain(user, topic)) {
            return;
        }
        events.accept("widen " + key);
        new Facts(standby).write(key, "yes");
        assertThatThrownBy(() -> mirror.promote(true))
                .hasMessageContaining("User:" + user + " may READ TOPIC '" + topic + "' here");
        assertThat(mirror.verify("access:User:" + user).differences()).isEmpty();
        new Facts(standby).write(key, ABSENT);
    }

    private void configureStandby() {
        new Facts(standby)
                .write(pick(List.of("retention.ms ", "min.insync.replicas ")) + pick(TOPICS), "1");
        catchUp();
    }

    private void promote() {
        repair();
        boolean fence = random.nextBoolean();
        events.accept("promote fence=" + fence);
        if (random.nextBoolean()) {
            live.asSource.failAfter(random.nextInt(150));
        }
        try {
            mirror.promote(fence);
        } catch (RejectedException | SourceException e) {
            assertThat(live.asSource.isReachable()).as(e.getMessage()).isFalse();
            events.accept("interrupted");
            live.asSource.heal();
            mirror.changeController();
            mirror.promote(fence);
        }
        check("after a promotion", standby);
        model.onStandbyCurrent();
        moveApplications();
    }

    private void failOver() {
        events.accept("failover");
        live.asSource.failAfter(0);
        mirror.failOver();
        Facts facts = new Facts(standby);
        model.checkDecodable(word -> has(standby, word), facts::schema);
        model.onFailover(facts.read(), facts::schema);
        moveApplications();
    }

    private void moveApplications() {
        model.onApplicationsMoved();
        SimulatedCluster former = live;
        live = standby;
        standby = former;
        standby.asSource.heal();
    }

    private void reverse() {
        events.accept("reverse");
        // A copy cannot lose the partitions that a failover has left behind.
        List<TopicImage> wider =
                TOPICS.stream()
                        .map(standby::topic)
                        .filter(topic ->
                                topic.partitions().size()
                                        > live.topic(topic.name()).partitions().size())
                        .toList();
        wider.forEach(standby::deleteTopic);
        mirror = new SimulatedMirror(live, standby);
        assertThat(
                        mirror.run(
                                        new MirrorCommand.Create(
                                                MirrorSelection.ALL, true, false, false))
                                .differences())
                .isEmpty();
        if (!wider.isEmpty()) {
            catchUp();
        }
    }

    private void check(String where, SimulatedCluster cluster) {
        Facts facts = new Facts(cluster);
        model.check(where, facts.read(), facts::schema);
    }

    private void repeat(int timesMax, Runnable step) {
        for (int left = random.nextInt(timesMax + 1); left > 0; left--) {
            step.run();
        }
    }

    private String next() {
        return Integer.toString(++serial);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
