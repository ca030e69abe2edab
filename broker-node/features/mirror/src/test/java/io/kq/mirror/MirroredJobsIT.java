package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holds on scheduled jobs after a promotion. One node mirrors another. */
@Tag("slow")
class MirroredJobsIT {

    @TempDir private static Path directory;

    private static KafkaCluster east;
    private static KafkaCluster west;
    private static Side source;
    private static Side target;
    private static KqAdmin westAdmin;

    @BeforeAll
    static void start() {
        String retention = "log.retention.check.interval.ms=200";
        east = Operator.startNodes(directory.resolve("east"), 1, directory, retention);
        west = Operator.startNodes(directory.resolve("west"), 1, directory, retention);
        source = Side.of(east);
        target = Side.of(west);
        westAdmin = Operator.connect(west);
    }

    @AfterAll
    static void stop() {
        westAdmin.close();
        source.close();
        target.close();
        west.close();
        east.close();
    }

    /** The topics whose names start with {@code t-NAME}, and their groups. */
    private static MirrorSelection only(String name) {
        return new MirrorSelection(
                List.of("t-" + name + ".*"),
                List.of(),
                List.of("t-.*"),
                List.of(),
                EnumSet.range(Part.ACLS, Part.USERS),
                false,
                0);
    }

    private static Operator mirror(String name) throws IOException {
        source.writeFile(directory, name);
        Operator operator = new Operator(westAdmin, name);
        assertThat(operator.create(only(name)).differences()).isEmpty();
        return operator;
    }

    @Test
    void heldJobsSurviveAPromotionIntoAClusterWithoutAHold() throws Exception {
        source.create("t-held", Map.of("retention.ms", "100"));
        source.set(ConfigResource.Type.GROUP, "t-holder", "share.delivery.delay.ms", "0");
        source.admin()
                .alterShareGroupOffsets("t-holder", Map.of(Side.first("t-held"), 0L))
                .all()
                .get();
        try (var producer = source.producer(Map.of())) {
            var job = Side.record("t-held", "waiting");
            job.headers()
                    .add(
                            DeliveryTime.HEADER,
                            DeliveryTime.format(Clock.system().epochMillis() + 3_600_000));
            producer.send(job).get();
        }
        setWestHold(Optional.of("-1"));
        try {
            Operator operator = mirror("held");
            operator.run(new MirrorCommand.Promote(List.of(), false, Operator.TIMEOUT));
            operator.run(new MirrorCommand.Delete(true));

            target.create("later-than-held", Map.of("retention.ms", "1500"));
            target.write("later-than-held", "plain");
            eventually("retention of another topic", () -> westStart("later-than-held") == 1);
            assertThat(westStart("t-held")).isZero();
        } finally {
            setWestHold(Optional.empty());
        }
    }

    @Test
    void aPromotedTopicKeepsTheJobsThatItsSourceDidNotHold() throws Exception {
        source.create("t-unrecorded", Map.of("share.retention.hold.ms", "-1"));
        try (var producer = source.producer(Map.of())) {
            var job = Side.record("t-unrecorded", "overdue");
            job.headers().add(DeliveryTime.HEADER, DeliveryTime.format(1));
            producer.send(job).get();
        }
        Operator operator = mirror("unrecorded");
        operator.run(new MirrorCommand.Promote(List.of(), false, Operator.TIMEOUT));
        operator.run(new MirrorCommand.Delete(true));
        target.set(ConfigResource.Type.TOPIC, "t-unrecorded", "share.retention.hold.ms", "1000");
        target.set(ConfigResource.Type.TOPIC, "t-unrecorded", "retention.ms", "100");

        eventually("the hold", () -> westHolders("t-unrecorded").contains("unclaimed_jobs"));
        assertThat(westStart("t-unrecorded")).isZero();
    }

    /** The mirror copies only the groups whose names start with "t-". */
    @Test
    void aPromotedTopicKeepsTheJobsOfAGroupThatWasLeftOut() throws Exception {
        source.create("t-left", Map.of("retention.ms", "100"));
        for (String group : List.of("t-finished", "outsider")) {
            source.admin()
                    .alterShareGroupOffsets(group, Map.of(Side.first("t-left"), 0L))
                    .all()
                    .get();
            source.set(ConfigResource.Type.GROUP, group, "share.delivery.delay.ms", "3600000");
        }
        source.write("t-left", "waiting");
        source.admin()
                .alterShareGroupOffsets("t-finished", Map.of(Side.first("t-left"), 1L))
                .all()
                .get();
        Operator operator = new Operator(westAdmin, "left");
        source.writeFile(directory, "left");
        operator.create(only("left"));

        assertThat(operator.verify()).singleElement().asString().contains("'outsider'");

        operator.accepting("retention:t-left").promote(false);
        operator.run(new MirrorCommand.Delete(true));
        target.create("later-than-left", Map.of("retention.ms", "1500"));
        target.write("later-than-left", "plain");
        eventually("retention of another topic", () -> westStart("later-than-left") == 1);
        assertThat(westStart("t-left")).isZero();

        westAdmin.deleteGroup("t-finished").join();
        target.write("later-than-left", "plain");
        eventually("retention after the deletion", () -> westStart("later-than-left") == 2);
        assertThat(westStart("t-left")).isZero();

        target.set(ConfigResource.Type.TOPIC, "t-left", "share.retention.holders", "none");
        eventually("the release", () -> westStart("t-left") == 1);
    }

