package io.kq.cli.transactions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq transactions describe} */
@Command(
        customSynopsis = "kq transactions describe --transactional-id ID [OPTIONS]",
        description = {
            "",
            "Show a transactional id, and the partitions and groups of its open transaction.",
            "(kafka-transactions describe)"
        },
        footer = {
            "",
            "Examples:",
            "  kq transactions describe --transactional-id billing-1",
            "  kq transactions describe --transactional-id billing-1 -o json"
        })
public final class TransactionsDescribeCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** Which id is described. */
    static final class Options {
        @Option(
                names = "--transactional-id",
                paramLabel = "ID",
                description = "The transactional id.")
        @Nullable String id;
    }

    public TransactionsDescribeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String id = options.id;
        if (id == null || id.isEmpty()) {
            throw CommandFailure.usage("--transactional-id is required")
                    .next("kq transactions list");
        }
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            new TransactionPrinter(session).describe(TransactionLookup.require(session, id));
        }
        return ExitCode.OK;
    }
}
