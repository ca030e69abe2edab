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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyNodeIT {

    @Test
    void aNodeLocksItsCodeInMemoryOnceItWritesMuch(@TempDir Path directory) throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/io")) && mayLock());
        assumeFalse(Files.getFileStore(directory).type().equals("tmpfs"));
        try (Cluster cluster = Cluster.start(directory, 1);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
                KqProducer producer =
                        KqProducer.open(
                                ClientConfig.of(cluster.bootstrap()), ProducerConfig.defaults())) {
            admin.createTopic(new NewTopic("t", 1, 1, List.of(), Map.of(), false, false)).get();
            assertThat(locksTheJvm(cluster.node(0))).isFalse();

            eventually(
                    "locked",
                    () -> {
                        for (int i = 0; i < 10; i++) {
                            producer.send(ProducerRecord.of("t", new byte[500_000])).get();
                        }
                        return locksTheJvm(cluster.node(0));
                    });
        }
    }

    @Test
    void aQuietNodeWantsNoHugePagesForTheCLibrarysHeap(@TempDir Path directory) throws Exception {
        Path hugePages = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        assumeTrue(Files.exists(hugePages) && !Files.readString(hugePages).contains("[never]"));
        assumeTrue(Files.exists(Path.of("/proc/self/io")));
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Path mappings = Path.of("/proc/" + cluster.node(0).pid() + "/smaps");
            Pattern noHugePages = Pattern.compile("\\[heap]\\n(?:(?!VmFlags).*\\n)*VmFlags:.* nh ");

            eventually("advised", () -> noHugePages.matcher(Files.readString(mappings)).find());
        }
    }

    /** Whether the JVM's own instructions are locked; see VmFlags in proc_pid_smaps(5). */
    private static boolean locksTheJvm(NodeProcess node) throws IOException {
        String mappings = Files.readString(Path.of("/proc/" + node.pid() + "/smaps"));
        Matcher jvm =
                Pattern.compile("(?s) r-xp [^\\n]*libjvm\\.so\\n.*?VmFlags:([^\\n]*)")
                        .matcher(mappings);
        assertThat(jvm.find()).isTrue();
        return jvm.group(1).contains(" lo ");
    }

    /** By CAP_IPC_LOCK, or by a limit of 100 MB and more. */
    private static boolean mayLock() throws IOException {
        String own =
                Files.readString(Path.of("/proc/self/status"))
                        + Files.readString(Path.of("/proc/self/limits"));
        return Pattern.compile("CapEff:\\s\\w{12}[4-7c-f]|Max locked memory +(unlimited|\\d{9,})")
                .matcher(own)
                .find();
    }
}
