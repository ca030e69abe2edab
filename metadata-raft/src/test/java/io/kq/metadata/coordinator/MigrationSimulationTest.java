package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.failure;
import static io.kq.metadata.coordinator.ClassicClient.group;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Members of both protocols come and go in random order, across coordinator failovers. No partition
 * ever has two consumers, no member is fenced, and the group ends in the type of its members.
 */
class MigrationSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.classic.seeds", Seeds.count(200));
    private static final int PARTITIONS = 6;

    @Test
    void noPartitionHasTwoConsumersAndNobodyIsFenced() {
        int upgrades = 0;
        int downgrades = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Run run = new Run(seed);
            try {
                run.execute();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
            upgrades += run.upgrades;
            downgrades += run.downgrades;
        }
        assertThat(upgrades).isGreaterThan(SEEDS / 2);
        assertThat(downgrades).isGreaterThan(SEEDS / 2);
    }

    private static final class Run {
        private final SimulatedShard shard = new SimulatedShard();
        private final RandomSource random;
        private final List<ClassicConsumer> classic = new ArrayList<>();
        private final List<SimulatedMember> streaming = new ArrayList<>();
        private Group previous = ConsumerGroup.empty("g");
        private int names;
        private int upgrades;
        private int downgrades;

        Run(long seed) {
            random = RandomSource.seeded(seed);
            shard.topics.put("a", new Topic(SimulatedShard.A, PARTITIONS));
        }

        void execute() {
            for (int i = 0; i < 600; i++) {
                randomEvent();
                check();
            }
            for (int round = 0; round < 30; round++) {
                classic.forEach(ClassicConsumer::step);
                streaming.forEach(SimulatedMember::releases);
                check();
            }
            assertThat(classic).allMatch(ClassicConsumer::isSettled);
            assertThat(previous.memberCount()).isEqualTo(classic.size() + streaming.size());
            if (!previous.isEmpty()) {
                assertThat(consumed()).hasSize(PARTITIONS);
                assertThat(previous instanceof ClassicGroup).isEqualTo(streaming.isEmpty());
            }
        }

        private void randomEvent() {
            int event = random.nextInt(200);
            if (event < 4 && classic.size() < 3) {
                ClassicConsumer consumer =
                        new ClassicConsumer(shard, "c" + names++, random.nextInt(2) == 0);
                consumer.client.version = random.nextInt(2) == 0 ? 3 : 9;
                classic.add(consumer);
            } else if (event < 6 && !classic.isEmpty() && classic.get(0).isSettled()) {
                assertThat(classic.remove(0).client.leave()).isEqualTo(GroupError.NONE);
            } else if (event >= 6 && event < 10) {
                joinStreaming();
            } else if (event >= 10 && event < 17 && !streaming.isEmpty()) {
                streaming.remove(0).leaves();
            } else if (event == 17) {
                failOver();
            } else if (event < 50 && !streaming.isEmpty()) {
                streaming.get(random.nextInt(streaming.size())).releases();
            } else if (!classic.isEmpty()) {
                classic.get(random.nextInt(classic.size())).step();
            }
        }

        private void joinStreaming() {
            SimulatedMember member = SimulatedMember.join(shard, "m" + names++);
            if (member.fencedWith == null) {
                streaming.add(member);
            } else {
                assertThat(member.fencedWith).isEqualTo(ErrorCode.NOT_READY);
            }
        }

        /**
         * A first join that gets no response leaves a member behind, which needs time to expire.
         */
        private void failOver() {
            if (classic.stream().anyMatch(consumer -> consumer.client.memberId.isEmpty())) {
                return;
            }
            ShardImage before = shard.image;
            shard.image =
                    ShardImage.restored(
                            before.index(),
                            before.term(),
                            before.lastBatchSequence(),
                            before.records());
            assertThat(shard.image).isEqualTo(before);
            shard.failOver();
            streaming.replaceAll(SimulatedMember::again);
        }

        private List<Integer> consumed() {
            List<Integer> all = new ArrayList<>();
            classic.forEach(consumer -> all.addAll(consumer.owned));
            streaming.forEach(member ->
                    member.state().owned().keySet().forEach(one -> all.add(one.partition())));
            return all;
        }

        private void check() {
            assertThat(consumed()).doesNotHaveDuplicates();
            assertThat(classic).allMatch(consumer -> consumer.losses == 0);
            assertThat(streaming).allMatch(member -> member.fencedWith == null);
            Group group = shard.image.groupOrEmpty("g").group();
            assertThat(group.epoch()).isGreaterThanOrEqualTo(previous.epoch());
            if (!previous.isEmpty() && group.getClass() != previous.getClass()) {
                upgrades += group instanceof ConsumerGroup ? 1 : 0;
                downgrades += group instanceof ClassicGroup ? 1 : 0;
            }
            previous = group;
        }
    }
}
