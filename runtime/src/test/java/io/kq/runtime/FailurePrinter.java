package io.kq.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints each failure with its causes while Maven redirects the tests' output to files. Maven's own
 * summary has only the outermost message, which for a simulation is just the seed.
 */
public final class FailurePrinter implements TestExecutionListener {

    private static final String REDIRECTED = "kq.test.redirected";
    private static final String REPORTS = "kq.test.reports";

    /** Not System.err, which Maven redirects too. */
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

    private boolean enabled;

    /** Clears the property, because a test that runs JUnit itself may expect failures there. */
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        enabled = Boolean.parseBoolean(System.clearProperty(REDIRECTED));
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (enabled) {
            System.setProperty(REDIRECTED, "true");
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!enabled || result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        StringWriter trace = new StringWriter();
        result.getThrowable().ifPresent(e -> e.printStackTrace(new PrintWriter(trace)));
        CONSOLE.println(
                "FAILED "
                        + nameOf(test)
                        + "\n"
                        + trace
                        + "The output of each test class is in "
                        + System.getProperty(REPORTS)
                        + "/CLASS-output.txt");
    }

    private static String nameOf(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName() + "#" + test.getLegacyReportingName()
                : test.getLegacyReportingName();
    }
}
