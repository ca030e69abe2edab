package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.FreePorts;
import io.kq.runtime.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters whose every round trip takes longer than the longest configured timeout. */
@Tag("rotation")
class SlowElectionIT {

    private static final Duration TIMEOUT = Duration.ofMillis(100);
    private static final Duration ONE_WAY = Duration.ofMillis(150);

    @TempDir Path temporary;

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final List<RatisQuorum> voters = new ArrayList<>();
    private final List<RatisGroup> shards = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        voters.forEach(RatisQuorum::abandon);
        for (TcpProxy proxy : proxies) {
            proxy.close();
        }
    }

    @Test
    void timeoutsGrowUntilEveryGroupHasALeaderAndReturnWhenTheDelayEnds() throws IOException {
        startVoters();
        eventually("a metadata leader", () -> leaderOf(voters, RatisQuorum::metadata) >= 0);
        eventually("a shard leader", () -> leaderOf(shards, shard -> shard) >= 0);

        proxies.forEach(proxy -> proxy.delay(Duration.ZERO));
        int[] leader = {-1};
        eventually(
                "a stable leader and the configured timeouts",
                () -> {
                    leader[0] = leaderOf(voters, RatisQuorum::metadata);
                    return leader[0] >= 0
                            && voters.stream().allMatch(SlowElectionIT::hasConfiguredTimeout);
                });

        proxies.forEach(proxy -> proxy.delay(ONE_WAY));
        voters.remove(leader[0]).abandon();
        shards.remove(leader[0]);
        eventually("the next metadata leader", () -> leaderOf(voters, RatisQuorum::metadata) >= 0);
        eventually("the next shard leader", () -> leaderOf(shards, shard -> shard) >= 0);
    }

    private static boolean hasConfiguredTimeout(RatisQuorum voter) {
        return voter.metadata().electionTimeoutMax().equals(TIMEOUT.multipliedBy(2));
    }

    private static <T> int leaderOf(List<T> members, Function<T, RatisGroup> group) {
        for (int i = 0; i < members.size(); i++) {
            if (group.apply(members.get(i)).readyTerm().isPresent()) {
                return i;
            }
        }
        return -1;
    }

    private void startVoters() throws IOException {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
        List<Voter> addresses = new ArrayList<>();
        for (int id = 0; id < ports.size(); id++) {
            proxies.add(new TcpProxy(ports.get(id)));
            proxies.get(id).delay(ONE_WAY);
            addresses.add(new Voter(id, new UUID(1, id), "127.0.0.1", proxies.get(id).port()));
        }
        for (int id = 0; id < ports.size(); id++) {
            RaftConfig config =
                    RaftConfig.of(
                                    addresses,
                                    temporary.resolve("raft-" + id),
                                    "127.0.0.1",
                                    ports.get(id))
                            .withElectionTimeout(TIMEOUT);
            voters.add(
                    RatisQuorum.start(
                            "cluster",
                            id,
                            new UUID(1, id),
                            config,
                            new RatisQuorumIT.NoEvents(),
                            shard -> new NoShardEvents(),
                            (where, cause) -> {
                                throw new IllegalStateException(where, cause);
                            }));
            shards.add(voters.get(id).openShard(0, addresses).group());
        }
    }

    private static final class NoShardEvents implements ShardEvents {
        @Override
        public void onApplied(ShardImage image) {}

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
}
