package io.kq.deploy.kubernetes;

import static io.kq.deploy.kubernetes.ControlPlane.property;
import static io.kq.deploy.kubernetes.ProcessKubelet.State.CRASHING;
import static io.kq.deploy.kubernetes.ProcessKubelet.State.READY;
import static io.kq.deploy.kubernetes.ProcessKubelet.State.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.deploy.kubernetes.Namespace.Command;
import io.kq.deploy.kubernetes.ProcessKubelet.State;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which pods Kubernetes and {@code k8s/roll.sh} stop, and when. Its name keeps it out of {@code mvn
 * verify}; {@code k8s/test.sh} installs the control plane and runs it.
 */
class RollingUpdateSuite {

    private static final Path PROD = Path.of("k8s/overlays/prod");
    private static final String OLD = "kq:old";
    private static final String NEW = "kq:new";
    private static final int TOO_MANY_REQUESTS = 429;

    private static ControlPlane plane;

    private Namespace cluster;
    private ProcessKubelet kubelet;

    @BeforeAll
    static void startControlPlane(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        plane = new ControlPlane(property("kq.kubernetes.programs"), directory);
        plane.start();
    }

    @AfterAll
    static void stopControlPlane() {
        plane.close();
    }

    @BeforeEach
    void createNamespace(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        String name = "kq-" + UUID.randomUUID();
        kubelet =
                new ProcessKubelet(
                        plane, name, new LoopbackNetwork(name, directory), directory, directory);
        kubelet.script((pod, image) -> READY);
        cluster = new Namespace(plane, name, directory, kubelet);
    }

    @AfterEach
    void stopCommands() {
        cluster.close();
    }

    private static Path released(String overlay) {
        return property("kq.kubernetes.released").resolve("overlays").resolve(overlay);
    }

    private void install(Path overlay, String... options) throws Exception {
        cluster.apply(overlay, OLD, options);
        cluster.awaitReady(3, OLD);
    }

    /** Puts kq-0 into a state that only the new image ends. */
    private void breakFirstPod(State state) {
        kubelet.script((pod, image) -> pod.equals("kq-0") && image.equals(OLD) ? state : READY);
        cluster.awaitReady(2, OLD);
    }

    private void assertUpdatedSafely(Command roll, String... order) throws Exception {
        cluster.finish(roll, 0);
        assertThat(kubelet.count(READY, NEW)).isEqualTo(3);
        assertThat(kubelet.stopped()).containsExactly(order);
        assertThat(kubelet.fewestVoting()).isEqualTo(2);
    }

    /** The control: without it, the other tests might be unable to see the fault. */
    @Test
    void releasedManifestsTakeASecondVoter() throws Exception {
        install(released("prod"));
        breakFirstPod(CRASHING);

        cluster.apply(released("prod"), NEW);

        assertThat(kubelet.stopped()).startsWith("kq-2");
        assertThat(kubelet.fewestVoting()).isEqualTo(1);
    }

    @Test
    void clusterBootstrapsAndComesUpAfterAFullRestart() throws Exception {
        install(PROD);

        cluster.kubectl("delete", "pods", "--all", "--wait=false");
        cluster.await("all pods have stopped", () -> kubelet.stopped().size() == 3);

        cluster.awaitReady(3, OLD);
        cluster.finish(cluster.roll(), 0);
        assertThat(kubelet.stopped()).hasSize(3);
    }

    @Test
    void crashingPodIsUpdatedFirst() throws Exception {
        install(PROD);
        breakFirstPod(CRASHING);

        cluster.apply(PROD, NEW);
        assertThat(kubelet.stopped()).isEmpty();

        assertUpdatedSafely(cluster.roll(), "kq-0", "kq-2", "kq-1");
    }

    @Test
    void unreadyPodThatTheClusterCanDoWithoutIsUpdatedFirst() throws Exception {
        install(PROD);
        breakFirstPod(RUNNING);
        cluster.apply(PROD, NEW);

        assertUpdatedSafely(cluster.roll(), "kq-0", "kq-2", "kq-1");
    }