    @Test
    void aPromotedTopicKeepsAnOverdueJobThatItsGroupHasSkipped() throws Exception {
        skipAnOverdueJob("t-skipped");
        Operator operator = mirror("skipped");
        operator.promote(false);
        operator.run(new MirrorCommand.Delete(true));

        eventually("the hold", () -> westHolders("t-skipped").contains("unclaimed_jobs"));
        assertThat(westStart("t-skipped")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "failover"})
    void aQueueWhoseTopicConfigsAreSkippedKeepsItsJobs(String cutover) throws Exception {
        String name = "t-bare-" + cutover;
        Operator operator = mirrorWithoutTopicConfigs(name);
        target.set(ConfigResource.Type.TOPIC, name, "retention.ms", "100");

        if (cutover.equals("promote")) {
            operator.promote(false);
        } else {
            operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
        }
        operator.run(new MirrorCommand.Delete(true));

        String later = "later-than-" + cutover;
        target.create(later, Map.of("retention.ms", "1500"));
        target.write(later, "plain");
        eventually("retention of another topic", () -> westStart(later) == 1);
        assertThat(westStart(name)).isZero();

        target.set(ConfigResource.Type.TOPIC, name, "share.retention.holders", "none");
        eventually("the release", () -> westStart(name) > 0);
    }

    @Test
    void suchAQueueWithoutAHoldIsPromotedOnlyIfItsJobsMayExpire() throws Exception {
        Operator operator = mirrorWithoutTopicConfigs("t-lax");
        target.set(ConfigResource.Type.TOPIC, "t-lax", "share.retention.hold.ms", "-1");
        assertThatThrownBy(() -> operator.promote(false)).hasMessageContaining("retention:t-lax");

        operator.accepting("retention:t-lax").promote(false);
        operator.run(new MirrorCommand.Delete(true));
        target.set(ConfigResource.Type.TOPIC, "t-lax", "retention.ms", "100");

        eventually("the loss of the job", () -> westStart("t-lax") > 0);
    }

    /** Without its delay, nothing here shows that the group's unfinished records are jobs. */
    @Test
    void suchAQueueIsNotPromotedWithoutItsGroupConfigs() throws Exception {
        Operator operator = mirrorWithoutTopicConfigs("t-tenant", Part.GROUP_CONFIGS);

        assertThatThrownBy(() -> operator.promote(false))
                .hasMessageContaining("retention:t-tenant");
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void suchAQueueIsNotPromotedWithoutItsOnlyGroup() throws Exception {
        skipAnOverdueJob("t-alone");
        source.writeFile(directory, "t-alone");
        EnumSet<Part> skipped = EnumSet.range(Part.ACLS, Part.USERS);
        skipped.add(Part.TOPIC_CONFIGS);
        List<String> own = List.of("t-alone");
        Operator operator = new Operator(westAdmin, "t-alone");
        operator.create(new MirrorSelection(own, List.of(), List.of(), own, skipped, false, 0));

        assertThatThrownBy(() -> operator.promote(false)).hasMessageContaining("retention:t-alone");
        operator.run(new MirrorCommand.Delete(true));
    }

    /** Returns once the copy has the position of the group, which is behind a job. */
    private static Operator mirrorWithoutTopicConfigs(String name, Part... more) throws Exception {
        skipAnOverdueJob(name);
        source.writeFile(directory, name);
        EnumSet<Part> skipped = EnumSet.range(Part.ACLS, Part.USERS);
        skipped.add(Part.TOPIC_CONFIGS);
        skipped.addAll(List.of(more));
        Operator operator = new Operator(westAdmin, name);
        List<String> none = List.of();
        operator.create(new MirrorSelection(List.of(name), none, none, none, skipped, false, 0));
        eventually(
                "the copied position",
                () ->
                        westAdmin.shareGroups().positions(name).join().values().stream()
                                .anyMatch(position -> position.startOffset() > 0));
        return operator;
    }

    /** A group of the topic's name starts behind the job, and gains delays afterwards. */
    private static void skipAnOverdueJob(String name) throws Exception {
        source.create(name, Map.of("retention.ms", "100"));
        try (var producer = source.producer(Map.of())) {
            var job = Side.record(name, "overdue");
            job.headers().add(DeliveryTime.HEADER, DeliveryTime.format(1));
            producer.send(job).get();
        }
        var text = new StringDeserializer();
        try (var worker =
                new KafkaShareConsumer<>(source.with(Map.of("group.id", name)), text, text)) {
            worker.subscribe(List.of(name));
            eventually(
                    "a worker that started at latest",
                    () -> {
                        source.write(name, "probe");
                        long last = -1;
                        for (var probe : worker.poll(Duration.ofMillis(500))) {
                            last = probe.offset();
                        }
                        return last == source.end(name) - 1;
                    });
            worker.commitSync();
        }
        source.set(ConfigResource.Type.GROUP, name, "share.delivery.delay.ms", "1");
    }

    private static List<String> westHolders(String topic) {
        return westAdmin.describeHolds(topic).join().stream().map(hold -> hold.kind()).toList();
    }

    private static void setWestHold(Optional<String> value) {
        westAdmin
                .alterConfigs(
                        io.kq.client.admin.ConfigResource.allBrokers(),
                        Map.of("group.share.retention.hold.ms", value),
                        false)
                .join();
    }

    private static long westStart(String topic) throws Exception {
        var partition = Side.first(topic);
        return target.admin()
                .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
