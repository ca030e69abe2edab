package io.kq.cli.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.LocalNode;
import io.kq.cli.doctor.facts.LocalNode.Directory;
import io.kq.cli.doctor.facts.LocalNode.ProcessState;
import io.kq.client.admin.NodeAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Of this machine and of files on it. */
class MachineChecksTest {

    private static final Path CA = Path.of("ca.pem");

    private static LocalNode node(
            ProcessState state, long filesMax, long files, Directory... dirs) {
        return new LocalNode(
                Path.of("kq.properties"),
                "1",
                state,
                OptionalLong.empty(),
                OptionalLong.of(filesMax),
                OptionalLong.of(files),
                false,
                List.of(dirs),
                List.of());
    }

    private static List<String> problems(LocalNode node) {
        return new SampleFacts().local(node).problems();
    }

    @Test
    void aNodeOfThisMachineThatDoesNotRunIsTold() {
        assertThat(problems(node(ProcessState.RUNNING, 1 << 20, 100))).isEmpty();
        assertThat(problems(node(ProcessState.STOPPED, 1 << 20, 0)))
                .containsExactly("WARNING Node 1 of kq.properties is not running.");
        assertThat(problems(node(ProcessState.KILLED, 1 << 20, 0)))
                .containsExactly("WARNING Node 1 of kq.properties was killed or crashed.");
    }

    @Test
    void openFilesAreToldBeforeTheLimitAndAtIt() {
        assertThat(problems(node(ProcessState.RUNNING, 1024, 100)))
                .containsExactly("WARNING Node 1 may open only 1024 files.");
        assertThat(problems(node(ProcessState.RUNNING, 1024, 1000)))
                .containsExactly("CRITICAL Node 1 has 1000 of 1024 files open.");
    }

    @Test
    void dataBelongsOnADiskOfTheMachineWithRoomOnIt() {
        assertThat(
                        problems(
                                node(
                                        ProcessState.RUNNING,
                                        1 << 20,
                                        100,
                                        new Directory(Path.of("/a"), "ext4", "", 90, 100),
                                        new Directory(Path.of("/b"), "tmpfs", "", 90, 100),
                                        new Directory(Path.of("/c"), "nfs4", "", 90, 100),
                                        new Directory(Path.of("/d"), "xfs", "", 10, 100))))
                .containsExactly(
                        "WARNING Data directory /b is in memory (tmpfs).",
                        "WARNING Data directory /c is on a network file system (nfs4).",
                        "WARNING The disk of /d is nearly full: 10B of 100B are free.");
    }

    @Test
    void certificatesAreToldAMonthBeforeTheyEnd() {
        assertThat(ending(Duration.ofDays(31))).isEmpty();
        assertThat(ending(Duration.ofDays(29)))
                .containsExactly("WARNING The certificate in tls.ca=ca.pem expires in 29 d.");
        assertThat(ending(Duration.ofDays(-3)))
                .containsExactly("CRITICAL The certificate in tls.ca=ca.pem expired 3 d ago.");
        assertThat(
                        new SampleFacts()
                                .certificates(
                                        new CertificateFile(
                                                "tls.ca",
                                                CA,
                                                OptionalLong.empty(),
                                                "permission denied"))
                                .problems())
                .containsExactly("CRITICAL tls.ca=ca.pem cannot be used: permission denied.");
    }

    private static List<String> ending(Duration left) {
        return new SampleFacts()
                .certificates(
                        new CertificateFile(
                                "tls.ca",
                                CA,
                                OptionalLong.of(SampleFacts.NOW_MILLIS + left.toMillis()),
                                ""))
                .problems();
    }

    @Test
    void certificatesThatNodesShowAreLookedAtToo() {
        AddressFacts shown =
                new AddressFacts(
                        "kq-1:9092",
                        OptionalInt.of(1),
                        Learned.of(new NodeAnswer(1, SampleFacts.CLUSTER, 0, 12, 0)),
                        Duration.ZERO,
                        OptionalLong.of(SampleFacts.NOW_MILLIS + Duration.ofDays(3).toMillis()));
        assertThat(new SampleFacts().address(shown).problems())
                .containsExactly("WARNING The certificate presented by kq-1:9092 expires in 3 d.");
    }
}
