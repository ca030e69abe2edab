package io.kq.cli.doctor.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.survey.Deadline;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.runtime.Threads;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * Has everything found out at once, and waits for it no longer than a minute. What is not there by
 * then has a reason in its place. One thread asks; the answers come on others.
 */
final class Inquiry {

    private static final Duration TIME_MAX = Duration.ofMinutes(1);

    /** Where there are very many topics or groups, some of them are better than none in time. */
    private static final Duration PRINTING_MAX = Duration.ofSeconds(30);

    private static final int TEXT_BYTES_MAX = 8 << 20;
    private static final int THREADS = 16;
    private static final int WAITING_MAX = 10_000;

    private final Shell shell;
    private final CommandRunner runner;
    private final Deadline end;
    private final Deadline printing;
    private final ExecutorService threads = Threads.bounded("kq-bundle", THREADS, WAITING_MAX);
    private final List<Asked> asked = new ArrayList<>();

    private record Asked(String name, String source, CompletableFuture<Piece> answer) {}

    Inquiry(Shell shell, CommandRunner runner) {
        this.shell = shell;
        this.runner = runner;
        this.end = Deadline.in(TIME_MAX, shell.terminal().clock());
        this.printing = Deadline.in(PRINTING_MAX, shell.terminal().clock());
    }

    ExecutorService threads() {
        return threads;
    }

    /** Waits for something that others depend on. */
    <T> Learned<T> await(CompletableFuture<T> answer) {
        return end.await(answer);
    }

    /** One more file, whose text is on its way. */
    void add(String name, String source, CompletableFuture<Piece> answer) {
        asked.add(new Asked(name, source, answer));
    }

    /** One more file, which takes a thread to get. */
    void add(String name, String source, Supplier<Piece> answer) {
        add(name, source, CompletableFuture.supplyAsync(answer, threads));
    }

    /**
     * One more file, with what a command prints.
     *
     * @param more words that belong to this run, and are not told
     */
    void add(String name, String command, List<String> more) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(more);
        add(name, "kq " + command, () -> run(words));
    }

    private Piece run(List<String> words) {
        Terminal terminal = shell.terminal();
        BoundedText out = new BoundedText(TEXT_BYTES_MAX, () -> printing.left().isZero());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Terminal own =
                new Terminal(
                        InputStream.nullInputStream(),
                        out,
                        errors,
                        Terminal.Tty.NONE,
                        terminal.environment(),
                        terminal.clock(),
                        terminal.interrupts());
        int _ = runner.run(new Shell(own, shell.clients()), words);
        String problem =
                errors.toString(UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("error: "))
                        .map(line -> line.substring("error: ".length()))
                        .findFirst()
                        .orElse("");
        return new Piece(out.text(), out.isCut() ? "the output was truncated" : problem);
    }

    /** All files, in the order in which they were asked for. */
    List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        for (Asked one : asked) {
            Learned<Piece> piece = end.await(one.answer());
            parts.add(
                    new Part(
                            one.name(),
                            one.source(),
                            piece.value().orElseGet(() -> Piece.missing(piece.problem()))));
        }
        threads.shutdown();
        return parts;
    }
}
