package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.SecuredListeners;
import io.kq.deploy.Distribution.Run;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The Helm chart, as {@code helm template} renders it without a cluster. */
@Tag("rotation")
class ChartIT {

    /** The exit code of {@code helm.sh} where there is no helm. */
    private static final int NO_HELM = 127;

    private static final String EVERYTHING =
            "prod passwords controllers externalAccess.enabled=true"
                    + " externalAccess.domain=example.org metrics.serviceMonitor.enabled=true"
                    + " metrics.prometheusRule.enabled=true metrics.dashboard.enabled=true";

    /** The chart states per listener what the overlays state once. Their effect is compared. */
    private static final Set<String> LISTENER_SETTINGS =
            Set.of(
                    "named.listeners",
                    "listener.security.protocol.map",
                    "listener.name.operator.ssl.client.auth",
                    "listener.name.external.ssl.client.auth",
                    "auth.password.enabled");

    @TempDir private static Path directory;

    @BeforeAll
    static void installHelm() throws Exception {
        Run run = helm("version", "");
        assumeTrue(run.exitCode() != NO_HELM, run.err());
    }

    /** Each word of {@code values} is a file in {@code helm/examples}, or KEY=VALUE. */
    private static Run helm(String command, String values) throws Exception {
        List<String> words = new ArrayList<>(List.of("helm/helm.sh"));
        words.addAll(List.of(command.split(" ", -1)));
        for (String value : values.split(" ", -1)) {
            if (!value.isEmpty()) {
                words.add(
                        value.contains("=")
                                ? "--set=" + value
                                : "-fhelm/examples/" + value + ".yaml");
            }
        }
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("KUBECONFIG", directory.resolve("none").toString());
        return Distribution.run(environment, words);
    }

