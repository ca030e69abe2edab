package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A mirror leaves alone what belongs to the applications that already run on its cluster. */
class LocalEntriesTest {
    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final Facts source = new Facts(east);
    private final Facts local = new Facts(west);
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    private void mirrorOrders() {
        east.createTopic("orders", Map.of());
        mirror.run(
                new MirrorCommand.Create(MirrorSelection.ofTopics("orders"), false, false, false));
    }

    @Test
    void anEqualAclFollowsTheSourceUnlessALocalTopicHasIt() {
        west.createTopic("salaries", Map.of());
        String own = "acl DENY User:bob READ salaries";
        String copied = "acl DENY User:bob READ orders";
        String both = "acl ALLOW User:alice READ *";
        List<String> all = List.of(own, copied, both);
        all.forEach(key -> source.write(key, "yes"));
        all.forEach(key -> local.write(key, "yes"));
        mirrorOrders();

        all.forEach(key -> source.write(key, ApplicationModel.ABSENT));
        mirror.sync();

        assertThat(local.read()).containsKeys(own, both).doesNotContainKey(copied);
    }

    @Test
    void aGroupThatOnlyReadsTheCopyIsNoLeftoverOfTheSources() {
        TopicPartition orders = new TopicPartition("orders", 0);
        List<String> groups = List.of("moved", "retired");
        west.upgrade();
        mirrorOrders();
        east.log(orders).addAll(List.of("first", "second"));
        groups.forEach(group -> east.groups().commit(group, orders, 1, "", false));
        mirror.fetchAllAfterPoll();
        mirror.sync();

        groups.forEach(east.groups()::delete);
        west.groups().commit("moved", orders, 2, "", true);

        assertThat(mirror.verify().warnings())
                .anyMatch(line -> line.contains("'retired' keeps an offset"))
                .noneMatch(line -> line.contains("'moved'"));
    }

    @Test
    void aSubjectThatWasMadeWritableKeepsItsNewVersions() {
        east.registry().add("orders", "first");
        mirrorOrders();
        west.registry()
                .alter(SubjectConfigChange.set("orders", SubjectConfig.of(RegistryMode.READWRITE)));
        int id = west.registry().add("orders", "second");

        List<String> differences = mirror.verify().differences();

        assertThat(local.read()).containsEntry("latest orders", Integer.toString(id));
        assertThat(differences).anyMatch(line -> line.contains("--accept schemas:orders"));
    }

    @Test
    void theDenialsOfAPromotedTopicOutlastTheSources() {
        String moved = "acl DENY User:bob READ salaries";
        String copied = "acl DENY User:bob READ orders";
        List.of("orders", "salaries").forEach(topic -> east.createTopic(topic, Map.of()));
        List.of(moved, copied).forEach(key -> source.write(key, "yes"));
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
        mirror.run(new MirrorCommand.Promote(List.of("salaries"), false, Duration.ofSeconds(5)));

        List.of(moved, copied).forEach(key -> source.write(key, ApplicationModel.ABSENT));
        mirror.sync();

        assertThat(local.read()).containsKey(moved).doesNotContainKey(copied);
    }
}
