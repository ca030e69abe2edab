package io.kq.cli.schemas;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq schemas import}. */
@Command(
        customSynopsis = "kq schemas import --from URL [OPTIONS]",
        description = {
            "",
            "Copy a Confluent-compatible registry with its ids, versions, soft-deleted",
            "versions and compatibility levels. The source is only read. If the import",
            "fails, kq stays in IMPORT mode, and the same command continues it."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas import --from http://localhost:8081 --dry-run",
            "  kq schemas import --from https://sr.example.com --from-credentials sr.txt"
        })
public final class SchemasImportCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** The source. */
    static final class Options {
        @Option(names = "--from", paramLabel = "URL", description = "The registry to copy.")
        @Nullable String url;

        @Option(
                names = "--from-credentials",
                paramLabel = "FILE",
                description = "A file with USER:PASSWORD, or with a bearer token.")
        @Nullable Path credentials;

        @Option(
                names = "--from-ca",
                paramLabel = "FILE",
                description = "The source's CA certificates, in PEM format.")
        @Nullable Path ca;

        @Option(names = "--force", description = "Import although kq already has schemas.")
        boolean force;

        @Option(names = "--dry-run", description = "Only read the source.")
        boolean dryRun;
    }

    public SchemasImportCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        SourceRegistry source =
                new SourceRegistry(
                        Arguments.required("--from", options.url),
                        Optional.ofNullable(options.credentials),
                        Optional.ofNullable(options.ca));
        try (Session session = Arguments.open(shell, global)) {
            RegistryCopy copy = RegistryCopy.read(source, session::notice);
            if (!options.dryRun) {
                copy.write(session, options.force);
            }
            session.terminal()
                    .println(
                            session.format().isJson()
                                    ? new JsonText()
                                            .beginObject()
                                            .name("subjects")
                                            .value(copy.subjectCount())
                                            .name("versions")
                                            .value(copy.versionCount())
                                            .name("dryRun")
                                            .value(options.dryRun)
                                            .endObject()
                                            .toString()
                                    : (options.dryRun ? "Would import " : "Imported ")
                                            + copy.versionCount()
                                            + " version(s) of "
                                            + copy.subjectCount()
                                            + " subject(s).");
        }
        return ExitCode.OK;
    }
}
