package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one call of {@link ShareGroups#redrive} did.
 *
 * @param topic the dead-letter topic
 * @param skipped why each skipped dead letter could not be sent back
 * @param more whether it ended before {@code ends}
 * @param ends for the next call
 * @param failure why it stopped. Unless that is definite, the next call may repeat records
 */
public record RedriveStep(
        String topic,
        int sentCount,
        List<RejectedException> skipped,
        boolean more,
        Map<Integer, Long> ends,
        Optional<RejectedException> failure) {

    /** Whether {@code skipFailed} would pass over the dead letter at which a redrive stopped. */
    public static boolean isSkippable(RejectedException failure) {
        return Boolean.parseBoolean(failure.metadata().get("skippable"));
    }
}
