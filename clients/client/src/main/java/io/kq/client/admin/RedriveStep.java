package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one call of {@link ShareGroups#redrive}.
 *
 * @param topic the dead-letter topic
 * @param skipped why each skipped dead letter could not be redriven
 * @param more whether the call ended before it reached {@code ends}
 * @param ends the end offsets to pass to the next call
 * @param failure why the redrive stopped. Unless the error is definite, the next call may repeat
 *     records
 */
public record RedriveStep(
        String topic,
        int sentCount,
        List<RejectedException> skipped,
        boolean more,
        Map<Integer, Long> ends,
        Optional<RejectedException> failure) {

    /** Whether {@code skipFailed} would skip the dead letter at which a redrive stopped. */
    public static boolean isSkippable(RejectedException failure) {
        return Boolean.parseBoolean(failure.metadata().get("skippable"));
    }
}
