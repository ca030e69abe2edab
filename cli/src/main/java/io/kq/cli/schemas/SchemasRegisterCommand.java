package io.kq.cli.schemas;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaVersion;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq schemas register}. */
@Command(
        customSynopsis = "kq schemas register --subject S --file FILE [OPTIONS]",
        description = {
            "",
            "Add a schema to a subject, if it is compatible with the subject's versions.",
            "Registering the same schema again changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas register --subject orders-value --file order.avsc",
            "  kq schemas register -s orders-value --file o.proto --reference a.proto=address"
        })
public final class SchemasRegisterCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nSchema:%n", order = 1)
    private SchemaOptions schema = new SchemaOptions();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public SchemasRegisterCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        NewSchema request = schema.read(shell.terminal());
        try (Session session = Arguments.open(shell, global)) {
            SchemaVersion version = session.await(session.admin().schemas().register(request));
            session.terminal()
                    .println(
                            session.format().isJson()
                                    ? new JsonText()
                                            .beginObject()
                                            .name("subject")
                                            .value(version.subject())
                                            .name("version")
                                            .value(version.version())
                                            .name("id")
                                            .value(version.id())
                                            .endObject()
                                            .toString()
                                    : "Schema "
                                            + version.id()
                                            + " is version "
                                            + version.version()
                                            + " of subject "
                                            + version.subject()
                                            + ".");
        }
        return ExitCode.OK;
    }
}
