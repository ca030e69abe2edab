package io.kq.cli.topics;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.TextTable;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.client.admin.TopicDescription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq replicas}: the data directory and size of each replica. */
@Command(
        customSynopsis = "kq replicas [--topic T] [--broker-list IDS] [OPTIONS]",
        description = {"", "List the replicas on each broker, with their data directory and size."},
        footer = {
            "",
            "Examples:",
            "  kq replicas --topic first_topic",
            "  kq replicas --broker-list 0,1 -o json"
        })
public final class ReplicasCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** Which replicas are listed. */
    static final class Options {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "A topic's name, or a regular expression. Default: all.")
        @Nullable String topic;

        @Option(
                names = "--broker-list",
                split = ",",
                paramLabel = "ID",
                description = "Only these brokers. Default: all that are up.")
        List<Integer> brokers = new ArrayList<>();
    }

    public ReplicasCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            List<String> topics = topics(session);
            Stream<ReplicaDescription> replicas =
                    brokers(session).stream()
                            .flatMap(broker ->
                                    session
                                            .await(session.admin().listReplicas(broker, topics))
                                            .stream());
            if (session.format().isJson()) {
                session.printJson("replicas", replicas, ReplicasCommand::write);
            } else {
                table(replicas.toList()).print(session.terminal());
            }
        }
        return ExitCode.OK;
    }

    /** Empty for all topics. */
    private List<String> topics(Session session) {
        if (options.topic == null) {
            return List.of();
        }
        TopicSelection selection = new TopicSelection();
        selection.topic = options.topic;
        return selection.require(session).map(TopicDescription::name).toList();
    }

    private List<Integer> brokers(Session session) {
        if (!options.brokers.isEmpty()) {
            return options.brokers.stream().distinct().sorted().toList();
        }
        List<Integer> up = new ArrayList<>();
        for (BrokerDescription broker :
                session.await(session.admin().describeCluster()).brokers()) {
            if (broker.up()) {
                up.add(broker.id());
            } else {
                session.notice(
                        "WARNING: broker "
                                + broker.id()
                                + " is down; its replicas are not listed.");
            }
        }
        return Collections.unmodifiableList(up);
    }

    private static TextTable table(List<ReplicaDescription> replicas) {
        TextTable table = new TextTable("BROKER", "TOPIC", "PARTITION", "SIZE", "DIRECTORY");
        for (ReplicaDescription replica : replicas) {
            table.row(
                    Integer.toString(replica.brokerId()),
                    replica.partition().topic(),
                    Integer.toString(replica.partition().partition()),
                    Quantity.bytes(replica.sizeBytes()),
                    replica.directory());
        }
        return table;
    }

    private static void write(JsonText json, ReplicaDescription replica) {
        json.beginObject();
        json.name("brokerId").value(replica.brokerId());
        json.name("topic").value(replica.partition().topic());
        json.name("partition").value(replica.partition().partition());
        json.name("sizeBytes").value(replica.sizeBytes());
        json.name("directory").value(replica.directory());
        json.endObject();
    }
}
