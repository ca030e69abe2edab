package io.kq.cli.users;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.UserNames;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kq users create}. */
@Command(
        customSynopsis = "kq users create NAME [OPTIONS]",
        description = {
            "",
            "Create a user who logs in with a password, by SCRAM or PLAIN. Only salted hashes",
            "are sent and stored. Give the user permissions with kq acls."
        },
        footer = {
            "",
            "Examples:",
            "  kq users create alice",
            "  kq users create billing --password-file billing.password"
        })
public final class UsersCreateCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(paramLabel = "NAME", description = "The user's name, without User: in front.")
    private String name = "";

    @ArgGroup(validate = false, heading = "%nPassword:%n", order = 1)
    private PasswordOptions password = new PasswordOptions();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public UsersCreateCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        List<ScramMechanism> mechanisms = password.mechanisms(List.of(ScramMechanism.values()));
        try (Session session = Session.open(shell, global, OutputFormat.values())) {
            if (Users.of(session).byName().containsKey(name)) {
                throw CommandFailure.local(
                                "USER_EXISTS", "User '" + name + "' already exists.", null)
                        .withExitCode(ExitCode.PRECONDITION)
                        .next("kq users update changes a password");
            }
            List<ScramCredential> credentials = password.credentials(session, mechanisms);
            session.await(
                    session.admin().alterScramCredentials(name, credentials, List.of(), false));
            UserNames.warnIfNotAscii(session, name);
            Users.printChange(session, "Created user " + name + ".", name, mechanisms);
        }
        return ExitCode.OK;
    }
}
