package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Operations after which a node has less on its disk than it had. */
final class DiskOperations {

    /** How long two nodes may act without the third; they are free to wait for it instead. */
    private static final Duration HEAD_START = Duration.ofSeconds(20);

    private final ClusterUnderLoad load;

    DiskOperations(ClusterUnderLoad load) {
        this.load = load;
    }

    void replaceDisk(Roles roles) {
        NodeProcess victim = roles.victim();
        String oldDirectoryId = directoryIdOfVoter(victim);
        load.begin("replace the disk", victim);
        victim.kill();
        FileTrees.delete(victim.dataDirectory());
        victim.start();
        victim.awaitReady();
        assertThat(victim.log() + victim.output() + victim.errors()).contains("VOTER_DISK_LOST");
        eventually(
                "replace-voter",
                TIMEOUT,
                () -> {
                    load.admin().replaceVoter(victim.id()).join();
                    return !directoryIdOfVoter(victim).equals(oldDirectoryId);
                });
        // At once: when replace-voter has returned, the new voter must count in every Raft group.
        roles.second().kill();
        load.tookEffect("the voter has a new directory id; killed node " + roles.second().id());
        assertThat(load.workload().awaitChange(TIMEOUT)).as("metadata changes").isTrue();
        eventually(
                "the group's coordinator answers without node " + roles.second().id(),
                TIMEOUT,
                () -> !load.admin().listGroups().join().isEmpty());
        roles.second().start();
    }

    private String directoryIdOfVoter(NodeProcess node) {
        return load.admin().describeQuorum().join().voters().stream()
                .filter(voter -> voter.id() == node.id())
                .findFirst()
                .orElseThrow()
                .directoryId();
    }

    void restoreVolume(NodeProcess victim) {
        Path copy = takeCopy(victim);
        load.begin("restore the volume", victim);
        victim.stop();
        restore(victim, copy);
        victim.start();
    }

    void restoreAfterCrash(Roles roles) {
        Path copy = takeCopy(roles.victim());
        load.begin("restore the volume after kill -9 of all", roles.victim());
        load.suspend();
        // Frozen first, so that no node sees another one die and decides something alone.
        load.cluster().nodes().forEach(NodeProcess::pause);
        load.cluster().nodes().forEach(NodeProcess::kill);
        restore(roles.victim(), copy);
        load.cluster().nodes().forEach(NodeProcess::start);
        load.resume();
    }

    /**
     * The victim is the last in-sync replica. The node that stopped first lacks the Raft entries of
     * the later shutdowns, so it must not form the first majority with the restored one.
     */
    void restoreAfterShutdown(Roles roles) {
        Path copy = takeCopy(roles.victim());
        load.begin("restore the volume after SIGTERM of all", roles.victim());
        // With writes going on, the victim could acknowledge records that no other node gets.
        load.suspend();
        List.of(roles.third(), roles.second(), roles.victim()).forEach(NodeProcess::stop);
        restore(roles.victim(), copy);
        load.resume();
        startWithHeadStart(List.of(roles.victim(), roles.second()), roles.third());
    }

    /** Copies the stopped node's volume, and lets the node catch up and go on. */
    private Path takeCopy(NodeProcess node) {
        Path copy = node.dataDirectory().resolveSibling("copy");
        load.begin("copy the volume", node);
        assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
        FileTrees.copy(node.dataDirectory(), copy);
        load.tookEffect("copied while the node was stopped");
        node.start();
        node.awaitReady();
        load.awaitHealed();
        // So that the node leads partitions again when it goes down.
        load.workload().electPreferred();
        load.awaitWrites();
        return copy;
    }

    private void restore(NodeProcess node, Path copy) {
        long lost =
                new QueuedReplicaIo(load, node.dataDirectory()).endOffsetSum()
                        - new QueuedReplicaIo(load, copy).endOffsetSum();
        assertThat(lost).as("records that the copy lacks").isPositive();
        FileTrees.delete(node.dataDirectory());
        FileTrees.copy(copy, node.dataDirectory());
        FileTrees.delete(copy);
        load.tookEffect("the node went back by " + lost + " records");
    }

    void loseIndex(NodeProcess victim) {
        load.begin("lose the index", victim);
        victim.kill();
        Path index = victim.dataDirectory().resolve("index");
        assertThat(index).isNotEmptyDirectory();
        FileTrees.delete(index);
        load.tookEffect("the RocksDB is deleted");
        victim.start();
    }

    void restoreIndex(NodeProcess victim) {
        Path copy = takeCopy(victim);
        load.begin("restore the index", victim);
        victim.kill();
        Path index = victim.dataDirectory().resolve("index");
        FileTrees.delete(index);
        FileTrees.copy(copy.resolve("index"), index);
        FileTrees.delete(copy);
        load.tookEffect("the RocksDB is from before the last start");
        victim.start();
    }

    void loseTail(Roles roles) throws IOException {
        load.begin("lose the unsynced tail", roles.victim());
        roles.victim().kill();
        dropUnsynced(roles.victim());
        roles.victim().start();
    }

    /**
     * Of the two nodes that return first, one is behind and the other has lost its tail. Raft logs
     * are synced before they count, so the victim still has every committed entry.
     */
    void loseTailInOutage(Roles roles) throws IOException {
        load.begin("lose the unsynced tail in an outage", roles.victim());
        roles.third().stop();
        load.awaitFailover(roles.third());
        // The victim goes first: it must not acknowledge anything alone.
        roles.victim().kill();
        roles.second().kill();
        dropUnsynced(roles.victim());
        startWithHeadStart(List.of(roles.victim(), roles.third()), roles.second());
    }

    private void dropUnsynced(NodeProcess node) throws IOException {
        long lost = new QueuedReplicaIo(load, node.dataDirectory()).dropUnsynced();
        assertThat(lost).as("records that were not synced").isPositive();
        load.tookEffect("the node lost " + lost + " records");
    }

    private static void startWithHeadStart(List<NodeProcess> first, NodeProcess last) {
        long deadlineNanos = System.nanoTime() + HEAD_START.toNanos();
        first.forEach(NodeProcess::start);
        eventually(
                "the head start ends",
                () ->
                        first.stream().allMatch(NodeProcess::isReady)
                                || System.nanoTime() - deadlineNanos > 0);
        last.start();
    }
}
