package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParseException;
import io.kq.deploy.Distribution.Run;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The manifests in {@code k8s}, as {@code kubectl apply -k} would send them. */
@Tag("rotation")
class ManifestsIT {

    /** What {@code kubectl.sh} ends with where there is no kubectl. */
    private static final int NO_KUBECTL = 127;

    private static String production;

    @BeforeAll
    static void renderProduction() throws Exception {
        production = render("overlays/prod");
    }

    /** What {@code kubectl apply -k} would send of a directory in {@code k8s}. */
    static String render(String directory) throws Exception {
        Run run =
                Distribution.run(
                        System.getenv(),
                        List.of("k8s/kubectl.sh", "kustomize", "k8s/" + directory));
        assumeTrue(run.exitCode() != NO_KUBECTL, run.err());
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static List<String> mistakes(String yaml) throws IOException {
        try {
            return ManifestRules.broken(Manifests.parse(yaml), Distribution.version());
        } catch (IllegalArgumentException | JsonParseException refused) {
            return List.of(String.valueOf(refused.getMessage()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev", "prod", "closed", "external", "controllers"})
    void overlayFitsKubernetesAndKq(String overlay) throws Exception {
        assertThat(mistakes(render("overlays/" + overlay))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "pod-name: kq-2,          pod-name: kq-1,  EXTERNAL of kq-2",
        "EXTERNAL://$(POD_NAME)., EXTERNAL://all., kq-0 advertises all.",
    })
    void aBrokerThatExternalClientsCannotReachIsFound(String right, String wrong, String found)
            throws Exception {
        String external = render("overlays/external");

        assertThat(external).contains("KQ_CONF_AUTHORIZATION_ENABLED: \"true\"");
        assertThat(mistakes(external.replace(right, wrong)))
                .anySatisfy(mistake -> assertThat(mistake).contains(found));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    value: controller          | value: auto                | wrong process.roles
                    value: "1000"              | value: "2000"              | 0 StatefulSets have voters
                    1001@kq-controller-1       | 1001@kq-1                  | is not among the voters
                    path: kq-controller-2/ca.c | path: kq-controller-2/CA.c | tls.ca of pod 2
                    """)
    void aMistakeOfTheControllersIsFound(String right, String wrong, String found)
            throws Exception {
        String controllers = render("overlays/controllers");

        assertThat(controllers).contains(right);
        assertThat(mistakes(controllers.replace(right, wrong)))
                .anySatisfy(mistake -> assertThat(mistake).contains(found));
    }

    /** Who can let others in: whoever may run commands in a pod, and the super user. */
    @Test
    void theClosedOneObeysAclsAndAsksForCertificates() throws Exception {
        assertThat(render("overlays/closed"))
                .contains(
                        "KQ_CONF_AUTHORIZATION_ENABLED: \"true\"",
                        "KQ_CONF_TLS_CLIENT_AUTH: requested",
                        "KQ_CONF_SUPER_USERS: User:admin");
    }

    @Test
    void theExternalOneRequiresCertificatesAndExposesTheRegistryOfEachPod() throws Exception {
        String external = render("overlays/external");

        assertThat(external).contains("KQ_CONF_TLS_CLIENT_AUTH: required");
        assertThat(external.split("\n---\n", -1))
                .filteredOn(
                        one -> one.contains("type: LoadBalancer") || one.contains("  - ports:\n"))
                .hasSize(4)
                .allSatisfy(one -> assertThat(one).containsPattern("port: 9095[^;]*port: 8081"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # Kubernetes' schema
                    podManagementPolicy:      | podManagmentPolicy:    | podManagmentPolicy
                    policyTypes:              | policyType:            | policyType
                    replicas: 3               | replicas: three        | three
                    # The objects among themselves
                    serviceName: kq-headless  | serviceName: kq        | kq is no headless Service
                    targetPort: client        | targetPort: clients    | leads to clients
                    maxUnavailable: 1         | maxUnavailable: 2      | only 1 of 3 voters
                    port: 8080                | port: 9094             | 9094 is open to others
                    mountPath: /var/lib/kq    | mountPath: /data       | is gone with the pod
                    MaxRAMPercentage=40       | MaxRAMPercentage=95    | leaves too little
                    runAsNonRoot: true        | runAsNonRoot: false    | more than it needs
                    # Kubernetes and kq
                    Policy: Parallel          | Policy: OrderedReady   | start one by one
                    type: OnDelete            | type: RollingUpdate    | a second voter
                    IfHealthyBudget           | AlwaysAllow            | an unready voter
                    KQ_CONF_LISTENERS:        | KQ_CONF_LISTENER:      | did you mean KQ_CONF_LIST
                    name: KQ_CONF_TLS_CERT    | name: CERTIFICATE      | INSECURE_LISTENER
                    name: POD_NAME            | name: POD              | $(POD_NAME)/tls.crt
                    path: kq-1/tls.key        | path: kq-1/key         | tls.key of pod 1
                    name: kq-2-tls            | optional: true         | pod 2 is /etc/kq
                    replicas: 3               | replicas: 2            | 3 voters on 2 pods
                    containerPort: 9092       | containerPort: 9095    | listens on 0.0.0.0:9092
                    path: /readyz             | path: /ready           | for /ready at
                    scheme: HTTPS             | scheme: HTTP           | not by HTTPS
                    image: kq:                | image: kq:0.           | this is version
                    PeriodSeconds: 120        | PeriodSeconds: 60      | up to 110 s
                    """)
    void mistakeIsFound(String right, String wrong, String found) throws Exception {
        assertThat(production).contains(right);

        assertThat(mistakes(production.replace(right, wrong)))
                .anySatisfy(mistake -> assertThat(mistake).contains(found));
    }
}
