package io.kq.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.deploy.kubernetes.Namespace.Command;
import io.kq.deploy.kubernetes.ProcessKubelet.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a Helm release, with real nodes and Jobs. Starting a cluster takes long, so each test
 * has several steps. Its name keeps it out of {@code mvn verify}; {@code k8s/test.sh} runs it.
 */
class HelmSuite {

    /** Each part means something to Kubernetes, a shell or an option parser. */
    private static final String ODD_NAME = "-o $(KQ_TLS_CA) $$ `id` 'a' \"b\"; *";

    private static final String FIRST_PASSWORD = "first $ecret";
    private static final String SECOND_PASSWORD = "second $ecret";

    private Path directory;
    private HelmRelease release;
    private ProcessKubelet kubelet;
    private List<String> values = List.of();

    @BeforeEach
    void startControlPlane(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary)
            throws Exception {
        directory = temporary;
        release = new HelmRelease(temporary);
        kubelet = release.kubelet();
    }

    @AfterEach
    void stop() {
        release.close();
    }

    private void upgrade(String... more) throws Exception {
        release.finish(release.startUpgrade(values, more), 0);
    }

    /** Returns helm's output, after checking that the StatefulSets are as they were. */
    private String refused(Callable<Command> helm) throws Exception {
        String before = statefulSets();
        String output = release.finish(helm.call(), 1);
        assertThat(statefulSets()).isEqualTo(before);
        assertThat(output).contains("The change was not applied.");
        return output;
    }

    private String statefulSets() throws Exception {
        return release.namespace()
                .kubectl("get", "statefulsets", "-o", "jsonpath={.items[*].spec}");
    }

    /** As Ctrl-C does, once the roll Job has printed this. */
    private void interrupt(Command helm, String rollOutput) throws Exception {
        kubelet.forgetLogs();
        release.namespace().await(rollOutput, () -> kubelet.logOf("kq-roll").contains(rollOutput));
        helm.process().destroy();
        release.finish(helm, 1);
    }

    private void assertRestartedOneByOne(String... pods) {
        assertThat(kubelet.stopped()).containsExactly(pods);
        assertThat(kubelet.mostMissing()).isEqualTo(Math.min(1, pods.length));
        kubelet.startWatching();
    }

    private void assertHasTheRecord(Map<String, String> client) throws Exception {
        assertThat(release.kq(client, "consume", "orders", "--last=1")).contains("a record");
    }

    @Test
    void defaultReleaseSurvivesInterruptedAndFailedUpgradesAndAnUninstall() throws Exception {
        upgrade("--wait");
        assertThat(release.helm(0, "test", "kq", "--logs")).contains("Wrote and read a record.");
        assertThat(release.kq(release.anonymous(), "topics", "list")).doesNotContain("helm-test");
        release.kq(release.anonymous(), "topics", "create", "orders");
        release.kq(release.anonymous(), "produce", "orders");

        values = List.of("--set=image.tag=new");
        interrupt(release.startUpgrade(values), "evicted kq-2");
        upgrade();
        assertThat(kubelet.countReady("kq:new")).isEqualTo(3);
        assertRestartedOneByOne("kq-2", "kq-1", "kq-0");

        kubelet.script((pod, image) -> image.equals("kq:hangs") ? State.RUNNING : null);
        for (String fault : List.of("image.tag=hangs", "config.no.such.setting=1")) {
            Command helm = release.startUpgrade(values, "--set=" + fault);
            interrupt(helm, "kq-2 is up to date but not ready");
            release.helm(0, "rollback", "kq");
            assertThat(kubelet.countReady("kq:new")).isEqualTo(3);
            assertRestartedOneByOne("kq-2", "kq-2");
        }

        release.helm(0, "uninstall", "kq");
        release.namespace().await("the pods are deleted", () -> kubelet.stopped().size() == 3);
        assertThat(release.namespace().kubectl("get", "roles,serviceaccounts,jobs", "-o=name"))
                .isEmpty();
        upgrade();
        assertHasTheRecord(release.anonymous());
    }

    @Test
    void valuesRestoreALostReleaseOnceAndMayStay() throws Exception {
        Path bucket = Files.createDirectory(directory.resolve("bucket"));
        values =
                List.of(
                        "--set=remoteStorage.url=" + bucket.toUri(),
                        "--set=config.remote.backup.enable=true,config.remote.backup.interval=1s",
                        "--set=config.remote.upload.interval=1s");
        upgrade();
        release.kq(release.anonymous(), "topics", "create", "orders");
        release.kq(release.anonymous(), "produce", "orders");
        long writtenMillis = System.currentTimeMillis();
        release.namespace()
                .await(
                        "the cluster owns the bucket",
                        () -> !namesIn(bucket.resolve("owners")).isEmpty());
        String lost = namesIn(bucket.resolve("owners")).get(0);
        release.namespace()
                .await(
                        "a restore point has the record",
                        () ->
                                namesIn(bucket.resolve("points/" + lost)).stream()
                                        .anyMatch(name ->
                                                Long.parseLong(name.split("[-.]", -1)[1])
                                                        > writtenMillis));
        release.helm(0, "uninstall", "kq");
        release.namespace().kubectl("delete", "pvc", "--all", "--wait=false");
        for (int i = 0; i < 3; i++) {
            // This control plane lacks the controller that releases claims.
            release.namespace()
                    .kubectl(
                            "patch",
                            "pvc",
                            "data-kq-" + i,
                            "-p",
                            "{\"metadata\": {\"finalizers\": null}}");
        }
        release.namespace()
                .await(
                        "the pods and volumes are gone",
                        () -> release.namespace().kubectl("get", "pods,pvc", "-o=name").isEmpty());

        upgrade("--set-string=restore.clusterId=" + lost);

        assertHasTheRecord(release.anonymous());
        assertThat(kubelet.logOf("kq-voters")).containsPattern("Voters: 0, ?1, ?2");
        release.kq(release.anonymous(), "topics", "create", "later");
        Files.move(bucket, directory.resolve("unreachable"));
        kubelet.startWatching();
        release.namespace().kubectl("delete", "pod", "kq-0", "--wait=false");
        release.namespace().await("kq-0 stops", () -> kubelet.stopped().contains("kq-0"));
        upgrade("--set-string=restore.clusterId=" + lost);
        assertThat(release.kq(release.anonymous(), "topics", "list")).contains("later", "orders");
    }