    private String render(String values) throws Exception {
        Run run = helm("template kq helm/kq --kube-version=1.27.0", values);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static List<JsonObject> objects(String yaml, Predicate<JsonObject> wanted) {
        List<JsonObject> objects = new ArrayList<>();
        for (Object document : new Yaml().loadAll(yaml)) {
            if (document != null) {
                objects.add(new Gson().toJsonTree(document).getAsJsonObject());
            }
        }
        return objects.stream().filter(wanted).toList();
    }

    private static Predicate<JsonObject> kind(String kind) {
        return object -> object.get("kind").getAsString().equals(kind);
    }

    private static Manifests parse(String yaml, Predicate<JsonObject> wanted) throws Exception {
        return Manifests.parse(
                String.join(
                        "\n---\n", objects(yaml, wanted).stream().map(String::valueOf).toList()));
    }

    /** Without the Jobs and their accounts. */
    private Manifests cluster(String values) throws Exception {
        return parse(render(values), one -> !one.get("metadata").toString().contains("\"kq-job\""));
    }

    @Test
    void raftLogsGoOnlyToAVolumeOfTheirOwnAndCanLeaveIt() throws Exception {
        String mount = "{name: metadata, mountPath: /var/lib/kq-metadata}";
        String setting = "KQ_CONF_METADATA_DIR";

        assertThat(render("dev")).doesNotContain(mount, setting);
        assertThat(render("dev metadataVolume.size=7Gi"))
                .contains(mount, setting, "value: /var/lib/kq-metadata/data", "7Gi");
        assertThat(render("dev metadataVolume.size=7Gi metadataVolume.vacate=true"))
                .contains(mount)
                .doesNotContain(setting);
        assertThat(helm("template kq helm/kq", "dev config.metadata.dir=/tmp/x").err())
                .contains("metadataVolume.size");
    }

    @Test
    void passesLintAndHasTheVersionOfKq() throws Exception {
        Run lint = helm("lint helm/kq --strict --kube-version=1.27.0", EVERYTHING);

        assertThat(lint.exitCode()).as(lint.out() + lint.err()).isZero();
        assertThat(Files.readAllLines(Path.of("helm/kq/Chart.yaml")))
                .contains(
                        "version: " + Distribution.version(),
                        "appVersion: " + Distribution.version());
    }

    @Test
    void mirrorsTakeTheirSourcesFromASecret() throws Exception {
        String yaml =
                render("mirror.existingSecret=sources mirror.pluginVolume.configMap.name=jars");
        assertThat(objects(yaml, kind("StatefulSet")).toString().replace("\"", ""))
                .contains(
                        "{name:KQ_CONF_MIRROR_CONFIG_DIR,value:/etc/kq/mirrors}",
                        "{name:mirrors,mountPath:/etc/kq/mirrors,",
                        "{name:plugins,mountPath:/opt/kq/plugins,",
                        "{name:plugins,configMap:{name:jars}}",
                        "{name:mirrors,secret:{secretName:sources,");
    }

    @Test
    void remoteStorageTakesItsKeysFromASecretOnly() throws Exception {
        String yaml = render("remoteStorage.url=s3://bucket/a remoteStorage.existingSecret=s3");

        assertThat(objects(yaml, kind("StatefulSet")).toString().replace("\"", ""))
                .contains(
                        "{name:KQ_CONF_REMOTE_STORAGE_URL,value:s3://bucket/a}",
                        "{name:KQ_CONF_REMOTE_STORAGE_SECRET_KEY,"
                                + "valueFrom:{secretKeyRef:{key:secret-key,name:s3}}}");
        for (String value :
                List.of(
                        "remoteStorage.url=s3://id:TOPSECRET@bucket",
                        "config.remote.storage.secret.key=TOPSECRET")) {
            assertThat(helm("template kq helm/kq --kube-version=1.27.0", value).err())
                    .contains("remoteStorage.existingSecret")
                    .doesNotContain("TOPSECRET");
        }
    }

    @Test
    void aRestoreRunsWithTheNodesSettingsAndThenAddsTheVoters() throws Exception {
        String yaml =
                render(
                        "prod controllers remoteStorage.url=s3://b restore.clusterId=lost"
                            + " restore.at=2026-12-30T21:00:00Z restore.options[0]=--no-expiry");

        assertThat(parse(yaml, kind("StatefulSet")).all(V1StatefulSet.class))
                .hasSize(2)
                .allSatisfy(set -> {
                    V1PodSpec pod = set.getSpec().getTemplate().getSpec();
                    V1Container restore = pod.getInitContainers().get(0);
                    assertThat(restore.getCommand())
                            .endsWith(
                                    "--once-from",
                                    "lost",
                                    "--at",
                                    "2026-12-30T21:00:00Z",
                                    "--no-expiry");
                    assertThat(restore.getEnv()).isEqualTo(pod.getContainers().get(0).getEnv());
                    assertThat(restore.getVolumeMounts())
                            .isEqualTo(pod.getContainers().get(0).getVolumeMounts());
                });
        assertThat(yaml).contains("kq cluster add-voter");
    }

    @Test
    void rendersTheSameEveryTimeAndNoSecret() throws Exception {
        String first = render(EVERYTHING);

        assertThat(render(EVERYTHING)).isEqualTo(first);
        assertThat(objects(first, kind("Secret"))).isEmpty();
        assertThat(parse(first, kind("Job")).all(V1Job.class)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "prod passwords",
                "prod closed external controllers",
                "replicaCount=7 quorum.size=5",
                "prod passwords listeners.client.sslClientAuth=required",
                "prod listeners.client.protocol=SASL_PLAINTEXT",
                "prod listeners.client.existingSecret=public",
                "prod listeners.client.protocol=PLAINTEXT externalAccess.enabled=true"
                    + " externalAccess.domain=example.org listeners.external.existingSecret=public",
            })
    void valuesGiveAClusterThatFitsKubernetesAndKq(String values) throws Exception {
        Manifests cluster = cluster(values);

        assertThat(ManifestRules.broken(cluster, Distribution.version())).isEmpty();
        assertThat(logins(cluster.byStatefulSet().get(0))).containsKey("CLIENT");
    }

    @ParameterizedTest
    @CsvSource({
        "dev, dev",
        "prod, prod",
        "closed, prod closed",
        "external, prod closed external",
        "controllers, prod controllers"
    })
    void exampleAgreesWithItsOverlay(String overlay, String values) throws Exception {
        List<Manifests> expected =
                Manifests.parse(ManifestsIT.render("overlays/" + overlay)).byStatefulSet();
        List<Manifests> actual = cluster(values).byStatefulSet();

        assertThat(actual).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            assertThat(settings(actual.get(i))).isEqualTo(settings(expected.get(i)));
            assertThat(logins(actual.get(i))).isEqualTo(logins(expected.get(i)));
            Map<String, String> specs = specs(actual.get(i));
            if (overlay.equals("dev")) {
                // The chart always prefers to spread its pods; this overlay does not care.
                specs.keySet().removeIf(path -> path.matches(".*/(affinity|topologySpread).*"));
            }
            assertThat(specs.entrySet()).hasSameElementsAs(specs(expected.get(i)).entrySet());
            assertThat(publicPorts(actual.get(i))).isEqualTo(publicPorts(expected.get(i)));
        }
    }

