package io.kq.mirror.control;

import static io.kq.mirror.control.ApplicationModel.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One seeded history, in which an empty cluster gets a whole mirror and an application of its own,
 * with their steps in any order. Any step of the application may be refused. Whatever it has been
 * given must be usable by exactly those who could use it without the mirror.
 */
final class LaterApplicationRun {
    private static final List<String> USERS = List.of("hr", "shop", "ops");
    private static final List<String> PRINCIPALS = List.of("User:shop", "User:ops", "Group:staff");
    private static final String CLUSTER = "CLUSTER:kafka-cluster";
    private static final List<String> NAMES = List.of("GROUP:app-hr", "TRANSACTIONAL_ID:app-hr");
    private static final List<String> PATTERNS =
            List.of(
                    "*",
                    "pay*",
                    "orders",
                    "GROUP:*",
                    "GROUP:app-*",
                    "GROUP:app-hr",
                    "GROUP:other*",
                    "TRANSACTIONAL_ID:*",
                    "TRANSACTIONAL_ID:app-*",
                    CLUSTER);

    private final Random random;
    private final Consumer<String> events;
    private final SimulatedCluster source;
    private final SimulatedCluster target;
    private final SimulatedMirror mirror;

    /** The entries that the target would have without the mirror. */
    private final Map<String, String> own = new TreeMap<>();

    LaterApplicationRun(long seed, Consumer<String> events) {
        RandomSource ids = RandomSource.seeded(seed);
        ManualClock clock = new ManualClock();
        this.random = new Random(ids.nextLong());
        this.events = events;
        this.source = new SimulatedCluster("east", clock, ids);
        this.target = new SimulatedCluster("west", clock, ids);
        this.mirror = new SimulatedMirror(source, target);
    }

    void run() {
        target.upgrade();
        source.createTopic("orders", Map.of());
        source.groups().commit("app-shop", new TopicPartition("orders", 0), 0, "", false);
        changeSource();

        List<Runnable> steps = new ArrayList<>();
        steps.add(() -> attempt("topic", () -> target.createTopic("payroll", Map.of())));
        steps.add(() -> grant("payroll"));
        NAMES.forEach(name -> steps.add(() -> grant(name)));
        steps.addAll(Collections.nCopies(4, this::changeSource));
        Collections.shuffle(steps, random);
        for (Runnable step : steps) {
            step.run();
            check();
        }
    }

    private void changeSource() {
        String pattern = pick(PATTERNS);
        String key =
                random.nextInt(4) == 0
                        ? pick(List.of("password hr", "member shop"))
                        : acl(pick(PRINCIPALS), pattern);
        events.accept("source " + key);
        new Facts(source).write(key, "1");
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, true, false));
    }

    private void grant(String resource) {
        String key = acl("User:hr", resource);
        attempt(
                "grant " + resource,
                () -> {
                    new Facts(target).grant(key);
                    own.put(key, "yes");
                });
    }

    private void attempt(String name, Runnable step) {
        try {
            step.run();
            events.accept(name);
        } catch (RejectedException e) {
            assertThat(e).hasMessageContaining("--accept scope:payroll");
            events.accept("refused " + name);
        }
    }

    private void check() {
        if (target.image().topic("payroll").isEmpty()) {
            return;
        }
        AccessRules expected = new AccessRules(own);
        AccessRules actual = new AccessRules(new Facts(target).read());
        List<String> resources = new ArrayList<>(List.of("payroll", CLUSTER));
        if (expected.allows("hr", "payroll")) {
            NAMES.stream().filter(name -> expected.allows("hr", name)).forEach(resources::add);
            assertThat(actual.passwordOf("hr")).isEqualTo(ABSENT);
        }
        assertThat(actual.access(USERS, resources)).isEqualTo(expected.access(USERS, resources));
    }

    private static String acl(String principal, String pattern) {
        return String.join(" ", "acl ALLOW", principal, AccessRules.operationOn(pattern), pattern);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
