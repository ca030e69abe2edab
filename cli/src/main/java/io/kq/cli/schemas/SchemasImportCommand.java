package io.kq.cli.schemas;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.TextFile;
import io.kq.schema.copy.ImportPlan;
import io.kq.schema.copy.ImportProblem;
import io.kq.schema.copy.RegistryCopy;
import io.kq.schema.copy.RegistryException;
import io.kq.schema.copy.SourceRegistry;
import io.kq.schema.copy.TargetRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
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
            "versions and compatibility levels. The source is only read. Everything is",
            "checked before anything is written. If the import is interrupted, kq stays in",
            "IMPORT mode, and the same command continues it."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas import --from http://localhost:8081 --dry-run",
            "  kq schemas import --from http://localhost:8081 --exclude 'test-.*'",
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

        @Option(
                names = "--exclude",
                paramLabel = "SUBJECT",
                description = "Leave out a subject: its name, or a regular expression. Repeatable.")
        List<String> excluded = new ArrayList<>();

        @Option(
                names = "--skip-failed",
                description = "Leave out what cannot be imported, and copy the rest.")
        boolean skipFailed;

        @Option(names = "--dry-run", description = "List all that would fail, and change nothing.")
        boolean dryRun;
    }

    public SchemasImportCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String url = Arguments.required("--from", options.url);
        if (!SourceRegistry.isPlainHttp(url)) {
            throw CommandFailure.usage(
                    "--from must be an http:// or https:// URL without credentials or a query");
        }
        try {
            return copy(
                    new SourceRegistry(
                            url,
                            Optional.ofNullable(options.credentials)
                                    .map(SchemasImportCommand::secret),
                            Optional.ofNullable(options.ca)));
        } catch (RegistryException e) {
            String message = String.valueOf(e.getMessage());
            CommandFailure failed = CommandFailure.local("SOURCE_FAILED", message, null);
            throw switch (e.kind()) {
                case UNREADABLE_FILE -> CommandFailure.local("UNREADABLE_FILE", message, e);
                case UNREACHABLE -> failed.withExitCode(ExitCode.UNREACHABLE);
                case DENIED -> failed.withExitCode(ExitCode.AUTH);
                case UNAVAILABLE, FAILED -> failed;
            };
        }
    }

    private static String secret(Path file) {
        try {
            return TextFile.read(file).onlyLine("USER:PASSWORD or a token");
        } catch (IOException e) {
            throw CommandFailure.local(
                    "UNREADABLE_FILE", "cannot read " + file + ": " + FileProblem.of(e), e);
        }
    }

    private int copy(SourceRegistry source) {
        Predicate<String> exclusion = exclusion();
        try (Session session = Arguments.open(shell, global)) {
            RegistryCopy copy = RegistryCopy.read(source, exclusion, session::notice);
            TargetRegistry target = target(session);
            ImportPlan plan = ImportPlan.of(copy.versions(), target);
            List<ImportProblem> problems = new ArrayList<>(copy.problems());
            problems.addAll(plan.problems());
            problems.sort(
                    Comparator.comparing(ImportProblem::subject)
                            .thenComparingInt(ImportProblem::version));
            boolean needsForce = target.needsForce() && !options.force;
            if (needsForce && options.dryRun) {
                // Scripts check a source with a dry run, and pass --force only to the import.
                session.notice("WARNING: kq already has schemas, so the import needs --force.");
            }
            Optional<CommandFailure> refusal = refusal(problems, needsForce && !options.dryRun);
            boolean writes = !options.dryRun && refusal.isEmpty();
            if (writes) {
                new ImportWriter(session).write(plan, copy.configs(), options.force);
            }
            if (session.format().isJson()) {
                printJson(session, plan, copy, problems, writes);
            } else {
                printText(session, plan, copy, problems, writes);
            }
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            if (!problems.isEmpty() || !copy.excluded().isEmpty()) {
                session.notice(
                        "WARNING: kq may give the ids of the schemas that are left out to others,"
                                + " so do not copy records that use them.");
            }
        }
        return ExitCode.OK;
    }

    private Predicate<String> exclusion() {
        List<Pattern> patterns = new ArrayList<>();
        for (String text : options.excluded) {
            try {
                patterns.add(Pattern.compile(text));
            } catch (PatternSyntaxException e) {
                // It can still be a subject's name.
                patterns.add(Pattern.compile(text, Pattern.LITERAL));
            }
        }
        return subject ->
                options.excluded.contains(subject)
                        || patterns.stream().anyMatch(one -> one.matcher(subject).matches());
    }

    /** A dry run needs no cluster, and an import no permission to read the whole registry. */
    private TargetRegistry target(Session session) {
        try {
            return new TargetRegistry(session.await(session.admin().schemas().export()));
        } catch (RejectedException rejection) {
            if (!options.dryRun && rejection.code() != ErrorCode.PERMISSION_DENIED) {
                throw rejection;
            }
            session.notice(
                    "WARNING: Conflicts with the schemas in kq were not checked: "
                            + rejection.getMessage());
            return new TargetRegistry(List.of());
        }
    }

    private Optional<CommandFailure> refusal(List<ImportProblem> problems, boolean needsForce) {
        boolean fails = !problems.isEmpty() && !options.skipFailed;
        if (!needsForce && !fails) {
            return Optional.empty();
        }
        CommandFailure failure =
                CommandFailure.of(
                        needsForce ? ErrorCode.SCHEMA_CONFLICT : ErrorCode.INVALID_SCHEMA,
                        (needsForce ? "kq already has schemas. " : "")
                                + (fails
                                        ? problems.size()
                                                + " subject(s) or version(s) cannot be imported. "
                                        : "")
                                + "Nothing was changed.");
        if (needsForce) {
            failure.next(ImportWriter.FORCE);
        }
        if (fails) {
            failure.next(
                    "add --skip-failed to copy the rest, or leave subjects out with --exclude");
        }
        return Optional.of(failure);
    }

    private static long subjectCount(ImportPlan plan) {
        return plan.versions().stream().map(SchemaVersion::subject).distinct().count();
    }

    private void printText(
            Session session,
            ImportPlan plan,
            RegistryCopy copy,
            List<ImportProblem> problems,
            boolean written) {
        String verb = written ? "Skipped " : options.skipFailed ? "Would skip " : "Cannot import ";
        problems.forEach(problem -> session.terminal().println(verb + problem));
        if (!copy.excluded().isEmpty()) {
            session.terminal().println("Excluded " + copy.excluded().size() + " subject(s).");
        }
        if (written || options.dryRun) {
            session.terminal()
                    .println(
                            (written ? "Imported " : "Would import ")
                                    + plan.versions().size()
                                    + " version(s) of "
                                    + subjectCount(plan)
                                    + " subject(s).");
        }
    }

    private void printJson(
            Session session,
            ImportPlan plan,
            RegistryCopy copy,
            List<ImportProblem> problems,
            boolean written) {
        boolean counts = written || options.dryRun;
        JsonText json = new JsonText().beginObject();
        json.name("subjects").value(counts ? subjectCount(plan) : 0);
        json.name("versions").value(counts ? plan.versions().size() : 0);
        json.name("dryRun").value(options.dryRun);
        json.name("excluded").array(copy.excluded(), json::value);
        json.name("problems")
                .array(
                        problems,
                        problem ->
                                json.beginObject()
                                        .name("subject")
                                        .value(problem.subject())
                                        .name("version")
                                        .value(problem.version())
                                        .name("reason")
                                        .value(problem.reason())
                                        .endObject());
        session.terminal().println(json.endObject().toString());
    }
}