    private static Map<String, String> settings(Manifests set) {
        Map<String, String> texts = new TreeMap<>();
        ManifestRules.firstNode(set)
                .settings()
                .all()
                .forEach((key, setting) -> texts.put(key.name(), setting.text()));
        texts.keySet().removeAll(LISTENER_SETTINGS);
        return texts;
    }

    /** What each listener asks of its clients. */
    private static Map<String, List<Boolean>> logins(Manifests set) {
        Settings settings = ManifestRules.firstNode(set).settings();
        Map<String, List<Boolean>> logins = new TreeMap<>();
        for (ListenerSecurity listener : SecuredListeners.of(settings).all()) {
            logins.put(
                    listener.name(),
                    List.of(
                            listener.tls().isPresent(),
                            listener.logins().sasl().isEnabled(),
                            listener.logins().certificates().nameClients(),
                            listener.logins().certificates().areRequired()));
        }
        logins.remove("OPERATOR");
        return logins;
    }

    /** The fields of the StatefulSet, the Services and the budget, by their paths. */
    private static Map<String, String> specs(Manifests set) {
        Map<String, String> fields = new TreeMap<>();
        for (KubernetesObject object : set.objects()) {
            if (!(object instanceof V1ConfigMap
                    || object instanceof V1NetworkPolicy
                    || object instanceof V1ServiceAccount)) {
                String name = object.getKind() + "/" + object.getMetadata().getName();
                flatten(
                        name,
                        JSON.getGson().toJsonTree(object).getAsJsonObject().get("spec"),
                        fields);
            }
        }
        // Selectors have the release's name, variables are compared as settings, and the rest are
        // Kubernetes' defaults or additions of the chart.
        fields.keySet()
                .removeIf(path ->
                        path.matches(
                                ".*/(app.kubernetes.io/instance|env(From)?/.*|labelSelector/.*"
                                        + "|imagePullPolicy|ports/operator/.*)"));
        fields.values().removeAll(Set.of("ClusterIP", "HTTP"));
        return fields;
    }

    private static void flatten(String path, JsonElement json, Map<String, String> fields) {
        if (json.isJsonObject()) {
            json.getAsJsonObject()
                    .asMap()
                    .forEach((name, field) -> flatten(path + "/" + name, field, fields));
        } else if (json.isJsonArray()) {
            List<JsonElement> items = json.getAsJsonArray().asList();
            for (int i = 0; i < items.size(); i++) {
                JsonElement item = items.get(i);
                boolean named = item.isJsonObject() && item.getAsJsonObject().has("name");
                boolean spare = item.toString().matches("\\{\"secret\":.*\"optional\":true}}");
                if (!spare) {
                    flatten(
                            path
                                    + "/"
                                    + (named
                                            ? item.getAsJsonObject().get("name").getAsString()
                                            : i),
                            item,
                            fields);
                }
            }
        } else {
            fields.put(path, json.getAsString());
        }
    }

    /** The ports that the NetworkPolicy opens to addresses outside of Kubernetes. */
    private static List<Integer> publicPorts(Manifests set) {
        return set.one(V1NetworkPolicy.class).getSpec().getIngress().stream()
                .filter(rule ->
                        rule.getFrom() == null
                                || rule.getFrom().isEmpty()
                                || rule.getFrom().stream()
                                        .anyMatch(peer -> peer.getIpBlock() != null))
                .flatMap(rule -> rule.getPorts().stream())
                .map(port -> port.getPort().getIntValue())
                .toList();
    }

    @Test
    void monitoringAgreesWithTheManifests() throws Exception {
        String chart = render(EVERYTHING);
        String manifests = ManifestsIT.render("monitoring");

        assertThat(objects(chart, kind("PrometheusRule")).get(0).get("spec"))
                .isEqualTo(objects(manifests, kind("PrometheusRule")).get(0).get("spec"));
        assertThat(
                        objects(chart, kind("ServiceMonitor"))
                                .get(0)
                                .getAsJsonObject("spec")
                                .get("endpoints"))
                .isEqualTo(
                        objects(manifests, kind("ServiceMonitor"))
                                .get(0)
                                .getAsJsonObject("spec")
                                .get("endpoints"));
        assertThat(objects(chart, kind("ConfigMap")).get(0).get("data"))
                .isEqualTo(objects(manifests, kind("ConfigMap")).get(0).get("data"));
    }

