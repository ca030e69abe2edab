package io.kq.broker.share;

import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A share partition that this node leads, for metrics and health.
 *
 * @param counted the totals since it was loaded
 * @param deadLetterProblem why its dead letters keep failing, if they do
 * @param stall why a limit keeps it from delivering new records, if one does
 * @param oldestAge the age of its oldest unfinished record; zero if there is none or it is not
 *     known
 */
public record ShareReport(
        String groupId,
        TopicPartition partition,
        ShareBacklog backlog,
        ShareTotals counted,
        Optional<String> deadLetterProblem,
        Optional<String> stall,
        Duration oldestAge,
        List<ShareNotice> notices) {

    public ShareReport(
            String groupId,
            TopicPartition partition,
            ShareBacklog backlog,
            ShareTotals counted,
            Optional<String> deadLetterProblem,
            Optional<String> stall) {
        this(
                groupId,
                partition,
                backlog,
                counted,
                deadLetterProblem,
                stall,
                Duration.ZERO,
                List.of());
    }

    ShareReport withAge(Duration age) {
        return new ShareReport(
                groupId, partition, backlog, counted, deadLetterProblem, stall, age, notices);
    }
}
