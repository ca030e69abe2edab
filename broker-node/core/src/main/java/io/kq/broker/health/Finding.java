package io.kq.broker.health;

import java.util.List;

/**
 * One thing that is wrong.
 *
 * @param count how many nodes, shards, partitions, topics, directories or codecs it affects
 * @param problem what is wrong, in one sentence
 * @param impact the cause, where it is known, and what it means for clients
 * @param nextSteps most useful first; a step that starts with {@code kq} is a command
 */
public record Finding(
        FindingKind kind, int count, String problem, String impact, List<String> nextSteps) {

    public Finding {
        nextSteps = List.copyOf(nextSteps);
    }

    static Finding of(
            FindingKind kind, int count, String problem, String impact, String... nextSteps) {
        return new Finding(kind, count, problem, impact, List.of(nextSteps));
    }

    /** False for advice. */
    public boolean isProblem() {
        return kind.severity() != FindingKind.Severity.NOTE;
    }
}
