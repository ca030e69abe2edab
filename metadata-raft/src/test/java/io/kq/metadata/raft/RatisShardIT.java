package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Coordination shards beside the metadata, in one server of Ratis. */
class RatisShardIT {

    private static final UUID DIRECTORY_ID = new UUID(1, 2);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(0, 1), 0);

    @TempDir private Path directory;

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final Map<Integer, ShardImage> told = new ConcurrentHashMap<>();
    private RaftConfig config;

    @BeforeEach
    void configure() {
        int port = FreePorts.next();
        config =
                RaftConfig.of(
                        List.of(new Voter(0, DIRECTORY_ID, "127.0.0.1", port)),
                        directory,
                        "127.0.0.1",
                        port);
    }

    /** Is told of the metadata, and of nothing that matters here. */
    private static final class Metadata implements RaftEvents {
        @Override
        public void onApplied(MetadataDelta delta, MetadataBatch batch) {}

        @Override
        public void onImageReplaced(MetadataDelta delta) {}

        @Override
        public void onLeaderReady(long term) {}

        @Override
        public void onNotLeader() {}

        @Override
        public void onClosed() {}

        @Override
        public void onLeaderChanged() {}

        @Override
        public void onVotersChanged() {}
    }

    /** Is told of one shard. */
    private final class Shard implements ShardEvents {
        private final int number;

        Shard(int number) {
            this.number = number;
        }

        @Override
        public void onApplied(ShardImage image) {
            told.put(number, image);
        }

        @Override
        public void onLeaderReady(long term) {}

        @Override
        public void onNotLeader() {}

        @Override
        public void onClosed() {}

        @Override
        public void onLeaderChanged() {}

        @Override
        public void onVotersChanged() {}
    }

    private RatisQuorum start() throws IOException {
        return start(0, config);
    }

    private RatisQuorum start(int nodeId, RaftConfig settings) throws IOException {
        return RatisQuorum.start(
                "cluster",
                nodeId,
                settings.voters().get(nodeId).directoryId(),
                settings,
                new Metadata(),
                Shard::new,
                (where, cause) -> faults.add(new IllegalStateException(where, cause)));
    }

    private static void commit(RatisShard shard, String group, long offset) throws Exception {
        eventually("a leader", () -> shard.group().readyTerm().isPresent());
        long term = shard.group().readyTerm().orElseThrow();
        AppliedEntry entry =
                shard.append(batch(shard, term, group, offset)).get(20, TimeUnit.SECONDS);
        assertThat(entry.ignored()).isFalse();
    }

    private static ShardBatch batch(RatisShard shard, long term, String group, long offset) {
        var offsets = Map.of(PARTITION, new CommittedOffset(offset, 1, "", 1));
        return new ShardBatch(
                term,
                shard.image().lastBatchSequence() + 1,
                1,
                List.of(new OffsetsCommitted(group, offsets)));
    }

    private static long offset(RatisShard shard, String group) {
        return shard.image()
                .group(group)
                .flatMap(image -> Optional.ofNullable(image.offsets().get(PARTITION)))
                .map(CommittedOffset::offset)
                .orElse(-1L);
    }

    @Test
    void eachShardKeepsItsGroupsAcrossACrashAndARestart() throws Exception {
        try (RatisQuorum quorum = start()) {
            RatisShard first = quorum.openShard(0, config.voters());
            RatisShard second = quorum.openShard(1, config.voters());
            commit(first, "a", 5);
            commit(second, "b", 7);
            commit(first, "a", 6);
            assertThat(quorum.openShard(0, config.voters())).isSameAs(first);
            assertThat(first.image().groups()).containsOnlyKeys("a");
            assertThat(second.image().groups()).containsOnlyKeys("b");
            eventually("metadata too", () -> quorum.metadata().readyTerm().isPresent());
            quorum.abandon();
        }
        told.clear();
        try (RatisQuorum quorum = start()) {
            RatisShard first = quorum.openShard(0, config.voters());
            RatisShard second = quorum.openShard(1, config.voters());
            eventually("replayed", () -> offset(first, "a") == 6 && offset(second, "b") == 7);
            commit(first, "a", 8);
        }
        told.clear();
        try (RatisQuorum quorum = start()) {
            RatisShard first = quorum.openShard(0, config.voters());
            eventually("from its snapshot", () -> offset(first, "a") == 8);
            assertThat(told.get(0)).isEqualTo(first.image());
        }
        assertThat(faults).isEmpty();
    }

    private static List<Voter> voters(int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> new Voter(id, new UUID(1, id), "127.0.0.1", FreePorts.next()))
                .toList();
    }

    /** More entries than one credit of the stream, and closer together than the commit pacing. */
    @Test
    void followerAppliesTheLastEntryOfABurst() throws Exception {
        int count = 5 * AppendCredit.BATCH;
        List<Voter> voters = voters(2);
        try (RatisQuorum first = start(0, configOf(voters.get(0), voters));
                RatisQuorum second = start(1, configOf(voters.get(1), voters))) {
            List<RatisShard> shards =
                    List.of(first.openShard(0, voters), second.openShard(0, voters));

            eventually(
                    "a burst without a change of the leader",
                    () -> shards.stream().anyMatch(shard -> commitsAll(shard, count)));

            eventually(
                    "both have applied it",
                    () -> shards.stream().allMatch(shard -> offset(shard, "a") == count));
        }
        assertThat(faults).isEmpty();
    }

    private static boolean commitsAll(RatisShard shard, int count) {
        long term = shard.group().readyTerm().orElse(-1);
        boolean leads = term >= 0;
        for (int offset = 1; leads && offset <= count; offset++) {
            leads =
                    shard.append(batch(shard, term, "a", offset))
                            .handle((entry, failure) -> entry != null && !entry.ignored())
                            .join();
        }
        return leads;
    }

    @Test
    void foundersThatRestartBeforeTheFirstEntryElectALeaderAndKeepTheirVotes() throws Exception {
        List<Voter> founders = voters(3);
        List<RaftConfig> configs =
                founders.stream().map(voter -> configOf(voter, founders)).toList();
        // One at a time, so that no leader is elected and the logs stay empty.
        for (int id = 0; id < 2; id++) {
            try (RatisQuorum alone = start(id, configs.get(id))) {
                alone.openShard(0, founders);
            }
        }
        GroupDirectory shard =
                GroupDirectory.of(configs.get(1).directory(), RaftNames.shardId("cluster", 0));
        Files.writeString(shard.log().resolve("raft-meta"), "term=40\nvotedFor=\n");
        start(1, configs.get(1)).abandon();

        try (RatisQuorum first = start(0, configs.get(0));
                RatisQuorum second = start(1, configs.get(1))) {
            List<RatisGroup> groups =
                    List.of(
                            first.openShard(0, founders).group(),
                            second.openShard(0, founders).group());

            eventually(
                    "a leader in a later term than the stored one",
                    () -> groups.stream().anyMatch(group -> group.readyTerm().orElse(0) > 40));
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void founderWithoutAnEntryRestartsWithOtherVoters() throws Exception {
        List<Voter> founders = voters(3);
        start(0, configOf(founders.getFirst(), founders)).close();

        List<Voter> remaining = founders.subList(0, 2);
        try (RatisQuorum first = start(0, configOf(remaining.get(0), remaining));
                RatisQuorum second = start(1, configOf(remaining.get(1), remaining))) {
            List<RatisGroup> groups =
                    List.of(
                            first.openShard(0, remaining).group(),
                            second.openShard(0, remaining).group());

            eventually(
                    "a leader",
                    () -> groups.stream().anyMatch(group -> group.readyTerm().isPresent()));
        }
        assertThat(faults).isEmpty();
    }

    private RaftConfig configOf(Voter self, List<Voter> voters) {
        return RaftConfig.of(
                voters, directory.resolve("node-" + self.nodeId()), self.host(), self.port());
    }

    @Test
    void noShardIsOpenedOnceItsServerIsClosed() throws Exception {
        RatisQuorum quorum = start();
        quorum.close();
        assertThatThrownBy(() -> quorum.openShard(0, config.voters()))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(faults).isEmpty();
    }
}
