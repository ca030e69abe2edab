package io.kq.broker.request.admin;

import java.util.List;
import java.util.UUID;

/**
 * The result of creating one of many topics. The id and the counts are zero if the controller runs
 * a version that does not report them.
 *
 * @param topicId all zero if the topic was only validated
 * @param created false if the topic existed already, or was only validated
 */
public record CreationSummary(
        UUID topicId,
        boolean created,
        int partitionCount,
        int replicationFactor,
        List<String> warnings) {
    public CreationSummary {
        warnings = List.copyOf(warnings);
    }
}
