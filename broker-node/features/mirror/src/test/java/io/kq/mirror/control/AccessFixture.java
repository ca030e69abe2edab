package io.kq.mirror.control;

import static io.kq.mirror.control.ApplicationModel.ABSENT;

import io.kq.broker.health.Finding;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A source with the topic {@code orders}, and an empty cluster that can mirror it. */
abstract class AccessFixture {
    static final MirrorSelection ORDERS = MirrorSelection.ofTopics("orders");
    static final String AUDIT = "acl ALLOW User:audit READ *";

    final ManualClock clock = new ManualClock();
    final SimulatedCluster east = new SimulatedCluster("east", clock, RandomSource.seeded(1));
    final SimulatedCluster west = new SimulatedCluster("west", clock, RandomSource.seeded(2));
    final Facts source = new Facts(east);
    final Facts local = new Facts(west);
    final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @BeforeEach
    void fill() {
        west.upgrade();
        east.createTopic("orders", Map.of());
    }

    MirrorTask create(MirrorSelection selection, String... accepted) {
        return mirror.run(
                new MirrorCommand.Create(selection, false, true, false, List.of(accepted)));
    }

    static void add(Facts cluster, String... keys) {
        Stream.of(keys).forEach(key -> cluster.write(key, "1"));
    }

    static void remove(Facts cluster, String... keys) {
        Stream.of(keys).forEach(key -> cluster.write(key, ABSENT));
    }

    void syncFully() {
        for (int i = 0; i < 6; i++) {
            mirror.sync();
        }
    }

    List<String> health() {
        syncFully();
        return mirror.status().findings().stream().map(Finding::problem).toList();
    }

    List<String> localEntries() {
        return local.read().keySet().stream()
                .filter(key -> key.matches("(acl|password|quota|member) .*"))
                .toList();
    }

    boolean allows(String user, String resource) {
        return new AccessRules(local.read()).allows(user, resource);
    }
}
