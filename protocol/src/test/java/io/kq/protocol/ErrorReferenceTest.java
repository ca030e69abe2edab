package io.kq.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** docs/reference/errors.md says what the code says. */
class ErrorReferenceTest {

    private static final String HEAD =
            """
            # Error codes

            Generated from `ErrorCode`; a test keeps this page current. A failed call reports its error in three ways: as
            `ErrorInfo` with the domain `kq.io` in `grpc-status-details-bin` (with `RetryInfo` if a retry can help), as the
            trailer `kq-reason` for clients that do not read status details, and as the canonical gRPC status. Within a
            stream, an error for one item is a `kq.v1.Error` and the stream stays open.

            `definite` (ErrorInfo metadata, trailer `kq-definite`, field of `kq.v1.Error`) is `true` if the request had no
            effect. If it is `false` the outcome is unknown: retry with the same sequence number or request id. The trailer
            `kq-leader` is `<leader id>@<host:port>` if the leader is known. Other details are metadata: `leader_id`,
            `leader_address`, `suggestion` (a similar name), `name`, `field`, `limit`, `log_start`, `log_end`, `diverged_at`,
            `retry_after_ms`.

            Retry: *no*, the same request cannot succeed; *back off*, retry after a delay; *refresh*, refresh the metadata to
            find the current leader, then retry.

            | reason | gRPC status | retry | meaning |
            |---|---|---|---|
            """;

    @Test
    void referenceIsWhatTheCodeSays() throws IOException {
        StringBuilder page = new StringBuilder(HEAD);
        for (ErrorCode code : ErrorCode.values()) {
            page.append("| `").append(code.name());
            page.append("` | ").append(code.status().name());
            page.append(" | ").append(retry(code));
            page.append(" | ").append(code.doc()).append(" |\n");
        }

        ReferencePage.assertEqual("errors.md", page.toString());
    }

    @Test
    void everyMeaningIsASentence() {
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(code.doc()).as(code.name()).matches("[A-Z][^|]*\\.");
            assertThat(code.name()).isEqualTo(code.name().toUpperCase(Locale.ROOT));
        }
    }

    private static String retry(ErrorCode code) {
        return switch (code.retry()) {
            case NEVER -> "no";
            case BACKOFF -> "back off";
            case REFRESH_METADATA -> "refresh";
        };
    }
}
