package io.kq.broker.share;

import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.protocol.TopicPartition;
import java.util.Optional;

/**
 * A share partition that is loaded on this node, for metrics and health.
 *
 * @param counted since it was loaded
 * @param deadLetterProblem why its dead letters keep failing, if they do
 * @param stall why a limit keeps it from delivering new records, if one does
 */
public record ShareReport(
        String groupId,
        TopicPartition partition,
        ShareBacklog backlog,
        ShareTotals counted,
        Optional<String> deadLetterProblem,
        Optional<String> stall) {}
