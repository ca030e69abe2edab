package io.kq.cli.mirror;

import io.kq.cli.shell.GlobalOptions;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Parameters;

/** What every command on one mirror takes. */
final class MirrorArguments {

    @Parameters(paramLabel = "NAME", description = "The mirror.")
    String name = "";

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    GlobalOptions global = new GlobalOptions();
}
