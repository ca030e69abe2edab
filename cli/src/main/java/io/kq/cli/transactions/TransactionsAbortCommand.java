package io.kq.cli.transactions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq transactions abort} */
@Command(
        customSynopsis = "kq transactions abort --transactional-id ID | --topic T ... [OPTIONS]",
        description = {
            "",
            "Abort an open transaction in all its partitions and groups, as its timeout",
            "would. Its producer gets an error. On a terminal, the command asks first.",
            "",
            "With --topic, --partition and --start-offset, abort a hanging transaction in",
            "one partition: one that no coordinator knows. kq doctor finds those.",
            "(kafka-transactions abort)"
        },
        footer = {
            "",
            "Examples:",
            "  kq transactions abort --transactional-id billing-1",
            "  kq transactions abort --topic invoices --partition 0 --start-offset 42"
        })
public final class TransactionsAbortCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** Which transaction is aborted. */
    static final class Options {
        @Option(
                names = "--transactional-id",
                paramLabel = "ID",
                description = "The transactional id.")
        @Nullable String id;

        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "The topic of a hanging transaction.")
        @Nullable String topic;

        @Option(names = "--partition", paramLabel = "N", description = "Its partition.")
        @Nullable Integer partition;

        @Option(names = "--start-offset", paramLabel = "O", description = "Its first offset.")
        @Nullable Long startOffset;
    }

    public TransactionsAbortCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String id = options.id;
        String topic = options.topic;
        Integer index = options.partition;
        Long startOffset = options.startOffset;
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            if (id != null
                    && !id.isEmpty()
                    && topic == null
                    && index == null
                    && startOffset == null) {
                abort(session, id);
            } else if (id == null && topic != null && index != null && startOffset != null) {
                if (index < 0) {
                    throw CommandFailure.usage("--partition must not be negative");
                }
                abortHanging(session, new TopicPartition(topic, index), startOffset);
            } else {
                throw CommandFailure.usage(
                                "give either --transactional-id, or --topic, --partition and"
                                        + " --start-offset")
                        .next("kq transactions list --open");
            }
        }
        return ExitCode.OK;
    }

    private static void abort(Session session, String id) {
        TransactionListing.State state = TransactionLookup.require(session, id).listing().state();
        if (state == TransactionListing.State.ONGOING
                || state == TransactionListing.State.UNKNOWN) {
            confirm(session, "the open transaction of '" + id + "'");
        }
        try {
            session.await(session.admin().abortTransaction(id));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.INVALID_TXN_STATE) {
                throw CommandFailure.from(e).next("kq transactions list --open");
            }
            throw e;
        }
        if (session.format().isJson()) {
            JsonText json = new JsonText().beginObject().name("transactionalId").value(id);
            session.terminal().println(json.name("aborted").value(true).endObject().toString());
        } else {
            session.terminal().println("The transaction of '" + id + "' is aborted.");
        }
    }

    private static void abortHanging(Session session, TopicPartition partition, long startOffset) {
        String where = "at offset " + startOffset + " of " + partition;
        ProducerDescription producer =
                session.await(TransactionLookup.openAt(session.admin(), partition, startOffset))
                        .orElseThrow(() ->
                                CommandFailure.of(
                                                ErrorCode.INVALID_TXN_STATE,
                                                "No open transaction starts " + where + ".")
                                        .next(
                                                "kq describe-producers --topic "
                                                        + partition.topic()
                                                        + " --partition "
                                                        + partition.partition()));
        Optional<TransactionDescription> known =
                session.await(TransactionLookup.coordinated(session.admin(), producer));
        if (known.isPresent()) {
            String id = known.get().listing().transactionalId();
            throw CommandFailure.of(
                            ErrorCode.INVALID_TXN_STATE,
                            "The transaction "
                                    + where
                                    + " belongs to '"
                                    + id
                                    + "'. Aborting it in one partition would break its atomicity.")
                    .next(TransactionLookup.command("abort", id));
        }
        confirm(session, "the hanging transaction " + where);
        session.await(session.admin().abortHangingTransaction(producer));
        if (session.format().isJson()) {
            JsonText json = new JsonText().beginObject();
            json.name("topic").value(partition.topic());
            json.name("partition").value(partition.partition());
            json.name("startOffset").value(startOffset);
            json.name("producerId").value(producer.producerId());
            session.terminal().println(json.name("aborted").value(true).endObject().toString());
        } else {
            session.reportChange("The transaction " + where + " is aborted.");
        }
    }

    private static void confirm(Session session, String what) {
        Confirmation.require(session, "Abort " + what + "?", "Nothing was aborted.");
    }
}
