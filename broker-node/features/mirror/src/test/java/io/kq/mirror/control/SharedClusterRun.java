package io.kq.mirror.control;

import static io.kq.mirror.control.ApplicationModel.ABSENT;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.TopicImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One seeded history, in which some topics move back and forth between two clusters that both have
 * topics, groups and users of their own. Administrators use the same names on both.
 */
final class SharedClusterRun {
    private static final List<String> MOVING = List.of("ma", "mb");
    private static final List<String> USERS = List.of("alice", "bob", "carol", "dave");
    private static final List<String> PRINCIPALS =
            List.of("User:alice", "User:bob", "User:carol", "User:dave", "User:*", "Group:staff");
    private static final String CLUSTER = "CLUSTER:kafka-cluster";
    private static final List<String> ON_OTHERS =
            List.of(
                    "*",
                    "own*",
                    "own-east",
                    "own-west",
                    "GROUP:*",
                    "GROUP:own*",
                    "GROUP:own-west",
                    "TRANSACTIONAL_ID:*",
                    "TRANSACTIONAL_ID:own-east",
                    CLUSTER);
    private static final List<String> ON_MOVING = List.of("ma", "mb", "m*", "GROUP:readers");
    private static final int CUTOVERS = 3;
    private static final int ROUNDS_TO_CATCH_UP = 7;

    private final Random random;
    private final Consumer<String> events;
    private final boolean listsTopics;

    /** By cluster, the resources that it has created itself. */
    private final Map<SimulatedCluster, List<String>> own = new HashMap<>();

    /** The topics that are writable on the target, while the mirror still exists. */
    private final Set<String> moved = new TreeSet<>();

    /** The ACLs that the target has had without this mirror. */
    private final Set<String> writtenOnTarget = new TreeSet<>();

    private SimulatedCluster source;
    private SimulatedCluster target;
    private SimulatedMirror mirror;
    private int serial = 1_000;

    SharedClusterRun(long seed, Consumer<String> events) {
        RandomSource ids = RandomSource.seeded(seed);
        ManualClock clock = new ManualClock();
        this.random = new Random(ids.nextLong());
        this.events = events;
        this.listsTopics = random.nextBoolean();
        this.source = new SimulatedCluster("east", clock, ids);
        this.target = new SimulatedCluster("west", clock, ids);
        this.mirror = new SimulatedMirror(source, target);
    }

    void run() {
        settle(source, "own-east");
        settle(target, "own-west");
        for (String topic : MOVING) {
            source.createTopic(topic, Map.of());
            source.groups().commit("readers", new TopicPartition(topic, 0), 0, "", false);
        }
        repeat(12, () -> administer(source));
        if (random.nextInt(3) == 0) {
            create(false);
            act("discard", () -> mirror.run(new MirrorCommand.Delete(true)));
            mirror.changeController();
        }
        create(false);
        for (int i = 0; i < CUTOVERS; i++) {
            repeat(25, this::step);
            cutOver();
            SimulatedCluster former = source;
            source = target;
            target = former;
            moved.clear();
            writtenOnTarget.clear();
            writtenOnTarget.addAll(new Facts(target).read().keySet());
            mirror = new SimulatedMirror(source, target);
            repeat(5, () -> administer(source));
            create(true);
        }
        checkReports();
    }

    /** Gives the cluster an application of its own. */
    private void settle(SimulatedCluster cluster, String name) {
        cluster.upgrade();
        cluster.createTopic(name, Map.of());
        cluster.groups().commit(name, new TopicPartition(name, 0), 0, "", false);
        cluster.groups().transactionalIds.add(name);
        List<String> resources = List.of(name, "GROUP:" + name, "TRANSACTIONAL_ID:" + name);
        String user = pick(USERS);
        resources.forEach(one -> set(cluster, acl("ALLOW", "User:" + user, one), "yes"));
        set(cluster, "password " + user, next());
        own.put(cluster, new ArrayList<>(resources));
    }

