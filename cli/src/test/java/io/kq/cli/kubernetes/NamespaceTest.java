package io.kq.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the check and the roll conclude from the API server's responses. */
class NamespaceTest {

    private static final String RELABELLED_SET =
            """
            {"metadata": {"name": "kq", "labels": {"part-of": "kq", "instance": "argo-app"}},
             "spec": {"selector": {"matchLabels": {"instance": "release"}}},
             "status": {"updateRevision": "new"}}
            """;

    /** Has that StatefulSet, which none of the tests' selectors matches, and one pod. */
    private record Server(String pod) implements KubernetesApi {

        @Override
        public String namespace() {
            return "kq";
        }

        @Override
        public Response call(String method, String path, String body) {
            String sets = path.endsWith("labelSelector=") ? RELABELLED_SET : "";
            return new Response(
                    Outcome.OK, "{items: [" + (path.contains("/pods") ? pod : sets) + "]}");
        }
    }

    @Test
    void statefulSetIsFoundAfterArgoCdHasOverwrittenItsLabel() throws Exception {
        Namespace namespace = new Namespace(new Server(""));

        assertThat(namespace.statefulSets("part-of=kq,instance=release")).hasSize(1);
        assertThat(namespace.statefulSets("part-of=kq,instance=other")).isEmpty();
        assertThat(namespace.statefulSets("part-of=shop,instance=release")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "new, CrashLoopBackOff, 3, true, true",
        "new, CrashLoopBackOff, 1, false, false",
        "old, CrashLoopBackOff, 9, false, false",
        "new, ImagePullBackOff, 0, false, true",
        "new, CreateContainerConfigError, 0, false, true",
        "new, ContainerCreating, 0, false, false"
    })
    void onlyAnUpdatedPodThatKeepsFailingIsBroken(
            String revision, String reason, String restarts, boolean atOnce, boolean later)
            throws Exception {
        String pod =
                """
                {"metadata": {"name": "kq-2", "labels": {"controller-revision-hash": "%s"}},
                 "status": {"containerStatuses": [
                   {"name": "kq", "state": {"waiting": {"reason": "%s"}}, "restartCount": %s}]}}
                """
                        .formatted(revision, reason, restarts);
        Namespace namespace = new Namespace(new Server(pod));
        List<Pod> pods = namespace.pods(namespace.statefulSets("instance=release").get(0));
        BrokenPods broken = new BrokenPods();

        assertThat(broken.find(pods, 0).isPresent()).isEqualTo(atOnce);
        assertThat(broken.find(pods, Duration.ofMinutes(2).toNanos()).isPresent()).isEqualTo(later);
    }
}
