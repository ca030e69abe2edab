package io.kq.cli.mirror;

import io.kq.cli.shell.Shell;
import io.kq.protocol.mirror.MirrorCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kq mirror pause} */
@Command(
        customSynopsis = "kq mirror pause NAME [OPTIONS]",
        description = {"", "Stop copying records and metadata. The topics stay read-only."},
        footer = {"", "Examples:", "  kq mirror pause old", "  kq mirror pause old -o json"})
public final class MirrorPauseCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    public MirrorPauseCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return MirrorRun.run(shell, arguments, new MirrorCommand.Pause());
    }
}
