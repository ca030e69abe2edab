package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Faults of a broker that is no voter. It joins for one operation, and leads two partitions. */
record BrokerOperations(ScheduleRun run) {

    void loseDisk() throws IOException, GeneralSecurityException {
        withBroker(broker -> {
            run.load().begin("lose the disk", broker);
            broker.kill();
            FileTrees.delete(broker.dataDirectory());
            run.load().awaitFailover(broker);
            run.load().tookEffect("its data directory is deleted");
            broker.start();
        });
    }

    void restoreVolume() throws IOException, GeneralSecurityException {
        withBroker(run.disks()::restoreVolume);
    }

    void cutInbound() throws IOException, GeneralSecurityException {
        withBroker(broker -> run.inbound().cut(broker, "node_unreachable", Firewall.NODE));
    }

    /** The new replica must copy only what is not in the object store alone. */
    void killNewTieredReplica() throws IOException, GeneralSecurityException {
        eventually("records that are only in the store", TIMEOUT, () -> localStart() > 0);
        long localStart = localStart();
        withBroker(broker -> {
            Matcher reset =
                    Pattern.compile(
                                    "change=reset partition="
                                            + run.load().plan().topic()
                                            + "-0 start=(\\d+)")
                            .matcher(broker.log());
            assertThat(reset.find()).as("the new replica skips to the local tail").isTrue();
            assertThat(Long.parseLong(reset.group(1)))
                    .as("its first offset")
                    .isGreaterThanOrEqualTo(localStart);
            run.nodes().kill(broker);
        });
    }

    private long localStart() {
        return run.load()
                .admin()
                .describeTiers(run.load().plan().topic())
                .join()
                .get(0)
                .local()
                .orElseThrow()
                .startOffset();
    }

    private void withBroker(Consumer<NodeProcess> fault)
            throws IOException, GeneralSecurityException {
        try (NodeProcess broker = run.testbed().prepareBroker(Schedule.NODES)) {
            broker.start();
            broker.awaitReady();
            leadFrom(broker);
            fault.accept(broker);
            broker.awaitReady();
            leadFrom(broker);
            // Its disk is gone before the final comparison, so the voters copy from it.
            run.load().place(Schedule::replicasLedBy);
            run.balancing().remove(List.of(broker));
        }
    }

    private void leadFrom(NodeProcess broker) {
        run.load()
                .place(partition ->
                        partition < 2
                                ? List.of(broker.id(), partition, 2)
                                : List.of(partition % Schedule.NODES, 1, broker.id()));
        run.load().awaitWrites();
    }
}
