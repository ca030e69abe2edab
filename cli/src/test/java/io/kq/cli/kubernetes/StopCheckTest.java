package io.kq.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.kubernetes.Pod.State;
import io.kq.cli.kubernetes.StopCheck.Output;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopCheckTest {

    private static final Pod READY = new Pod("kq-0", 0, "", "", true, State.READY);
    private static final Pod UNREADY = new Pod("kq-1", 1, "", "", true, State.UNREADY);

    private static final String STATUS =
            """
            {"nodes":[{"id":0,"state":"UP"},
              {"id":1,"state":"DOWN","offlineIfStopped":0,"readOnlyIfStopped":0,"metadataIfStopped":true}]}
            """;

    /** Commands that are not listed fail. */
    private static Optional<String> objection(Pod pod, Map<String, String> succeeding) {
        StopCheck check =
                new StopCheck((asked, words) -> {
                    assertThat(asked).isEqualTo(READY);
                    String out = succeeding.get(String.join(" ", words));
                    return out == null ? new Output(10, "DEGRADED", "") : new Output(0, out, "");
                });
        return check.objection(pod, List.of(UNREADY, READY));
    }

    @Test
    void readyPodStaysIfHealthFailsWithoutFindings() {
        assertThat(objection(READY, Map.of("cluster health -o json", ""))).isEmpty();
        assertThat(objection(READY, Map.of("node status -o json", STATUS)))
                .contains("kq cluster health fails: DEGRADED");
    }

    @Test
    void unreadyPodMayStopIfNothingDependsOnIt() {
        assertThat(objection(UNREADY, Map.of("node status -o json", STATUS))).isEmpty();
        assertThat(objection(UNREADY, Map.of())).isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true                  | false
                    offlineIfStopped":0   | offlineIfStopped":1
                    readOnlyIfStopped":0  | readOnlyIfStopped":1
                    offlineIfStopped      | unknown
                    UP                    | DOWN
                    id":1                 | id":2
                    ]}                    | ]
                    """)
    void unreadyPodStaysIfItMayBeNeeded(String safe, String unsafe) {
        assertThat(objection(UNREADY, Map.of("node status -o json", STATUS.replace(safe, unsafe))))
                .get()
                .asString()
                .contains("kq-1 is running but not ready");
    }

    @ParameterizedTest
    @CsvSource({
        "remote_storage_failing, false",
        "queue_stalled, false",
        "dead_letters_failing, false",
        "broker_lacks_listener, false",
        "of_a_later_version, false",
        "under_replicated, true",
        "voter_lagging, true",
        "shard_voter_down, true"
    })
    void readyPodWaitsOnlyForWhatItsRestartMakesWorse(String code, boolean waits) {
        String health =
                """
                {"findings":[{"code":"store_full","severity":"WARNING","problem":"Full."},
                  {"code":"%s","severity":"WARNING","problem":"Wrong."}]}
                """
                        .formatted(code);
        StopCheck check = new StopCheck((pod, words) -> new Output(10, health, ""));

        assertThat(check.objection(READY, List.of(READY)).orElse(""))
                .isEqualTo(waits ? "kq cluster health fails: Wrong." : "");
    }
}
