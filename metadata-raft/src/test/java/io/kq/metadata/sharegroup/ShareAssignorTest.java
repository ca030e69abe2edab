package io.kq.metadata.sharegroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    void membersMayOutnumberPartitions() {
        assertThat(sizes(group(16, 1, 1))).containsOnly(1);
        assertThat(sizes(group(4, 1, 3))).containsExactlyInAnyOrder(1, 1, 2, 2);
    }

    @Test
    void theRemaindersOfManyTopicsAreSpread() {
        assertThat(sizes(group(2, 10, 3))).containsOnly(15);
    }

    @Test
    void aJoinTakesPartitionsOnlyForTheNewMember() {
        ShareGroup before = group(5, 1, 32);

        ShareGroup after = join(before, "new", 1, 32);

        before.members()
                .forEach(
                        (id, member) ->
                                assertThat(member.assigned())
                                        .containsAll(after.member(id).orElseThrow().assigned()));
        assertThat(after.member("new").orElseThrow().assigned()).hasSize(5);
    }

    @Test
    void aLeaveTakesNothingFromTheOthers() {
        ShareGroup before = group(6, 1, 32);

        ShareGroup after = ShareMembership.remove(before, "m0", "left");

        after.members()
                .forEach(
                        (id, member) ->
                                assertThat(member.assigned())
                                        .containsAll(before.member(id).orElseThrow().assigned()));
    }
}
