package io.kq.broker.request.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.InJvmNode;
import io.kq.broker.rest.RestClient;
import io.kq.runtime.FreePorts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry's size limit in a cluster whose nodes differ. */
class RegistryLimitIT {

    private final RestClient first = new RestClient(FreePorts.next());
    private final RestClient second = new RestClient(FreePorts.next());

    private static double limitOf(RestClient node) {
        String series = "kq_store_limit{store='schema_registry'";
        String line =
                node.get("/metrics")
                        .ok()
                        .lines()
                        .filter(one -> one.startsWith(series))
                        .findFirst()
                        .orElseThrow();
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    @Test
    void aSmallerNodeStopsGrowthButStillServesAllThatIsStored(@TempDir Path directory) {
        int nodePort = FreePorts.next();
        String peers = "metadata.peers=0@127.0.0.1:" + nodePort;
        String large = "{'title':'" + "x".repeat(100_000) + "'}";
        try (InJvmNode leader =
                InJvmNode.start(
                        directory.resolve("0"),
                        List.of(
                                peers,
                                "coordination.shards=1",
                                "node.listener=127.0.0.1:" + nodePort,
                                "metadata.listener=127.0.0.1:" + FreePorts.next(),
                                "admin.listener=127.0.0.1:" + first.port()))) {
            int id = first.register("large", "JSON", large);
            assertThat(limitOf(first)).isEqualTo((double) (Runtime.getRuntime().maxMemory() >> 4));

            try (InJvmNode small =
                    InJvmNode.start(
                            directory.resolve("1"),
                            List.of(
                                    peers,
                                    "node.id=1",
                                    "schema.registry.max.bytes=64KiB",
                                    "admin.listener=127.0.0.1:" + second.port()))) {
                assertThat(
                                first.post(
                                                "/subjects/more/versions",
                                                RestClient.schema("JSON", "{}"))
                                        .body())
                        .contains("schema.registry.max.bytes of any node is 65536");
                assertThat(limitOf(first)).isEqualTo(65_536);
                assertThat(second.get("/schemas/ids/" + id + "/schema").ok().equals(large))
                        .isTrue();
                assertThat(second.register("large", "JSON", large)).isEqualTo(id);

                assertThat(second.delete("/subjects/large").ok())
                        .isEqualTo(second.delete("/subjects/large?permanent=true").ok());
                second.register("more", "JSON", "{}");
                assertThat(small.faults()).isEmpty();
            }
            assertThat(leader.faults()).isEmpty();
        }
    }
}
