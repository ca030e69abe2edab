package io.kq.broker.health;

import io.kq.broker.share.ShareReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A share group whose dead letters a node keeps failing to write. */
public record DeadLetterFailure(String groupId, long recordCount, String reason) {

    /** Bounds the size of a report. */
    private static final int GROUPS_MAX = 100;

    /** One for each such group among the share partitions of a node. */
    static List<DeadLetterFailure> of(List<ShareReport> shares) {
        Stream<DeadLetterFailure> failures =
                shares.stream()
                        .flatMap(
                                one ->
                                        one.deadLetterProblem().stream()
                                                .map(
                                                        why ->
                                                                new DeadLetterFailure(
                                                                        one.groupId(),
                                                                        one.backlog().archiving(),
                                                                        why)));
        return byGroup(failures).limit(GROUPS_MAX).toList();
    }

    /** One finding for each group, however many nodes report it. */
    static List<Finding> findings(Collection<NodeReport> reports) {
        return byGroup(reports.stream().flatMap(report -> report.deadLetterFailures().stream()))
                .map(DeadLetterFailure::finding)
                .toList();
    }

    private static Stream<DeadLetterFailure> byGroup(Stream<DeadLetterFailure> failures) {
        Map<String, DeadLetterFailure> merged = new TreeMap<>();
        failures.forEach(
                one ->
                        merged.merge(
                                one.groupId,
                                one,
                                (a, b) ->
                                        new DeadLetterFailure(
                                                a.groupId,
                                                a.recordCount + b.recordCount,
                                                a.reason)));
        return merged.values().stream();
    }

    private Finding finding() {
        return Finding.of(
                FindingKind.DEAD_LETTERS_FAILING,
                1,
                "The dead letters of share group '"
                        + groupId
                        + "' cannot be written ("
                        + recordCount
                        + " waiting): "
                        + reason,
                "No record is dropped, and the writes are retried. The waiting records count"
                    + " towards share.partition.max.record.locks, at which their partition delivers"
                    + " no new records.",
                "create or repair the topic that the group's errors.deadletterqueue.topic.name"
                        + " names");
    }
}
