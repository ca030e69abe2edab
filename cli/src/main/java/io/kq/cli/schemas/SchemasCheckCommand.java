package io.kq.cli.schemas;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.schema.NewSchema;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq schemas check}. */
@Command(
        customSynopsis = "kq schemas check --subject S --file FILE [OPTIONS]",
        description = {
            "",
            "Check whether a schema could be registered. Changes nothing.",
            "The exit code is 0 if it is compatible, and 10 if it is not."
        },
        footer = {"", "Examples:", "  kq schemas check --subject orders-value --file order.avsc"})
public final class SchemasCheckCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nSchema:%n", order = 1)
    private SchemaOptions schema = new SchemaOptions();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 2)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What to compare with. */
    static final class Options {
        @Option(
                names = "--schema-version",
                paramLabel = "N",
                description = "Compare only with this version, or latest.")
        @Nullable String version;
    }

    public SchemasCheckCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        int version = Arguments.version(options.version, 0);
        NewSchema request = schema.read(shell.terminal());
        try (Session session = Arguments.open(shell, global)) {
            List<String> problems =
                    session.await(session.admin().schemas().check(request, version));
            if (session.format().isJson()) {
                JsonText json =
                        new JsonText().beginObject().name("compatible").value(problems.isEmpty());
                session.terminal()
                        .println(
                                json.name("problems")
                                        .array(problems, json::value)
                                        .endObject()
                                        .toString());
            } else {
                session.terminal().println(problems.isEmpty() ? "COMPATIBLE" : "INCOMPATIBLE");
                problems.forEach(problem -> session.terminal().println("  " + problem));
            }
            return problems.isEmpty() ? ExitCode.OK : ExitCode.UNHEALTHY;
        }
    }
}
