package io.kq.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.kq.broker.access.AuditEvent.Kind;
import io.kq.broker.access.AuditEvent.Resources;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.Principal;
import io.kq.runtime.ManualClock;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditEventTest {

    private static final String HOSTILE =
            "x\"}\n"
                    + "{\"event\":\"change\",\"principal\":\"User:admin\" \\ \u2028 \u202e"
                    + " \ud83d\ude00";

    private static AuditEvent denied(String user, String resource) {
        return new AuditEvent(
                Kind.DENIED,
                new Caller(new Principal(user), "10.0.0.7", "kq-cli", "r-1", ""),
                "kq.v1.TopicService/DeleteTopic",
                "DELETE",
                Resources.of(List.of(resource)),
                "",
                "PERMISSION_DENIED");
    }

    @Test
    void lineSaysWhoWantedWhatFromWhere() throws ParseException {
        assertThat(JSONObjectUtils.parse(denied("bob", "topic:orders").json(0, 0)))
                .isEqualTo(
                        Map.of(
                                "time", "1970-01-01T00:00:00Z",
                                "event", "denied",
                                "principal", "User:bob",
                                "address", "10.0.0.7",
                                "client", "kq-cli",
                                "request", "r-1",
                                "method", "kq.v1.TopicService/DeleteTopic",
                                "operation", "DELETE",
                                "resources", List.of("topic:orders"),
                                "result", "PERMISSION_DENIED"));
    }

    @Test
    void lineIsFoundByTheCallersTrace() throws ParseException {
        String trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        AuditEvent traced =
                new AuditEvent(
                        Kind.CHANGE,
                        new Caller(Principal.ANONYMOUS, "", "", "", trace),
                        "m",
                        "CREATE",
                        Resources.of(List.of()),
                        "",
                        "OK");
        assertThat(JSONObjectUtils.parse(traced.json(0, 0))).containsEntry("traceparent", trace);
    }

    @Test
    void nothingThatStrangersChooseEndsTheLine() throws ParseException {
        String line = denied(HOSTILE, HOSTILE).json(0, 3);
        assertThat(line).matches("[ -~]+");
        Map<String, Object> read = JSONObjectUtils.parse(line);
        assertThat(read).containsEntry("event", "denied").containsEntry("repeated", 3L);
        assertThat(read.get("principal")).isEqualTo("User:" + HOSTILE);
        assertThat(read.get("resources")).isEqualTo(List.of(HOSTILE));
    }

    @Test
    void lineStaysShortWhateverIsAskedFor() {
        AuditEvent many =
                new AuditEvent(
                        Kind.CHANGE,
                        new Caller(new Principal("bob"), "", "", "", ""),
                        "m",
                        "CREATE",
                        Resources.of(Collections.nCopies(1_000, "topic:" + "x".repeat(10_000))),
                        "d".repeat(1_000_000),
                        "OK");
        assertThat(many.json(0, 0)).hasSizeLessThan(10_000).contains("\"resourceCount\":1000");
        // It is remembered for a minute, a thousand of them: that must not cost the node its
        // memory.
        assertThat(many.about().first()).hasSizeLessThan(100);
        assertThat(many.sameness()).hasSizeLessThan(10_000);
        assertThat(denied("bob", "topic:" + "x".repeat(1 << 20)).sameness()).hasSizeLessThan(1_000);
    }

    @Test
    void repetitionsAreSummedUpOnceAMinute() {
        Repeats repeats = new Repeats();
        assertThat(repeats.isNews(denied("bob", "topic:a"), 0)).isTrue();
        assertThat(repeats.isNews(denied("bob", "topic:a"), 1)).isFalse();
        assertThat(repeats.isNews(denied("bob", "topic:a"), 2)).isFalse();
        assertThat(repeats.isNews(denied("bob", "topic:b"), 3)).isTrue();
        long minute = Repeats.INTERVAL.toNanos();
        assertThat(repeats.over(minute - 1)).isEmpty();
        assertThat(repeats.over(minute + 5)).singleElement().extracting("times").isEqualTo(2L);
        assertThat(repeats.isNews(denied("bob", "topic:a"), minute + 6)).isTrue();
    }

    @Test
    void successIsNotCountedAsARepeatOfAFailure() {
        List<String> lines = new ArrayList<>();
        AuditLog log = new AuditLog(new ManualClock(), lines::add);
        Caller caller = new Caller(new Principal("bob"), "10.0.0.7", "", "", "");

        for (String result : List.of("STALE_MEMBER_EPOCH", "OK", "OK")) {
            log.changedAgain(caller, "m", AclOperation.READ, List.of("group:g"), result);
        }
        log.close();

        assertThat(lines).hasSize(3);
        assertThat(lines.get(2)).contains("\"result\":\"OK\",\"repeated\":1");
    }

    @Test
    void oneCallersEventsAreBounded() {
        Repeats repeats = new Repeats();
        int written = 0;
        for (int i = 0; i < 5_000; i++) {
            written += repeats.isNews(denied("bob", "topic:" + i), 0) ? 1 : 0;
        }
        assertThat(written).isEqualTo(Repeats.CALLER_EVENTS_MAX);
        assertThat(repeats.takeLeftOut()).isEqualTo(5_000 - Repeats.CALLER_EVENTS_MAX);
        assertThat(repeats.over(Duration.ofMinutes(2).toNanos())).isEmpty();
        assertThat(repeats.isNews(denied("bob", "topic:x"), 0)).isTrue();
    }

    /** Who wants to do something unseen must not be able to fill the log with something else. */
    @Test
    void noiseOfOthersHidesNobody() {
        Repeats repeats = new Repeats();
        int strangers = 0;
        for (int i = 0; i < 5_000; i++) {
            AuditEvent stranger =
                    new AuditEvent(
                            Kind.UNAUTHENTICATED,
                            new Caller(Principal.ANONYMOUS, "2001:db8::" + i, "", "", ""),
                            "kq.v1.TopicService/DeleteTopic",
                            "",
                            Resources.of(List.of()),
                            "",
                            "UNAUTHENTICATED");
            strangers += repeats.isNews(stranger, 0) ? 1 : 0;
            boolean _ = repeats.isNews(denied("bob", "topic:" + i), 0);
        }
        assertThat(strangers).isEqualTo(Repeats.EVENTS_MAX);
        assertThat(repeats.isNews(denied("mallory", "topic:orders"), 0)).isTrue();
    }
}
