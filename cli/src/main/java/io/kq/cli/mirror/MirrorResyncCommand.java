package io.kq.cli.mirror;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Shell;
import io.kq.protocol.mirror.MirrorCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kq mirror resync} */
@Command(
        customSynopsis = "kq mirror resync NAME [OPTIONS]",
        description = {
            "",
            "Delete this cluster's copy of a topic, and copy it again. The copy may have",
            "records that the source has lost, so save those first. On a terminal, the",
            "command asks first."
        },
        footer = {
            "",
            "Examples:",
            "  kq mirror resync old --topic orders",
            "  kq mirror resync old --topic orders --no-input"
        })
public final class MirrorResyncCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    static final class Options {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "The topic. Repeatable.")
        List<String> topics = new ArrayList<>();
    }

    public MirrorResyncCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (options.topics.isEmpty()) {
            throw CommandFailure.usage("--topic is missing");
        }
        return MirrorRun.run(shell, arguments, new MirrorCommand.Resync(options.topics));
    }
}
