package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stop that coincides with the first entry of a new term, as after a leadership transfer. */
class CacheEvictionIT {

    private static final String CLUSTER = "eviction";

    @TempDir Path directory;

    private final Collection<Throwable> faults = new ConcurrentLinkedQueue<>();

    @Test
    void aVoterStopsWhileItsLogRollsASegment() throws Exception {
        RatisQuorum voter = startSingleVoter();
        eventually("a leader", () -> voter.metadata().readyTerm().isPresent());
        RaftLogBase log = logOf(voter);

        CompletableFuture<Void> stopped;
        // An append holds this lock while it rolls the segment and wakes the eviction thread.
        AutoCloseableLock appending = log.writeLock();
        try (appending) {
            stopped =
                    CompletableFuture.runAsync(
                            voter::abandon, task -> Threads.named("stop").newThread(task).start());
            eventually(
                    "the stop waits for the lock",
                    () -> stacks("").anyMatch(stack -> waitsForLock(stack, "close")));
            var _ = log.appendEntry(firstOfNextTerm(log.getLastEntryTermIndex()));
            eventually(
                    "the eviction thread has ended or waits behind the stop",
                    () ->
                            stacks(RaftNames.groupId(CLUSTER) + "-cacheEviction")
                                    .allMatch(stack -> waitsForLock(stack, "checkAndEvictCache")));
        }

        assertThat(stopped).succeedsWithin(Duration.ofSeconds(30));
        assertThat(faults).isEmpty();
    }

    private RatisQuorum startSingleVoter() throws IOException {
        Voter self = new Voter(0, new UUID(1, 0), "127.0.0.1", FreePorts.next());
        return RatisQuorum.start(
                CLUSTER,
                self.nodeId(),
                self.directoryId(),
                RaftConfig.of(List.of(self), directory, self.host(), self.port()),
                new RatisQuorumIT.NoEvents(),
                shard -> {
                    throw new IllegalStateException("no shard");
                },
                (where, cause) -> faults.add(new IllegalStateException(where, cause)));
    }

    private static RaftLogBase logOf(RatisQuorum voter) throws Exception {
        Field server = RatisQuorum.class.getDeclaredField("server");
        server.setAccessible(true);
        return (RaftLogBase)
                ((RaftServer) server.get(voter))
                        .getDivision(RaftNames.groupId(CLUSTER))
                        .getRaftLog();
    }

    private static LogEntryProto firstOfNextTerm(TermIndex last) {
        return LogEntryProto.newBuilder()
                .setTerm(last.getTerm() + 1)
                .setIndex(last.getIndex() + 1)
                .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                .build();
    }

    /** The method names on the stack of each thread whose name contains {@code name}. */
    private static Stream<List<String>> stacks(String name) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().contains(name))
                .map(Map.Entry::getValue)
                .map(stack -> Arrays.stream(stack).map(StackTraceElement::getMethodName).toList());
    }

    private static boolean waitsForLock(List<String> stack, String caller) {
        return stack.containsAll(List.of("park", "writeLock", caller));
    }
}
