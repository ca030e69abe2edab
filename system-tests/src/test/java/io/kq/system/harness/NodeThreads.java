package io.kq.system.harness;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.kq.runtime.Bugs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The threads of a node in the test's JVM. All such nodes share the loggers, but a thread inherits
 * its creator's group, so the group tells whose log a line belongs in. A pool that the whole JVM
 * shares logs for the node that made its thread. Any thread.
 */
final class NodeThreads extends ThreadGroup {

    private static final Logger ROOT = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

    static {
        if (ROOT.iteratorForAppenders().next()
                instanceof OutputStreamAppender<ILoggingEvent> console) {
            console.addFilter(new ToNodeLog(console.getEncoder()));
        }
    }

    private final Path log;

    NodeThreads(String name, Path log) {
        super(name);
        this.log = log;
    }

    /** As in a node process. Ratis lets its own threads die of exceptions when it closes. */
    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        String what = "Uncaught exception thread=" + thread.getName();
        boolean inKq =
                Stream.of(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().startsWith("io.kq."));
        if (!inKq || !Bugs.reportIfBug(what, failure)) {
            ROOT.error(what, failure);
        }
    }

    /** Diverts the lines of a node's threads from the test's output to that node's log. */
    private static final class ToNodeLog extends Filter<ILoggingEvent> {

        private final Encoder<ILoggingEvent> encoder;

        ToNodeLog(Encoder<ILoggingEvent> encoder) {
            this.encoder = encoder;
        }

        @Override
        public FilterReply decide(ILoggingEvent event) {
            ThreadGroup group = Thread.currentThread().getThreadGroup();
            // Ratis makes subgroups.
            while (group != null && !(group instanceof NodeThreads)) {
                group = group.getParent();
            }
            if (!(group instanceof NodeThreads node)) {
                return FilterReply.NEUTRAL;
            }
            try {
                Files.write(node.log, encoder.encode(event), StandardOpenOption.APPEND);
                return FilterReply.DENY;
            } catch (IOException e) {
                // A shared thread has outlived the test's directory.
                return FilterReply.NEUTRAL;
            }
        }
    }
}
