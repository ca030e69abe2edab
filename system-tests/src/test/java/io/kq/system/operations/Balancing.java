package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;

import io.kq.protocol.balance.BalanceCommand;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.security.GeneralSecurityException;

/** The balancer moves the workloads' replicas to a new broker and back. */
record Balancing(ClusterUnderLoad load, Testbed testbed) {
    void growAndShrink(NodeProcess victim) throws IOException, GeneralSecurityException {
        try (NodeProcess added = testbed.prepareBroker()) {
            load.begin("balancing, kill -9", victim);
            added.start();
            added.awaitReady();
            eventually(
                    "the balancer assigns a replica to the new broker",
                    TIMEOUT,
                    () -> {
                        load.admin()
                                .alterBalance(BalanceCommand.of(BalanceCommand.Action.RUN))
                                .exceptionally(error -> 0)
                                .join();
                        return hostsWorkload(added);
                    });
            victim.kill();
            load.awaitFailover(victim);
            victim.start();
            victim.awaitReady();
            testbed.kq("node decommission --no-input " + added.id());
            added.stop();
            eventually(
                    "the broker is unregistered",
                    TIMEOUT,
                    () -> load.admin().unregisterBroker(added.id()).thenApply(done -> true).join());
            load.tookEffect("replicas moved to node " + added.id() + " and back");
        }
    }

    private boolean hostsWorkload(NodeProcess node) {
        return load.admin().describeTopic(load.plan().topic()).join().partitions().stream()
                .anyMatch(partition -> partition.replicas().contains(node.id()));
    }
}
