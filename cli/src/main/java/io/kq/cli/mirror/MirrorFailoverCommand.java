package io.kq.cli.mirror;

import io.kq.cli.shell.Shell;
import io.kq.protocol.mirror.MirrorCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kq mirror failover} */
@Command(
        customSynopsis = "kq mirror failover NAME [OPTIONS]",
        description = {
            "",
            "Make the topics writable without the source, and abort their open",
            "transactions. Prints the last known lag: those records are missing. On a",
            "terminal, the command asks first."
        },
        footer = {
            "",
            "Examples:",
            "  kq mirror failover east",
            "  kq mirror failover east --topic orders"
        })
public final class MirrorFailoverCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private CutoverOptions options = new CutoverOptions();

    public MirrorFailoverCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return MirrorRun.run(
                shell, arguments, new MirrorCommand.Failover(options.topics, options.timeout()));
    }
}
