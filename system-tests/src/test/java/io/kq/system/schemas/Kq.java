package io.kq.system.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.cli.KqCommand;
import io.kq.cli.shell.Clients;
import io.kq.cli.shell.Interrupts;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.runtime.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;

/** Runs {@code kq} in this JVM. In input and output, single quotes stand for double ones. */
record Kq(String bootstrap) {

    /** Words are separated by blanks. */
    Result run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Interrupts interrupts = Interrupts.manual();
        Terminal terminal =
                new Terminal(
                        new ByteArrayInputStream(input.replace('\'', '"').getBytes(UTF_8)),
                        out,
                        err,
                        Terminal.Tty.NONE,
                        Map.of("KQ_BOOTSTRAP_SERVER", bootstrap),
                        Clock.system(),
                        interrupts);
        int exitCode =
                new KqCommand(new Shell(terminal, Clients.real()))
                        .run(List.of(line.split(" ", -1)));
        interrupts.commandEnded();
        return new Result(exitCode, out.toString(UTF_8).replace('"', '\''), err.toString(UTF_8));
    }

    /** The output of a command that must succeed. */
    @CanIgnoreReturnValue
    String ok(String line, String input) {
        Result result = run(line, input);
        assertThat(result.exitCode()).as(line + "\n" + result.err()).isZero();
        return result.out();
    }

    @CanIgnoreReturnValue
    String ok(String line) {
        return ok(line, "");
    }

    /** What a command came to. */
    record Result(int exitCode, String out, String err) {}
}
