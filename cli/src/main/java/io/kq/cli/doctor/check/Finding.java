package io.kq.cli.doctor.check;

import io.kq.client.admin.HealthReport;
import java.util.List;

/**
 * One thing that is wrong.
 *
 * @param problem what is so, in one sentence
 * @param meaning why it matters, in one or two
 * @param next what to do, the first thing first; a line that begins with {@code kq} is a command
 * @param code the health model's name for it; empty for what only the doctor looks at
 */
public record Finding(
        Severity severity, String problem, String meaning, List<String> next, String code) {

    public Finding {
        next = List.copyOf(next);
    }

    Finding(Severity severity, String problem, String meaning, List<String> next) {
        this(severity, problem, meaning, next, "");
    }

    /** A finding of the cluster's health model. */
    public static Finding of(HealthReport.Finding found) {
        Severity severity =
                switch (found.severity()) {
                    case CRITICAL -> Severity.CRITICAL;
                    case WARNING -> Severity.WARNING;
                    case NOTE -> Severity.NOTE;
                };
        return new Finding(
                severity, found.problem(), found.impact(), found.nextSteps(), found.code());
    }

    static Finding critical(String problem, String meaning, String... next) {
        return new Finding(Severity.CRITICAL, problem, meaning, List.of(next));
    }

    static Finding warning(String problem, String meaning, String... next) {
        return new Finding(Severity.WARNING, problem, meaning, List.of(next));
    }

    static Finding note(String problem, String meaning, String... next) {
        return new Finding(Severity.NOTE, problem, meaning, List.of(next));
    }
}