    private void step() {
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> act("sync", mirror::sync);
            case 4 -> checkReports();
            case 5 -> createOwnTopic();
            case 6 -> administer(target);
            case 7 -> mirror.changeController();
            case 8 -> moveFirstTopic();
            default -> administer(source);
        }
    }

    private void administer(SimulatedCluster cluster) {
        Map<String, String> facts = new Facts(cluster).read();
        List<String> acls = facts.keySet().stream().filter(key -> key.startsWith("acl ")).toList();
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                String key = pick(List.of("password ", "quota ")) + pick(USERS);
                set(cluster, key, facts.containsKey(key) && random.nextBoolean() ? ABSENT : next());
            }
            case 2 -> toggle(cluster, pick(List.of("quota ", "member " + pick(USERS))), facts);
            case 3, 4 -> {
                if (!acls.isEmpty()) {
                    toggle(cluster, pick(acls), facts);
                }
            }
            default ->
                    toggle(
                            cluster,
                            acl(
                                    pick(List.of("ALLOW", "ALLOW", "DENY")),
                                    pick(PRINCIPALS),
                                    pick(random.nextBoolean() ? ON_MOVING : ON_OTHERS)),
                            facts);
        }
    }

    private void toggle(SimulatedCluster cluster, String key, Map<String, String> facts) {
        set(cluster, key, facts.containsKey(key) ? ABSENT : next());
    }

    private static String acl(String permission, String principal, String pattern) {
        return String.join(
                " ", "acl", permission, principal, AccessRules.operationOn(pattern), pattern);
    }

    private void set(SimulatedCluster cluster, String key, String value) {
        events.accept(cluster.image().cluster().id() + ": " + key + " = " + value);
        Facts facts = new Facts(cluster);
        try {
            if (key.startsWith("acl ") && !value.equals(ABSENT)) {
                facts.grant(key);
            } else {
                facts.write(key, value);
            }
        } catch (RejectedException e) {
            assertThat(cluster).as(e.getMessage()).isEqualTo(target);
            assertThat(e).hasMessageContainingAll("has copied", "--accept scope:");
            events.accept("rejected " + key);
            return;
        }
        if (cluster.equals(target)) {
            writtenOnTarget.add(key);
            writtenOnTarget.retainAll(new Facts(target).read().keySet());
        }
    }

    private void createOwnTopic() {
        String name = "own" + next();
        repeat(
                4,
                () -> {
                    String permission = pick(List.of("ALLOW", "DENY"));
                    set(source, acl(permission, pick(PRINCIPALS), name + "*"), "yes");
                    act("sync", mirror::sync);
                });
        events.accept("later " + name);
        target.createTopic(name, Map.of());
        if (random.nextBoolean()) {
            set(target, acl("ALLOW", pick(PRINCIPALS), name), "yes");
        }
        List<String> topic = List.of(name);
        Set<String> before = rules(target).access(USERS, topic).keySet();
        if (!listsTopics) {
            act("sync", mirror::sync);
        }
        Set<String> after = rules(target).access(USERS, topic).keySet();
        assertThat(after).as("access to a later topic after a sync").isSubsetOf(before);
        ownOf(target).add(name);

        Map<String, String> withoutMirror = new Facts(target).read();
        withoutMirror
                .keySet()
                .removeIf(key -> key.startsWith("acl ") && !writtenOnTarget.contains(key));
        Set<String> granted = new AccessRules(withoutMirror).access(USERS, topic).keySet();
        if (moved.isEmpty()) {
            assertThat(after)
                    .as("before a cutover, a sync takes back the copied grants and nothing else")
                    .isEqualTo(granted.stream().filter(before::contains).collect(toSet()));
        }
        if (!after.equals(granted)) {
            assertThat(listsTopics).as("a filtered mirror's ACL applies to it").isFalse();
            assertThat(mirror.verify().differences()).anyMatch(line -> line.contains(name));
        }
    }

    private void create(boolean reverse) {
        MirrorSelection selection =
                listsTopics
                        ? MirrorSelection.ofTopics("ma", "mb")
                        : new MirrorSelection(
                                List.of(),
                                List.of("own.*"),
                                List.of(),
                                List.of(),
                                Set.of(),
                                false,
                                0);
        MirrorCommand plain = new MirrorCommand.Create(selection, reverse, true, false);
        Map<String, String> before = new Facts(target).read();
        try {
            act(reverse ? "reverse" : "create", () -> mirror.run(plain));
            assertThat(exposed()).as("who can use only the copies").isEmpty();
        } catch (RejectedException e) {
            assertThat(e).hasMessageContaining("wider access");
            assertThat(new Facts(target).read()).isEqualTo(before);
            act(
                    "refused",
                    () -> {
                        mirror.run(
                                new MirrorCommand.Create(
                                        selection, reverse, true, false, List.of("access")));
                        mirror.run(new MirrorCommand.Create(selection, false, true, false));
                    });
        }
    }

    private void moveFirstTopic() {
        String topic = MOVING.get(0);
        if (moved.isEmpty() && copies().contains(topic)) {
            act(
                    "staged",
                    () ->
                            mirror.run(
                                    new MirrorCommand.Failover(
                                            List.of(topic), Duration.ofSeconds(5))));
            moved.add(topic);
        }
    }

    private void cutOver() {
        List<String> copies = copies();
        if (random.nextBoolean()) {
            try {
                act("promote", () -> mirror.promote(random.nextBoolean()));
                assertThat(rules(target).access(USERS, copies).keySet())
                        .as("access after a promotion that accepted nothing")
                        .isEqualTo(rules(source).access(USERS, copies).keySet());
            } catch (RejectedException e) {
                act("blocked", mirror::failOver);
            }
        } else {
            act("failover", mirror::failOver);
        }
        moved.addAll(MOVING);
        repeat(
                6,
                () -> {
                    administer(source);
                    act("sync", mirror::sync);
                });
        act("delete", () -> mirror.run(new MirrorCommand.Delete(random.nextBoolean(), true)));
    }

    /** Runs a step of the mirror, which must change nobody's access to anything but its copies. */
    private void act(String name, Runnable step) {
        events.accept(name);
        List<String> resources =
                Stream.of(ownOf(target), moved, List.of(CLUSTER))
                        .flatMap(all -> all.stream())
                        .toList();
        Map<String, String> before = rules(target).access(USERS, resources);
        try {
            step.run();
        } finally {
            writtenOnTarget.retainAll(new Facts(target).read().keySet());
            assertThat(rules(target).access(USERS, resources))
                    .as("access to the target's own resources after %s", name)
                    .isEqualTo(before);
        }
    }

    /** Whatever the mirror could not make equal must reach the operator. */
    private void checkReports() {
        repeatExactly(ROUNDS_TO_CATCH_UP, () -> act("sync", mirror::sync));
        boolean equal =
                exposed().isEmpty()
                        && rules(target)
                                .access(USERS, copies())
                                .keySet()
                                .equals(rules(source).access(USERS, copies()).keySet());
        if (!equal) {
            assertThat(mirror.status().findings())
                    .anyMatch(one -> one.kind().name().equals("MIRROR_ACCESS"));
            act("differs", () -> assertThat(mirror.verify().differences()).isNotEmpty());
        } else if (mirror.status().findings().isEmpty()) {
            act("equal", () -> assertThat(mirror.verify().differences()).isEmpty());
        }
    }

    /** The requests on copies that only the target allows, or allows with another password. */
    private List<String> exposed() {
        AccessRules there = rules(source);
        AccessRules here = rules(target);
        List<String> exposed = new ArrayList<>();
        for (String user : USERS) {
            String password = here.passwordOf(user);
            boolean sameLogin = password.equals(ABSENT) || password.equals(there.passwordOf(user));
            copies().stream()
                    .filter(topic -> here.allows(user, topic))
                    .filter(topic -> !there.allows(user, topic) || !sameLogin)
                    .forEach(topic -> exposed.add(user + " on " + topic));
        }
        return exposed;
    }

    private List<String> copies() {
        return MOVING.stream()
                .filter(topic ->
                        target.image().topic(topic).filter(TopicImage::isReadOnly).isPresent())
                .toList();
    }

    private List<String> ownOf(SimulatedCluster cluster) {
        return own.getOrDefault(cluster, List.of());
    }

    private static AccessRules rules(SimulatedCluster cluster) {
        return new AccessRules(new Facts(cluster).read());
    }

    private void repeat(int timesMax, Runnable step) {
        repeatExactly(random.nextInt(timesMax + 1), step);
    }

    private static void repeatExactly(int times, Runnable step) {
        for (int i = 0; i < times; i++) {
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