    @Test
    void unreadyPodThatMayBeNeededBlocksTheUpdateUntilTheOperatorDeletesIt() throws Exception {
        install(PROD);
        breakFirstPod(RUNNING);
        cluster.reportUnhealthy("voter 1 has lost its disk");
        cluster.apply(PROD, NEW);

        Command roll = cluster.roll();
        cluster.awaitOutput(roll, "kq-0 is running but not ready");
        assertThat(kubelet.stopped()).isEmpty();
        cluster.kubectl("delete", "pod", "kq-0", "--wait=false");
        cluster.reportHealthy();

        assertUpdatedSafely(roll, "kq-0", "kq-2", "kq-1");
    }

    @Test
    void unhealthyClusterBlocksTheUpdateAlthoughAllPodsAreReady() throws Exception {
        install(PROD);
        cluster.reportUnhealthy("voter 1 has lost its disk");
        cluster.apply(PROD, NEW);

        Command timedOut = cluster.roll("--timeout", "1");
        cluster.finish(timedOut, 1);
        assertThat(timedOut.output()).contains("incomplete", "voter 1 has lost its disk");
        assertThat(kubelet.stopped()).isEmpty();
        cluster.reportHealthy();

        assertUpdatedSafely(cluster.roll(), "kq-2", "kq-1", "kq-0");
    }

    @Test
    void badImageStopsOnePodAndCanBeReplaced() throws Exception {
        install(PROD);
        kubelet.script((pod, image) -> image.equals("kq:bad") ? CRASHING : READY);
        cluster.apply(PROD, "kq:bad");

        Command roll = cluster.roll();
        cluster.awaitOutput(roll, "kq-2 is up to date but not ready");
        assertThat(kubelet.stopped()).containsExactly("kq-2");
        cluster.apply(PROD, NEW);

        assertUpdatedSafely(roll, "kq-2", "kq-2", "kq-1", "kq-0");
    }

    @Test
    void rollFailsBehindAPodThatKeepsCrashingAndARevertRepairsIt() throws Exception {
        install(PROD);
        kubelet.script((pod, image) -> image.equals("kq:bad") ? CRASHING : READY);
        cluster.apply(PROD, "kq:bad");
        Command roll = cluster.roll();
        cluster.await("the new pod crashes", () -> kubelet.count(CRASHING, "kq:bad") == 1);

        kubelet.reportRestarts("kq-2", 3);

        cluster.finish(roll, 1);
        assertThat(roll.output()).contains("kq-2 does not start (CrashLoopBackOff)");
        cluster.apply(PROD, OLD);
        cluster.finish(cluster.roll(), 0);
        assertThat(kubelet.count(READY, OLD)).isEqualTo(3);
        assertThat(kubelet.stopped()).containsExactly("kq-2", "kq-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev", "closed"})
    void manifestsApplyOverTheReleasedOnesWhileAPodIsDown(String overlay) throws Exception {
        install(released(overlay));
        breakFirstPod(CRASHING);

        cluster.apply(PROD.resolveSibling(overlay), NEW);
        cluster.apply(PROD.resolveSibling(overlay), NEW);
        assertThat(kubelet.stopped()).isEmpty();

        assertUpdatedSafely(cluster.roll(), "kq-0", "kq-2", "kq-1");
    }

    @Test
    void serverSideApplyOverTheReleasedOnesNeedsTheDocumentedPatch() throws Exception {
        install(released("prod"), "--server-side");
        assertThatThrownBy(() -> cluster.apply(PROD, NEW, "--server-side"))
                .hasMessageContaining("only allowed for updateStrategy 'RollingUpdate'");
        cluster.finish(cluster.roll(), 1);

        cluster.kubectl(
                "patch",
                "statefulset",
                "kq",
                "-p",
                "{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}");
        cluster.apply(PROD, NEW, "--server-side");

        assertUpdatedSafely(cluster.roll(), "kq-2", "kq-1", "kq-0");
    }

    @Test
    void drainDoesNotEvictAnUnreadyPodThatTheQuorumNeeds() throws Exception {
        install(PROD);
        kubelet.script((pod, image) ->
                switch (pod) {
                    case "kq-0" -> CRASHING;
                    case "kq-1" -> RUNNING;
                    default -> READY;
                });
        cluster.awaitReady(1, OLD);

        assertThat(cluster.evict("kq-1")).isEqualTo(TOO_MANY_REQUESTS);
        assertThat(cluster.evict("kq-2")).isEqualTo(TOO_MANY_REQUESTS);
    }
}
