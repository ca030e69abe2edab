package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ConfigResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kq configs}: describes or changes. Kafka's {@code kafka-configs}. */
@Command(
        customSynopsis = "kq configs --describe|--alter --entity-type TYPE [--entity-name X] [...]",
        description = {
            "",
            "Describe and alter topic and group configs, broker settings and client quotas.",
            "Dynamic broker settings apply at once; the others need a change to the config",
            "file and a restart.",
            "Values may have units: retention.ms=7d, segment.bytes=64MiB.",
            "Quotas apply per node: producer_byte_rate and consumer_byte_rate (bytes/s),",
            "request_percentage (of one thread), controller_mutation_rate (partitions/s),",
            "and for IP addresses connection_creation_rate (connections/s).",
            "A user's passwords are the configs SCRAM-SHA-256 and SCRAM-SHA-512.",
            "",
            "Examples:",
            "  kq configs --describe --topic first_topic --all",
            "  kq configs --alter --topic first_topic --add-config retention.ms=1h",
            "  kq configs --alter --topic first_topic --delete-config retention.ms",
            "  kq configs --describe --entity-type brokers --entity-name 0",
            "  kq configs --alter --entity-type brokers --entity-default \\",
            "      --add-config log.retention=3d",
            "  kq configs --alter --entity-type groups --entity-name billing \\",
            "      --add-config consumer.session.timeout.ms=60000",
            "  kq configs --alter --broker 0 --add-config logging.level=debug",
            "  kq configs --alter --user alice --add-config producer_byte_rate=10MiB",
            "  kq configs --alter --client-defaults --add-config consumer_byte_rate=50MiB",
            "  kq configs --alter --user bob --add-config 'SCRAM-SHA-256=[password=secret]'",
            "  kq configs --describe --entity-type users"
        })
public final class ConfigsCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nActions (choose one):%n", order = 1)
    private Action action = new Action();

    @ArgGroup(validate = false, heading = "%nEntity:%n", order = 2)
    private EntityOptions entity = new EntityOptions();

    @ArgGroup(validate = false, heading = "%nQuota entity:%n", order = 3)
    private QuotaOptions quotas = new QuotaOptions();

    @ArgGroup(validate = false, heading = "%nWith --alter:%n", order = 4)
    private ChangeOptions changes = new ChangeOptions();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    @Spec private @Nullable CommandSpec spec;

    /** The verbs. */
    static final class Action {
        @Option(names = "--describe", description = "Show the configs that are set.")
        boolean describe;

        @Option(names = "--all", description = "With --describe: the defaults too.")
        boolean all;

        @Option(names = "--alter", description = "Change the given configs and keep the others.")
        boolean alter;
    }

    public ConfigsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (action.describe == action.alter) {
            throw CommandFailure.usage("exactly one of --describe, --alter is required");
        }
        if (action.alter && action.all) {
            throw CommandFailure.usage("--all requires --describe");
        }
        if (action.describe && changes.isUsed()) {
            throw CommandFailure.usage(
                    "--add-config, --add-config-file, --delete-config and --dry-run require"
                            + " --alter");
        }
        Optional<QuotaChoice> clients = quotas.choice().or(() -> entity.quotas(isDefaultFirst()));
        if (clients.isPresent()) {
            return quotas(clients.get());
        }
        ConfigResource.Type type = entity.type();
        try (Session session = open()) {
            if (action.describe) {
                ConfigListing listing = new ConfigListing(session, action.all);
                session.showMetadata(() -> listing.print(entity.resources(session, type)));
            } else {
                new ConfigAlteration(session, changes).run(entity.resource(type));
            }
        }
        return ExitCode.OK;
    }

    private int quotas(QuotaChoice clients) {
        try (Session session = open()) {
            if (action.describe) {
                session.showMetadata(() -> new QuotaListing(session).print(clients));
            } else if (ScramAlteration.isMeant(changes)) {
                new ScramAlteration(session, changes).run(clients.entity());
            } else {
                // Kafka's tool puts --client before --user, and keeps the order of --entity-type.
                List<QuotaChoice.Part> parts = new ArrayList<>(clients.parts());
                if (quotas.choice().isPresent()) {
                    parts.sort(Comparator.comparing(QuotaChoice.Part::isUser));
                }
                new QuotaAlteration(session, changes)
                        .run(clients.entity(), new QuotaChoice(parts.subList(0, 1)).entity());
            }
        }
        return ExitCode.OK;
    }

    private Session open() {
        Session session = Session.open(shell, global, OutputFormat.values());
        changes.warnings().forEach(session::warn);
        return session;
    }

    /** Names belong to types in the order in which they are typed. */
    private boolean isDefaultFirst() {
        return spec != null
                && spec.commandLine().getParseResult().matchedOptions().stream()
                        .map(OptionSpec::longestName)
                        .filter(option -> option.startsWith("--entity-"))
                        .filter(option -> !option.equals("--entity-type"))
                        .findFirst()
                        .filter("--entity-default"::equals)
                        .isPresent();
    }
}
