package io.kq.cli.inspect;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kq inspect}: segments, batches and records of a data directory. Names no class of the log
 * store itself: those are loaded with {@link InspectRun}, when the command runs.
 */
@Command(
        customSynopsis = "kq inspect DATA_DIRECTORY [OPTIONS]",
        description = {
            "",
            "Show the partitions stored in a node's data directory. --topic adds leader",
            "epochs, producers, segment files and batches; --records adds each record.",
            "Read-only; works whether or not the node is running. (kafka-dump-log)"
        },
        footer = {
            "",
            "Examples:",
            "  kq inspect kq-data/node-0",
            "  kq inspect kq-data/node-0 --topic first_topic --partition 0",
            "  kq inspect kq-data/node-0 --topic first_topic --records",
            "  kq inspect kq-data/node-0/partitions/ID-0.kept --records",
            "  kq inspect kq-data/node-0 --verify        (exit 10: something is damaged)",
            "",
            "Only corrupt records count as damage. Problems in what a node can rebuild from",
            "them (index, producer snapshots, checkpoint, names) are warnings."
        })
public final class InspectCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(
            paramLabel = "DATA_DIRECTORY",
            arity = "0..1",
            description = "One of the node's data.dirs, or one log's directory.")
    private @Nullable String directory;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What is shown. */
    static final class Options {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "Only this topic, by name or id; with its segments and batches.")
        @Nullable String topic;

        @Option(names = "--partition", paramLabel = "N", description = "Only this partition.")
        @Nullable Integer partition;

        @Option(
                names = "--segment",
                paramLabel = "OFFSET",
                description = "Only the segment that starts at this offset.")
        @Nullable Long segment;

        @Option(names = "--records", description = "Also show the records of each batch.")
        boolean records;

        @Option(names = "--index", description = "Also show the index entries.")
        boolean index;

        @Option(names = "--verify", description = "Verify every byte; exit 10 if data is damaged.")
        boolean verify;
    }

    public InspectCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (directory == null) {
            throw CommandFailure.usage("a data directory is required (one of the node's data.dirs)")
                    .next("kq inspect --help");
        }
        if (options.verify && (options.records || options.index || options.segment != null)) {
            throw CommandFailure.usage(
                    "--verify cannot be combined with --records, --index or --segment");
        }
        try (Session session =
                Session.open(
                        shell,
                        global,
                        OutputFormat.TABLE,
                        OutputFormat.WIDE,
                        OutputFormat.JSON,
                        OutputFormat.JSONL)) {
            return InspectRun.run(session, Path.of(directory), options);
        } catch (NoClassDefFoundError e) {
            throw CommandFailure.local(
                            "NOT_INSTALLED",
                            "the log store is not on the class path of this process",
                            e)
                    .next("run it through the kq launcher");
        }
    }
}
