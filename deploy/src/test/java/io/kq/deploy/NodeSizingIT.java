package io.kq.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code lib/size-node.sh} on a host with 64 processors and 256 GiB. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class NodeSizingIT {
    private static final String CHART_HEAP = "-XX:InitialRAMPercentage=15 -XX:MaxRAMPercentage=40";

    @TempDir private Path root;

    @BeforeEach
    void describeTheHost() throws IOException {
        write("proc/meminfo", "MemTotal:       268435456 kB");
        write("proc/self/status", "Name:\tbash\nCpus_allowed_list:\t0-31,40,64-94");
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", "max");
        write("sys/fs/cgroup/cpu.max", "max 100000");
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content + "\n");
    }

    private String sizing(String options) throws Exception {
        return run("kq_size_node \"$0\" $1; echo \"${kq_sizing[@]}\"", options);
    }

    private String run(String commands, String options) throws Exception {
        String script = ". src/main/dist/lib/size-node.sh; " + commands;
        Process bash =
                new ProcessBuilder("bash", "-c", script, root.toString(), options)
                        .redirectErrorStream(true)
                        .start();
        String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
        return output.strip();
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max",
        "0::/kq.slice/kq.service, kq.slice/memory.max",
        "4:memory:/docker/1f, memory/memory.limit_in_bytes"
    })
    void memoryLimitBoundsTheThreads(String cgroup, String limitFile) throws Exception {
        write("proc/self/cgroup", cgroup);
        write("sys/fs/cgroup/" + limitFile, "1073741824");

        assertThat(sizing(CHART_HEAP))
                .contains("-Dkq.processors.max=4 ", "-XX:ParallelGCThreads=4 ")
                .doesNotContain("MaxNewSize", "Arenas");
    }

    @Test
    void heapInPercentFollowsTheLimitEvenIfTheJvmMissesIt() throws Exception {
        assertThat(sizing(CHART_HEAP)).doesNotContain("MaxRAM=");
        write("sys/fs/cgroup/memory.max", "1073741824");

        assertThat(sizing(CHART_HEAP)).contains("-XX:MaxRAM=1024m");
        assertThat(sizing("-XX:MaxRAM=2g " + CHART_HEAP)).doesNotContain("MaxRAM=");
        assertThat(sizing("-XX:-UseContainerSupport " + CHART_HEAP)).doesNotContain("MaxRAM=");
    }

    @ParameterizedTest
    @CsvSource({
        "always [madvise] never, 2097152, true",
        "always [madvise] never, 536870912, false",
        "always madvise [never], 2097152, false"
    })
    void requestsHugePagesOnlyIfTheyHave2MiB(String mode, String bytes, String isRequested)
            throws Exception {
        write("sys/kernel/mm/transparent_hugepage/enabled", mode);
        write("sys/kernel/mm/transparent_hugepage/hpage_pmd_size", bytes);

        assertThat(run("kq_has_huge_pages \"$0\" && echo true || echo false", ""))
                .isEqualTo(isRequested);
    }

    @Test
    void largeHeapGetsALargerYoungGenerationAndMoreArenas() throws Exception {
        assertThat(sizing("-Xmx8G"))
                .isEqualTo("-XX:MaxNewSize=1024m -Dio.netty.allocator.numDirectArenas=32");
        assertThat(sizing("-Xmx512m")).isEmpty();
    }

    @Test
    void nodeWithTwoProcessorsKeepsTheDefaults() throws Exception {
        write("sys/fs/cgroup/cpu.max", "150000 100000");

        assertThat(sizing("-Xmx8g")).isEmpty();
        assertThat(sizing("-XX:MaxRAM=1g")).isEmpty();
        assertThat(sizing("-XX:MaxRAM=1g -XX:ActiveProcessorCount=64"))
                .contains("processors.max=4 ");
    }

    @Test
    void processorsThatAVirtualMachineCouldAddDoNotCount() throws Exception {
        write("sys/devices/system/cpu/online", "0-1");

        assertThat(sizing("-XX:MaxRAM=8g -Xmx4g")).isEmpty();
    }

    @Test
    void unknownMachineAndInvalidSizesAreLeftToTheJvm() throws Exception {
        assertThat(sizing("-XX:MaxRAM=1GiB -Xmx")).isEmpty();
        Files.delete(root.resolve("proc/self/status"));
        assertThat(sizing("-Xmx8g")).isEmpty();
    }
}
