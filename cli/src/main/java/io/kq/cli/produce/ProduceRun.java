package io.kq.cli.produce;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.produce.Acknowledgements.Refusal;
import io.kq.cli.produce.RecordFormat.UnreadableLineException;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordMetadata;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run: reads lines, sends records, and ends well only if each was acknowledged. A record that
 * the topic finds invalid fails alone. Any other refusal ends the reading, so that a broken pipe of
 * work is seen at its first break; a person who types goes on and is told at once. A signal ends
 * the reading too; what was read before it is still sent.
 */
final class ProduceRun {

    /**
     * What to do.
     *
     * @param partition -1: by key, else in turn
     * @param raw lines are bytes, not text
     * @param warnsOfBytes say if a line is not UTF-8
     * @param sync wait for each acknowledgement
     * @param autoCreate have the topic created if it is missing
     */
    record Plan(
            String topic,
            int partition,
            RecordFormat format,
            boolean raw,
            boolean warnsOfBytes,
            boolean sync,
            boolean autoCreate) {}

    private final Session session;
    private final Plan plan;
    private final Terminal terminal;
    private final boolean prompts;
    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final LineInput bytes;
    private final TextLines text;
    private volatile boolean stopping;
    private boolean bytesReported;

    /** The number of the last line that was read. */
    private long line;

    /** Whether a refusal ended the reading. */
    private boolean stoppedEarly;

    ProduceRun(Session session, Plan plan) {
        this.session = session;
        this.plan = plan;
        this.terminal = session.terminal();
        this.prompts = terminal.tty().in();
        this.bytes = new LineInput(terminal.in());
        this.text = new TextLines(bytes, session::warn);
    }

    void run() {
        ProducerConfig config = ProducerProperties.config(session);
        session.waiting().forTopic(plan.topic());
        try (KqProducer producer =
                        plan.autoCreate()
                                ? session.autoCreatingProducer(config)
                                : session.producer(config);
                SendWatch watch =
                        new SendWatch(session, producer, acknowledgements::acknowledged)) {
            checkTopic(producer);
            watch.start();
            terminal.interrupts().onInterrupt(() -> onInterrupt(producer));
            try {
                for (byte[] next = next(); next != null; next = next()) {
                    line++;
                    if (!plan.format().skips(next)) {
                        send(producer, line, plan.format().parse(next));
                        reportBytes(next);
                    }
                }
            } catch (UnreadableLineException e) {
                producer.flush();
                throw unreadable(line, e.message());
            } catch (IOException e) {
                producer.flush();
                throw unreadable(line + 1, String.valueOf(e.getMessage()));
            }
            producer.flush();
        }
        if (!terminal.interrupts().requested()) {
            requireAllAcknowledged();
        }
    }

    private byte @Nullable [] next() throws IOException {
        stoppedEarly = !prompts && acknowledgements.endsReading();
        if (stopping || stoppedEarly) {
            return null;
        }
        if (prompts) {
            terminal.errorText(">");
        }
        byte[] next = plan.raw() ? bytes.next() : text.next();
        if (next == null && prompts) {
            terminal.errorText("\n");
        }
        return next;
    }

    private void reportBytes(byte[] sent) {
        if (plan.warnsOfBytes() && !bytesReported && !TextLines.isUtf8(sent)) {
            bytesReported = true;
            session.warn(
                    "Line "
                            + line
                            + " is not UTF-8 text; its bytes are sent unchanged. Use --raw for"
                            + " binary records.");
        }
    }

