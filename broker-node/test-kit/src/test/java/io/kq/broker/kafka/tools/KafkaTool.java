package io.kq.broker.kafka.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.internals.Exit;

/** Runs one of Kafka's command-line tools in this JVM, as its start script would. */
public final class KafkaTool {

    private KafkaTool() {}

    /** A tool's main method. */
    public interface Main {
        void run(String[] arguments) throws Exception;
    }

    /** Runs the tool, requires exit code 0, and returns the lines it printed with single spaces. */
    public static List<String> run(Main main, String arguments, String input) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        AtomicReference<Integer> exitCode = new AtomicReference<>();
        List<Runnable> shutdownHooks = new ArrayList<>();
        InputStream in = System.in;
        PrintStream out = System.out;
        // The procedure returns instead of throwing, because the tools catch Throwable.
        Exit.setExitProcedure((code, message) -> exitCode.compareAndSet(null, code));
        Exit.setShutdownHookAdder((name, hook) -> shutdownHooks.add(hook));
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            main.run(arguments.split(" ", -1));
            shutdownHooks.forEach(Runnable::run);
        } finally {
            System.setOut(out);
            System.setIn(in);
            Exit.resetShutdownHookAdder();
            Exit.resetExitProcedure();
        }
        String printed = output.toString(UTF_8);
        assertThat(exitCode.get())
                .as("exit code of %s, which printed:%n%s", arguments, printed)
                .isIn(null, 0);
        return printed.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
