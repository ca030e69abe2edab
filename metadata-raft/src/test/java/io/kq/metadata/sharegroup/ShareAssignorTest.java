package io.kq.metadata.sharegroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareAssignorTest {
    private static ShareGroup join(
            ShareGroup group, String memberId, int topicCount, int partitionCount) {
        Map<String, Topic> topics = new HashMap<>();
        IntStream.range(0, topicCount)
                .forEach(i -> topics.put("t" + i, new Topic(new UUID(1, i), partitionCount)));
        ShareHeartbeat heartbeat =
                new ShareHeartbeat(
                        "g",
                        memberId,
                        ShareHeartbeat.JOIN,
                        Optional.empty(),
                        Optional.of(topics.keySet()),
                        "",
                        "",
                        new ShareHeartbeat.Settings(1, 1, 1_000));
        return ShareMembership.heartbeat(group, heartbeat, TopicIndex.of(topics), 1);
    }

    private static ShareGroup group(int memberCount, int topicCount, int partitionCount) {
        ShareGroup group = ShareGroup.empty("g");
        for (int i = 0; i < memberCount; i++) {
            group = join(group, "m" + i, topicCount, partitionCount);
        }
        return group;
    }

    private static List<Integer> sizes(ShareGroup group) {
        return group.members().values().stream().map(member -> member.assigned().size()).toList();
    }

    @Test
    void everyMemberOfASmallGroupGetsEveryPartition() {
        assertThat(sizes(group(16, 1, 1))).containsOnly(1);
        assertThat(sizes(group(4, 1, 3))).containsOnly(3);
    }

    @Test
    void everyPartitionOfALargeGroupHasTwoMembersAndTheLoadIsEven() {
        ShareGroup group = group(7, 1, 1_500);
        for (int i = 0; i < 5; i++) {
            Map<TopicIdPartition, Integer> holders = new HashMap<>();
            group.members()
                    .values()
                    .forEach(member ->
                            member.assigned().forEach(one -> holders.merge(one, 1, Integer::sum)));
            assertThat(holders.values()).hasSize(1_500).containsOnly(2);
            assertThat(Collections.max(sizes(group)) - Collections.min(sizes(group)))
                    .isLessThanOrEqualTo(1);
            group = ShareMembership.remove(group, "m" + i, "left");
        }
    }

    @Test
    void theRemaindersOfManyTopicsAreSpread() {
        assertThat(sizes(group(4, 10, 103))).containsOnly(515);
    }

    @Test
    void aJoinTakesPartitionsOnlyForTheNewMember() {
        ShareGroup before = group(5, 1, 900);

        ShareGroup after = join(before, "new", 1, 900);

        before.members()
                .forEach((id, member) ->
                        assertThat(member.assigned())
                                .containsAll(after.member(id).orElseThrow().assigned()));
        assertThat(after.member("new").orElseThrow().assigned()).hasSize(300);
    }

    @Test
    void aLeaveMovesFewPartitionsBetweenTheOthers() {
        ShareGroup before = group(6, 1, 900);

        ShareGroup after = ShareMembership.remove(before, "m0", "left");

        // A member that shared its partitions with m0 can get its 60 more only from the others.
        int moved = 0;
        for (var member : after.members().values()) {
            Set<TopicIdPartition> lost =
                    new HashSet<>(before.member(member.id()).orElseThrow().assigned());
            lost.removeAll(member.assigned());
            moved += lost.size();
        }
        assertThat(sizes(after)).containsOnly(360);
        assertThat(moved).isLessThanOrEqualTo(60);
    }
}
