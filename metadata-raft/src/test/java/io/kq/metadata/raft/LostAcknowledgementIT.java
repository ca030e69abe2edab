package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import io.kq.runtime.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two voters, so that each commit needs the follower, behind a network that loses its responses. No
 * test appends a second entry, as the controller and the coordinators would not.
 */
class LostAcknowledgementIT {

    private static final String CONTENT = "entry-under-test";

    /** An election timeout with which the leader stays until the test resets its connection. */
    private static final Duration OUTLASTS_THE_LOSS = Duration.ofSeconds(2);

    @TempDir private Path directory;

    private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
    private final List<TcpProxy> proxies = new ArrayList<>();
    private final List<Voter> addresses = new ArrayList<>();
    private final List<RatisQuorum> voters = new ArrayList<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    @BeforeEach
    void openNetwork() throws IOException {
        for (int id = 0; id < 2; id++) {
            proxies.add(new TcpProxy(ports.get(id)));
            addresses.add(new Voter(id, new UUID(1, id), "127.0.0.1", proxies.get(id).port()));
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (TcpProxy proxy : proxies) {
            proxy.close();
        }
        voters.forEach(RatisQuorum::abandon);
        assertThat(faults).isEmpty();
    }

    @Test
    void entryIsCommittedAfterAResetLostItsAcknowledgement() throws Exception {
        RatisQuorum leader = start(OUTLASTS_THE_LOSS);
        proxies.get(1).loseResponsesAfter(CONTENT);
        CompletableFuture<AppliedEntry> entry = append(leader);
        eventually("the follower has the entry", () -> followerLogContains(CONTENT));
        eventually("the wait is reported", () -> leader.oldestCommit().isPresent());
        assertThat(entry).isNotDone();

        proxies.get(1).resetAll();

        assertThat(entry.get(20, TimeUnit.SECONDS).ignored()).isFalse();
        eventually("no wait is reported", () -> leader.oldestCommit().isEmpty());
    }

    @Test
    void leaderBecomesReadyAfterAResetLostItsFirstAcknowledgement() throws Exception {
        // Appends name the leader's address, and vote requests do not.
        String leaderAddress = "127.0.0.1:" + proxies.get(0).port();
        proxies.get(1).loseResponsesAfter(leaderAddress);
        RatisGroup leader = start(OUTLASTS_THE_LOSS).metadata();
        eventually("the follower has the first entry", () -> followerLogContains(leaderAddress));
        assertThat(leader.readyTerm()).isEmpty();
        long term = leader.view().term();

        proxies.get(1).resetAll();

        eventually("a ready leader", Duration.ofSeconds(20), () -> leader.readyTerm().isPresent());
        assertThat(leader.readyTerm()).hasValue(term);
    }

    @Test
    @Tag("slow")
    void entryIsCommittedAfterItsConnectionBecameHalfOpen() throws Exception {
        RatisQuorum leader = start(Duration.ofSeconds(1));
        proxies.get(1).loseResponsesAfter(CONTENT);

        CompletableFuture<AppliedEntry> entry = append(leader);

        eventually("the follower has the entry", () -> followerLogContains(CONTENT));
        eventually("the wait is reported", () -> leader.oldestCommit().isPresent());
        assertThat(entry).isNotDone();
        // Both are due at about the same time, and either can come first.
        eventually("the leader reconnects or steps down", entry::isDone);
        eventually(
                "the entry is committed", () -> leader.image().cluster().lastBatchSequence() == 1);
    }

    @Test
    @Tag("slow")
    void votersStayUpBetweenInfrequentHeartbeats() throws Exception {
        Duration electionTimeout = Duration.ofSeconds(5);
        RatisGroup leader = start(electionTimeout).metadata();
        eventually("a ready leader", Duration.ofSeconds(60), () -> leader.readyTerm().isPresent());

        List<RatisGroup.VoterView> seen = new ArrayList<>();
        long endNanos = System.nanoTime() + electionTimeout.toNanos();
        eventually(
                "two heartbeat intervals",
                () -> {
                    seen.addAll(leader.view().voters());
                    return System.nanoTime() - endNanos >= 0;
                });

        assertThat(seen).extracting(RatisGroup.VoterView::up).containsOnly(true);
    }

    /** Returns voter 0, which alone stands for election. */
    private RatisQuorum start(Duration electionTimeout) throws IOException {
        start(1, Duration.ofHours(1));
        return start(0, electionTimeout);
    }

    private RatisQuorum start(int id, Duration electionTimeout) throws IOException {
        RatisQuorum voter =
                RatisQuorum.start(
                        "cluster",
                        id,
                        new UUID(1, id),
                        RaftConfig.of(
                                        addresses,
                                        directory.resolve("raft-" + id),
                                        "127.0.0.1",
                                        ports.get(id))
                                .withElectionTimeout(electionTimeout),
                        new RatisQuorumIT.NoEvents(),
                        shard -> {
                            throw new IllegalStateException("no shard");
                        },
                        (where, cause) -> faults.add(cause));
        voters.add(voter);
        return voter;
    }

    private static CompletableFuture<AppliedEntry> append(RatisQuorum leader) {
        eventually("a ready leader", () -> leader.metadata().readyTerm().isPresent());
        long term = leader.metadata().readyTerm().orElseThrow();
        return leader.append(
                new MetadataBatch(
                        term,
                        1,
                        1,
                        List.of(
                                new BrokerConfigChanged(
                                        BrokerConfigChanged.ALL, "key", Optional.of(CONTENT)))));
    }

    private boolean followerLogContains(String text) {
        Path log =
                GroupDirectory.of(directory.resolve("raft-1"), RaftNames.groupId("cluster")).log();
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(log, "log_*")) {
            for (Path segment : segments) {
                if (Files.readString(segment, ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
