package io.kq.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs test classes from inside a test, to check what holds between and after them. */
public final class JUnitRun {

    private JUnitRun() {}

    /** Runs the classes in this order. Each must have tests, and all must pass. */
    public static void pass(Class<?>... classes) {
        for (Class<?> type : classes) {
            TestExecutionSummary summary = run(type);
            assertThat(failures(summary)).as(type.getSimpleName()).isEmpty();
            assertThat(summary.getTestsSucceededCount()).as(type.getSimpleName()).isPositive();
        }
    }

    public static List<Throwable> failures(Class<?> type) {
        return failures(run(type));
    }

    private static List<Throwable> failures(TestExecutionSummary summary) {
        List<Throwable> failures = new ArrayList<>();
        summary.getFailures().forEach(failure -> failures.add(failure.getException()));
        return failures;
    }

    private static TestExecutionSummary run(Class<?> type) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(type))
                                .build(),
                        listener);
        return listener.getSummary();
    }
}