    @Test
    void scalingOutToFiveLeavesTheRunningPodsAlone() throws Exception {
        assertThat(cluster("prod replicaCount=5").one(V1StatefulSet.class).getSpec().getTemplate())
                .isEqualTo(cluster("prod").one(V1StatefulSet.class).getSpec().getTemplate());
    }

    @Test
    void oneSecretCanHoldTheCertificatesOfAllNodes() throws Exception {
        String values = "prod tls.existingSecret=nodes";

        assertThat(settings(cluster(values)))
                .containsEntry("tls.cert", "/etc/kq/tls/kq-0.crt")
                .containsEntry("tls.ca", "/etc/kq/tls/ca.crt");
        assertThat(render(values))
                .contains("{key: kq-0.key, path: tls.key}")
                .doesNotContain("kq-0-tls");
    }

    @Test
    void kubernetesExpandsNothingInASetting() throws Exception {
        assertThat(render("config.rack.id=$(POD_NAME)")).contains("value: $$(POD_NAME)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    replicas=3                                      | replicas
                    replicaCount=0                                  | replicaCount
                    replicaCount=three                              | replicaCount
                    quorum.size=2                                   | size
                    persistence.size=20GB                           | size
                    listeners.client.protocol=TLS                   | SASL_SSL
                    provisioning.topics[0].name=a*                  | name
                    provisioning.topics[0].partition=3              | partition
                    prod provisioning.users[0].password=x           | existingSecret
                    networkPolicy.clients[0].pods=all               | pods
                    replicaCount=2                                  | each voter needs a pod
                    controller.replicaCount=1                       | controller.replicaCount is 1
                    fullnameOverride=9kq                            | must start with a letter
                    listeners.client.protocol=SASL_PLAINTEXT        | needs tls.enabled=true
                    authorization.enabled=true                      | needs tls.enabled=true
                    listeners.client.sslClientAuth=required         | its protocol is PLAINTEXT
                    prod externalAccess.enabled=true                | needs externalAccess.domain
                    prod closed external listeners.external.sslClientAuth=none | admits anonymous
                    prod closed external listeners.client.sslClientAuth=none   | expose the registry
                    service.type=LoadBalancer                       | would expose listeners.client
                    prod service.type=NodePort                      | would expose listeners.client
                    config.metadata.peers=0@a:1                     | which the chart sets
                    extraEnvVars[0].name=KQ_CONF_METADATA_PEERS     | which the chart sets
                    config.tls.listener.cert=/a                     | listener.name.client.
                    config.ssl.key.password=x                       | secretKeyRef
                    restore.clusterId=lost                          | needs remoteStorage.url
                    restore.at=2026-12-30                           | but no clusterId
                    provisioning.acls[0].principal=User:a           | either role or operations
                    """)
    void badValueIsRefused(String values, String message) throws Exception {
        Run run = helm("template kq helm/kq --kube-version=1.27.0", values);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains(message);
    }

    @Test
    void wordAfterAnUnquotedCommaIsNotDroppedInSilence() throws Exception {
        Path topic = directory.resolve("topic.yaml");
        Files.writeString(
                topic,
                "provisioning: {topics: [{name: t, config: {cleanup.policy: compact,delete}}]}");
        Path node = directory.resolve("node.yaml");
        Files.writeString(node, "config: {log.cleanup.policy: compact,delete}");

        Run refused = helm("template kq helm/kq --kube-version=1.27.0 -f " + topic, "");
        Run warned = helm("install kq helm/kq --dry-run=client -f " + node, "");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("The config \"delete\" of topic t has no value");
        assertThat(warned.out())
                .as(warned.err())
                .contains("have no value, and are not set: delete.");
    }

    @Test
    void slowMachinesGetLongerProbesAndVariablesForTheJobs() throws Exception {
        String yaml =
                render(
                        "startupProbe.failureThreshold=750"
                                + " jobs.extraEnvVars[0].name=KQ_REQUEST_TIMEOUT"
                                + " jobs.extraEnvVars[0].value=90s");

        assertThat(objects(yaml, kind("StatefulSet")).toString())
                .contains("\"failureThreshold\":750", "\"periodSeconds\":2");
        assertThat(objects(yaml, kind("Job").or(kind("Pod"))))
                .isNotEmpty()
                .allSatisfy(job ->
                        assertThat(job.toString())
                                .contains("{\"name\":\"KQ_REQUEST_TIMEOUT\",\"value\":\"90s\"}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod passwords", "externalAccess.allowInsecure=true"})
    void serviceIsExposedWithLoginsOrOnRequest(String values) throws Exception {
        assertThat(render(values + " service.type=LoadBalancer")).contains("type: LoadBalancer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KQ_CONF_RACK_ID", "KQ_HEAP_OPTS", "KQ_CONF_LOG_FORMAT"})
    void usersVariableReplacesTheCharts(String name) throws Exception {
        assertThat(render("extraEnvVars[0].value=mine extraEnvVars[0].name=" + name))
                .containsOnlyOnce("name: " + name)
                .contains("value: mine");
    }

    @Test
    void commandsInAPodDialTheNameInItsCertificate() throws Exception {
        assertThat(render("prod controllers"))
                .contains("$(POD_NAME).kq-controller-headless.default.svc.cluster.local:9096")
                .doesNotContain("127.0.0.1");
    }

    @Test
    void singleSignOnTakesItsSecretFromASecretOnly() throws Exception {
        String yaml =
                render(
                        "oidc.issuer=https://example.org oidc.clientId=kq oidc.existingSecret=sso"
                                + " provisioning.userGroups[0].name=ops"
                                + " provisioning.userGroups[0].members={a,b}");

        assertThat(objects(yaml, any -> true).toString().replace("\"", ""))
                .contains(
                        "{name:KQ_CONF_CONSOLE_OIDC_ISSUER,value:https://example.org}",
                        "{secretKeyRef:{key:client-secret,name:sso}}",
                        "group,3,ops,a,b");
        String command = "template kq helm/kq --kube-version=1.27.0";
        assertThat(helm(command, "oidc.clientId=kq").err()).contains("needs both oidc.issuer");
        assertThat(helm(command, "config.console.oidc.client.secret=TOPSECRET").err())
                .contains("oidc.existingSecret")
                .doesNotContain("TOPSECRET");
    }

    @Test
    void kerberosMountsItsSecretAndNeedsOne() throws Exception {
        String gssapi = "prod passwords sasl.enabledMechanisms={GSSAPI}";
        String yaml =
                render(
                        gssapi
                                + " sasl.kerberos.existingSecret=krb"
                                + " sasl.kerberos.keytabKey=$(POD_NAME).keytab");

        assertThat(objects(yaml, any -> true).toString().replace("\"", ""))
                .contains(
                        "{name:KQ_CONF_SASL_KERBEROS_KEYTAB,value:/etc/kq/kerberos/$(POD_NAME).keytab}",
                        "{name:KQ_CONF_JAVA_SECURITY_KRB5_CONF,value:/etc/kq/kerberos/krb5.conf}",
                        "mountPath:/etc/kq/kerberos",
                        "secretName:krb");
        String command = "template kq helm/kq --kube-version=1.27.0";
        assertThat(helm(command, gssapi).err()).contains("Kerberos needs all of");
        assertThat(helm(command, "sasl.kerberos.existingSecret=krb").err())
                .contains("Kerberos needs all of");
    }

    @Test
    void openShiftChoosesTheIds() throws Exception {
        String command = "template kq helm/kq --kube-version=1.27.0 -a security.openshift.io/v1";

        assertThat(helm(command, EVERYTHING).out())
                .contains("runAsNonRoot")
                .doesNotContain("10001");
        assertThat(helm(command, "adaptToOpenShift=false").out()).contains("fsGroup: 10001");
    }

    @Test
    void externalListenerAdmitsEveryoneOrTheListedPeers() throws Exception {
        String peers =
                " networkPolicy.external[0].podSelector.matchLabels.app=gateway"
                        + " externalAccess.service.loadBalancerSourceRanges[0]=192.0.2.0/24";

        assertThat(render(EVERYTHING)).doesNotContain("ipBlock");
        assertThat(render(EVERYTHING + peers)).contains("app: gateway", "cidr: 192.0.2.0/24");
    }
}
