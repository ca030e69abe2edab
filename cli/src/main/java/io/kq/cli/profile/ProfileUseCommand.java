package io.kq.cli.profile;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.ClientSettings;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Profiles;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kq profile use}. */
@Command(
        customSynopsis = "kq profile use NAME",
        description = {
            "",
            "Select the profile of later commands. kq profile use default returns to the",
            "profile in client.properties, or to none."
        },
        footer = {"", "Examples:", "  kq profile use staging"})
public final class ProfileUseCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(paramLabel = "NAME", description = "The profile's name.")
    private String name = "";

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ProfileUseCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws IOException {
        try (Session session = Session.offline(shell, global, OutputFormat.TABLE)) {
            Profiles profiles = new Profiles(session.terminal().environment());
            profiles.use(name);
            session.terminal().println("Using profile " + name + ".");
            ClientSettings.variablesIn(session.terminal().environment())
                    .forEach(variable ->
                            session.warn(variable + " is set, and overrides the profile."));
        }
        return ExitCode.OK;
    }
}
