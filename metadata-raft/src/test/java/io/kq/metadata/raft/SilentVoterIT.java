package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;

import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import io.kq.runtime.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters; the last one is called through a network that forgets its connections. */
@Tag("rotation")
class SilentVoterIT {

    private static final int LAST = 2;

    @TempDir Path temporary;

    @Test
    void leaderReconnectsToASilentVoter() throws Exception {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
        List<RatisQuorum> voters = new ArrayList<>();
        try (TcpProxy network = new TcpProxy(ports.get(LAST))) {
            List<Voter> addresses = new ArrayList<>();
            for (int id = 0; id <= LAST; id++) {
                int port = id == LAST ? network.port() : ports.get(id);
                addresses.add(new Voter(id, new UUID(1, id), "127.0.0.1", port));
            }
            for (int id = 0; id <= LAST; id++) {
                voters.add(start(id, addresses, ports.get(id)));
            }
            RatisQuorum last = voters.get(LAST);
            eventually("a leader that calls the last one", () -> leads(voters, last));
            RatisQuorum leader = leaderOf(voters);
            append(leader);
            eventually("all know it", () -> last.image().nextProducerId() == 1_000);

            network.forgetAll();
            append(leaderOf(voters));
            eventually("the last one hears of it", () -> last.image().nextProducerId() == 2_000);
        } finally {
            voters.forEach(RatisQuorum::abandon);
        }
    }

    private RatisQuorum start(int id, List<Voter> voters, int port) throws IOException {
        return RatisQuorum.start(
                "cluster",
                id,
                new UUID(1, id),
                RaftConfig.of(voters, temporary.resolve("raft-" + id), "127.0.0.1", port),
                new RatisQuorumIT.NoEvents(),
                shard -> {
                    throw new IllegalStateException("no shard");
                },
                (where, cause) -> {
                    throw new IllegalStateException(where, cause);
                });
    }

    /** Whether one leads; {@code last} gives it away. */
    private static boolean leads(List<RatisQuorum> voters, RatisQuorum last) {
        if (last.metadata().readyTerm().isPresent()) {
            last.metadata().giveLeadershipAway();
        }
        return voters.stream()
                .anyMatch(voter -> voter != last && voter.metadata().readyTerm().isPresent());
    }

    private static RatisQuorum leaderOf(List<RatisQuorum> voters) {
        eventually(
                "a leader",
                () -> voters.stream().anyMatch(v -> v.metadata().readyTerm().isPresent()));
        return voters.stream()
                .filter(voter -> voter.metadata().readyTerm().isPresent())
                .findFirst()
                .orElseThrow();
    }

    private static void append(RatisQuorum leader) throws Exception {
        long term = leader.metadata().readyTerm().orElseThrow();
        long sequence = leader.image().cluster().lastBatchSequence() + 1;
        var _ =
                leader.append(
                                new MetadataBatch(
                                        term,
                                        sequence,
                                        1,
                                        List.of(new ProducerIdsAllocated(sequence * 1_000, 0, 0))))
                        .get(20, TimeUnit.SECONDS);
    }
}
