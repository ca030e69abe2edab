package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Members, topics, resets, lost responses and failovers in random order. */
class ShareGroupsSimulationTest {
    private static final int SEEDS = Integer.getInteger("kq.seeds", Seeds.count(150));
    private static final int STEPS = 120;
    private static final List<String> NAMES = List.of("a", "b", "c");

    @Test
    void theRulesHoldAfterEveryStep() {
        Long only = Long.getLong("kq.seed");
        for (long seed = 1; seed <= (only == null ? SEEDS : 1); seed++) {
            long used = only == null ? seed : only;
            try {
                new Run(used).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Repeat with -Dkq.seed=" + used, e);
            }
        }
    }

    private static final class Run {
        private final SplittableRandom random;
        private final SimulatedShard shard = new SimulatedShard();
        private final List<ShareClient> clients = new ArrayList<>();

        /** The last start that each partition has had, also if it has none now. */
        private final Map<TopicIdPartition, ShareStart> seen = new HashMap<>();

        private ShareGroup previous = ShareGroup.empty("g");
        private long topicCount = 1;

        Run(long seed) {
            random = new SplittableRandom(seed);
            for (int i = random.nextInt(1, 10); i > 0; i--) {
                ShareClient client = new ShareClient(shard, "m" + i);
                client.subscribe(subscription());
                clients.add(client);
            }
        }

        private Set<String> subscription() {
            int bits = random.nextInt(1, 8);
            return NAMES.stream()
                    .filter(name -> (bits >> NAMES.indexOf(name) & 1) == 1)
                    .collect(Collectors.toSet());
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                boolean byOperator = step();
                check(byOperator);
            }
            for (int round = 0; round < 3; round++) {
                clients.forEach(ShareClient::heartbeat);
            }
            check(false);
            for (ShareClient client : clients) {
                assertThat(client.assigned)
                        .isEqualTo(previous.member(client.id).orElseThrow().assigned());
                client.topics.forEach(name ->
                        assertThat(previous.topics())
                                .containsEntry(
                                        name, shard.topics.getOrDefault(name, ShareGroup.AWAITED)));
            }
        }

        /** Returns whether an operator may have changed offsets. */
        private boolean step() {
            ShareClient client = clients.get(random.nextInt(clients.size()));
            String name = NAMES.get(random.nextInt(NAMES.size()));
            switch (random.nextInt(20)) {
                case 0, 1 -> client.leave();
                case 2 -> client.subscribe(subscription());
                case 3 -> {
                    var unusedLost = client.send(client.epoch);
                }
                case 4 -> shard.pass(Duration.ofMillis(random.nextInt(6_000)));
                case 5 -> shard.failOver();
                case 6 -> grow(name);
                case 7 -> {
                    if (shard.topics.containsKey(name)) {
                        shard.deletes(name);
                    }
                }
                case 8 -> failOverDuring(client);
                case 9 -> {
                    operate(name);
                    return true;
                }
                default -> {
                    if (client.heartbeat()) {
                        assertThat(client.assigned)
                                .isEqualTo(
                                        shard.image
                                                .shareGroupOrEmpty("g")
                                                .member(client.id)
                                                .orElseThrow()
                                                .assigned());
                    }
                }
            }
            return false;
        }

        private void grow(String name) {
            Topic old = shard.topics.get(name);
            Topic topic = old == null ? new Topic(new UUID(0, ++topicCount), 0) : old;
            shard.creates(
                    name, new Topic(topic.id(), topic.partitionCount() + random.nextInt(1, 4)));
        }

        private void failOverDuring(ShareClient client) {
            shard.stalls();
            CompletableFuture<ShareHeartbeatReply> reply = client.send(client.epoch);
            shard.failOver();
            shard.answers();
            client.received(reply);
        }

        private void operate(String name) {
            if (random.nextBoolean()) {
                clients.forEach(ShareClient::leave);
            }
            ShareGroup before = shard.image.shareGroupOrEmpty("g");
            ShareGroupCoordinator coordinator = shard.coordinator.shareGroups();
            Topic topic = shard.topics.get(name);
            var _ =
                    topic != null && random.nextBoolean()
                            ? coordinator.reset(
                                    new ShareReset(
                                            "g",
                                            Map.of(name, topic),
                                            Map.of(
                                                    new TopicIdPartition(topic.id(), 0),
                                                    new ShareStart(0, random.nextLong(100))),
                                            false))
                            : random.nextBoolean()
                                    ? coordinator.deleteOffsets("g", Set.of(name))
                                    : shard.coordinator.submit(shard.decisions.delete("g"));
            shard.loop.runDue();
            if (!before.isEmpty()) {
                assertThat(shard.image.shareGroupOrEmpty("g")).isEqualTo(before);
            }
        }

        private void check(boolean byOperator) {
            ShareGroup group = shard.image.shareGroupOrEmpty("g");
            checkStarts(group, byOperator);
            group.subscribedNames().forEach(name -> checkAssignment(group, name));
            ShardImage restored =
                    ShardImage.restored(
                            shard.image.index(),
                            shard.image.term(),
                            shard.image.lastBatchSequence(),
                            shard.image.records());
            assertThat(restored).isEqualTo(shard.image);
            previous = group;
        }

        private void checkStarts(ShareGroup group, boolean byOperator) {
            group.starts()
                    .forEach((partition, start) -> {
                        ShareStart last = seen.put(partition, start);
                        if (last != null && !start.equals(previous.starts().get(partition))) {
                            assertThat(start.stateEpoch()).isGreaterThan(last.stateEpoch());
                        }
                    });
            if (byOperator) {
                return;
            }
            previous.starts()
                    .forEach((partition, start) ->
                            assertThat(group.starts().get(partition))
                                    .isEqualTo(shard.hasTopic(partition.topicId()) ? start : null));
            for (String name : previous.topics().keySet()) {
                Topic topic = Objects.requireNonNull(group.topics().get(name));
                for (int i = 0; i < topic.partitionCount(); i++) {
                    TopicIdPartition partition = new TopicIdPartition(topic.id(), i);
                    if (!previous.starts().containsKey(partition)) {
                        assertThat(group.starts())
                                .extractingByKey(partition)
                                .extracting(ShareStart::offset)
                                .isEqualTo(0L);
                    }
                }
            }
        }

        private static void checkAssignment(ShareGroup group, String name) {
            Topic topic = Objects.requireNonNull(group.topics().get(name));
            int[] holders = new int[topic.partitionCount()];
            List<Integer> counts = new ArrayList<>();
            for (ShareGroupMember member : group.members().values()) {
                List<TopicIdPartition> own =
                        member.assigned().stream()
                                .filter(one -> one.topicId().equals(topic.id()))
                                .toList();
                assertThat(group.starts().keySet().containsAll(member.assigned())).isTrue();
                own.forEach(partition -> holders[partition.partition()]++);
                if (member.profile().topicNames().contains(name)) {
                    counts.add(own.size());
                } else {
                    assertThat(own).isEmpty();
                }
            }
            if (holders.length > 0) {
                assertThat(holders).containsOnly(counts.size());
                assertThat(Collections.min(counts))
                        .isPositive()
                        .isGreaterThanOrEqualTo(Collections.max(counts) - 1);
            }
        }
    }
}
