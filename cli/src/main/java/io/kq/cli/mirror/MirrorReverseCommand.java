package io.kq.cli.mirror;

import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kq mirror reverse} */
@Command(
        customSynopsis = "kq mirror reverse NAME [OPTIONS]",
        description = {
            "",
            "Run on the former source after a cutover. As create, but the topics that both",
            "clusters have become read-only here, and continue from their ends. A",
            "partition with records that the other cluster lacks stops, and keeps them."
        },
        footer = {"", "Examples:", "  kq mirror reverse new --dry-run", "  kq mirror reverse new"})
public final class MirrorReverseCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private SelectionOptions options = new SelectionOptions();

    public MirrorReverseCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return MirrorRun.run(shell, arguments, options.command(true));
    }
}
