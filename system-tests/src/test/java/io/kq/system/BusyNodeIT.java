package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyNodeIT {

    @Test
    void aNodeLocksItsCodeInMemoryOnceItHasWrittenMuch(@TempDir Path directory) throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/io")));
        assumeFalse(Files.getFileStore(directory).type().equals("tmpfs"));
        try (Cluster cluster = Cluster.start(directory, 1);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
                KqProducer producer =
                        KqProducer.open(
                                ClientConfig.of(cluster.bootstrap()), ProducerConfig.defaults())) {
            admin.createTopic(new NewTopic("t", 1, 1, List.of(), Map.of(), false, false)).get();
            assertThat(locksMemory(cluster.node(0))).isFalse();

            for (int i = 0; i < 140; i++) {
                producer.send(ProducerRecord.of("t", new byte[500_000])).get();
            }

            eventually("locked", () -> locksMemory(cluster.node(0)));
        }
    }

    private static boolean locksMemory(NodeProcess node) {
        try {
            return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
                    .anyMatch(line -> line.matches("VmLck:\\s+[1-9].*"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