    private void send(KqProducer producer, long line, ProducerRecord record) {
        CompletableFuture<RecordMetadata> sent = producer.send(record);
        acknowledgements.follow(line, sent);
        if (prompts) {
            tellOfFailure(line, sent);
        }
        if (plan.sync()) {
            awaitOne(sent);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void tellOfFailure(long line, CompletableFuture<RecordMetadata> sent) {
        sent.whenComplete((done, failure) -> {
            if (failure != null) {
                terminal.errorLine("error: line " + line + ": " + failure.getMessage());
            }
        });
    }

    private static void awaitOne(CompletableFuture<RecordMetadata> sent) {
        try {
            sent.get();
        } catch (ExecutionException e) {
            // Counted where all are.
        } catch (InterruptedException e) {
            throw CommandFailure.local("INTERRUPTED", "interrupted", e);
        }
    }

    /** Before the first prompt: a misspelt topic is seen before a line was typed in vain. */
    private void checkTopic(KqProducer producer) {
        int count;
        try {
            count = producer.partitionCount(plan.topic());
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.TOPIC_NOT_FOUND) {
                throw Explanation.noTopic(
                        session,
                        e,
                        plan.topic(),
                        "kq topics --create --topic " + plan.topic() + " --partitions 3");
            }
            throw e;
        }
        if (plan.partition() >= count) {
            throw CommandFailure.of(
                            ErrorCode.PARTITION_NOT_FOUND,
                            "Topic '"
                                    + plan.topic()
                                    + "' has no partition "
                                    + plan.partition()
                                    + ".")
                    .withDetail("partitions 0 to " + (count - 1) + " exist")
                    .next("omit --partition to partition by key, or round-robin without a key");
        }
    }

    private CommandFailure unreadable(long line, String problem) {
        long before = acknowledgements.sent();
        long acknowledged = acknowledgements.acknowledged();
        boolean all = acknowledged == before;
        String fate = acknowledged + (all ? "" : " of " + before);
        return CommandFailure.local("UNREADABLE_LINE", "line " + line + ": " + problem, null)
                .withDetail(fate + " earlier line(s) were acknowledged")
                .next(
                        all
                                ? "correct it, and send the rest of the input through tail -n +"
                                        + line
                                : "correct it; unacknowledged lines may be missing: "
                                        + refusedLines(0));
    }

    private void requireAllAcknowledged() {
        long missing = acknowledgements.sent() - acknowledgements.acknowledged();
        if (missing == 0) {
            return;
        }
        throw unacknowledged(missing);
    }

    private CommandFailure unacknowledged(long missing) {
        String count =
                missing + " of " + acknowledgements.sent() + " line(s) were not acknowledged";
        List<Refusal> refusals = acknowledgements.refusals();
        if (refusals.isEmpty()) {
            return Explanation.of(new RejectedException(ErrorCode.DEADLINE_EXCEEDED, count + "."))
                    .withExitCode(ExitCode.FAILED);
        }
        Refusal refusal = refusals.get(0);
        RejectedException reason = refusal.reason();
        CommandFailure failure =
                Explanation.of(
                                new RejectedException(
                                        reason.code(),
                                        count
                                                + "; line "
                                                + refusal.line()
                                                + ": "
                                                + reason.getMessage(),
                                        reason.definite(),
                                        reason.metadata()))
                        .withExitCode(ExitCode.FAILED);
        sizeAdvice(reason).ifPresent(advice -> failure.rewriteNext(step -> advice));
        if (refusals.size() > 1) {
            failure.next("also check " + refusedLines(1));
        }
        return stoppedEarly && bytes.mayHaveMore()
                ? failure.next("any lines after line " + line + " were not read")
                : failure;
    }

    /** For a record that is too large, if raising the topic's limit would not help. */
    private static Optional<String> sizeAdvice(RejectedException reason) {
        if (reason.code() != ErrorCode.MESSAGE_TOO_LARGE) {
            return Optional.empty();
        }
        if ("buffer.memory".equals(reason.metadata().get("setting"))) {
            return Optional.of(
                    "raise the buffer with --producer-property buffer.memory=67108864; the topic's"
                            + " max.message.bytes, at most 50MiB, must allow the record too");
        }
        return Integer.toString(MessageLimits.BATCH_BYTES_MAX)
                        .equals(reason.metadata().get("limit"))
                ? Optional.of("split the record: no topic accepts more than 50MiB")
                : Optional.empty();
    }

    private String refusedLines(int skipped) {
        List<Refusal> refusals = acknowledgements.refusals();
        long unnamed = acknowledgements.sent() - acknowledgements.acknowledged() - refusals.size();
        return refusals.stream()
                .skip(skipped)
                .map(refusal -> Long.toString(refusal.line()))
                .collect(
                        Collectors.joining(
                                ", ", "line ", unnamed > 0 ? " and " + unnamed + " more" : ""));
    }

    /** On the signal's thread: waits for what is on its way, but not for ever. */
    private void onInterrupt(KqProducer producer) {
        stopping = true;
        ExecutorService flusher = Threads.single("kq-flush");
        Future<?> flushed = flusher.submit(producer::flush);
        try {
            flushed.get(
                    session.settings().client().requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            session.trace("flush: " + e);
        } catch (InterruptedException e) {
            return;
        }
        long missing = acknowledgements.sent() - acknowledgements.acknowledged();
        if (missing > 0) {
            terminal.errorLine("error: " + unacknowledged(missing).message());
        }
    }
}