    private static List<String> namesIn(Path parent) {
        String[] names = parent.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    @Test
    void installMustGiveEveryRemainingVolumeAPod() throws Exception {
        values = List.of("--set=replicaCount=2,quorum.size=1");
        upgrade();
        release.helm(0, "uninstall", "kq");
        release.namespace().await("the pods are deleted", () -> kubelet.stopped().size() == 2);

        // With TLS, whose Secrets do not exist: the check must start without them.
        assertThat(
                        refused(() ->
                                release.startUpgrade(
                                        values, "--set=replicaCount=1,tls.enabled=true")))
                .contains("would have no pod", "delete pvc data-kq-1");
        upgrade();
    }

    @Test
    void securedReleaseIsProvisionedAndScalesWithoutLosingReplicas() throws Exception {
        installSecured();
        release.kq(release.user(ODD_NAME, FIRST_PASSWORD), "produce", "orders");
        assertThat(release.kq(release.operator(), "topics", "describe", "orders"))
                .contains("PartitionCount: 2", "retention.ms=604800000");
        assertThat(release.helm(0, "get", "all", "kq")).doesNotContain("$ecret");

        String grown =
                "--set-json=provisioning.topics=[{\"name\": \"orders\", \"partitions\": 8,"
                        + " \"config\": {\"cleanup.policy\": \"compact,delete\"}}]";
        upgrade("--set=replicaCount=4", grown);
        assertThat(kubelet.logOf("kq-provision")).contains("User " + ODD_NAME + " is unchanged.");
        assertThat(release.kq(release.operator(), "topics", "describe", "orders"))
                .contains("PartitionCount: 8", "cleanup.policy=compact,delete");
        assertRestartedOneByOne();

        assertThat(refused(() -> release.namespace().helm(List.of("rollback", "kq", "1"))))
                .containsPattern("Node 3 has \\d+ replica");
        // Helm leaves a refused rollback pending, which blocks upgrades.
        release.helm(0, "rollback", "kq");
        assertThat(refused(() -> release.startUpgrade(List.of("--set=replicaCount=4"))))
                .contains("TLS between nodes cannot be switched");
        release.kq(release.operator(), "cluster", "add-voter", "3");
        String refusal = refused(() -> release.startUpgrade(values));
        assertThat(refusal).contains("remove-voter 3", "node decommission 3");

        release.follow(refusal, release.operator());
        release.namespace().kubectl("delete", "secret", "shop");
        createPassword(SECOND_PASSWORD);
        upgrade();
        assertRestartedOneByOne("kq-3");
        assertThat(kubelet.logOf("kq-roll")).contains("unregistered node 3");
        assertThat(kubelet.logOf("kq-provision"))
                .contains("keeps its 8 partitions", "Changed the password")
                .doesNotContain("$ecret");
        assertHasTheRecord(release.user(ODD_NAME, SECOND_PASSWORD));
        release.helm(0, "test", "kq");
    }

    private void installSecured() throws Exception {
        release.createNodeSecrets();
        createPassword(FIRST_PASSWORD);
        String yaml =
                """
                tls: {enabled: true}
                listeners: {client: {protocol: SASL_SSL}}
                authorization: {enabled: true}
                provisioning:
                  topics: [{name: orders, partitions: 2, config: {retention.ms: 604800000}}]
                  users: [{name: 'NAME', existingSecret: shop}]
                  acls:
                    - {principal: 'User:NAME', role: producer, topics: [orders]}
                    - {principal: 'User:NAME', operations: [Read], topics: [ord], patternType: prefixed}
                """
                        .replace("NAME", ODD_NAME.replace("'", "''"));
        values = List.of("--values=" + Files.writeString(directory.resolve("values.yaml"), yaml));
        upgrade();
    }

    private void createPassword(String password) throws Exception {
        release.namespace()
                .kubectl(
                        "create",
                        "secret",
                        "generic",
                        "shop",
                        "--from-literal=password=" + password);
    }

    @Test
    void controllersJoinARunningClusterButDoNotBootstrapASecondOne() throws Exception {
        values = List.of("--set=replicaCount=1,quorum.size=1");
        upgrade();
        release.kq(release.anonymous(), "topics", "create", "orders");
        release.kq(release.anonymous(), "produce", "orders");

        String controller = "--set=controller.replicaCount=1";
        assertThat(refused(() -> release.startUpgrade(values, controller)))
                .contains("The voters are 0, but after the change they must be 1000.");
        upgrade(controller, "--set=quorum.onBrokers=true");
        assertRestartedOneByOne();
        release.follow(
                refused(() -> release.startUpgrade(values, controller)), release.anonymous());
        upgrade(controller);

        assertRestartedOneByOne("kq-controller-0", "kq-0");
        assertHasTheRecord(release.anonymous());
        assertThat(refused(() -> release.startUpgrade(values))).contains("remove-voter 1000");
    }
}
