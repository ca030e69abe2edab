package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.DirectoryDescription;
import io.kq.client.admin.ClusterDescription.DirectoryState;
import io.kq.client.admin.ReplicaDescription;
import io.kq.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-log-dirs}. */
@Command(
        customSynopsis = "kafka-log-dirs --describe [OPTIONS]",
        description = {
            "",
            "Print the replicas in each data directory, with their sizes, as JSON.",
            ""
        })
public final class KafkaLogDirsCommand implements Callable<Integer> {

    private static final String STORAGE_ERROR =
            "org.apache.kafka.common.errors.KafkaStorageException";
    private static final Set<DirectoryState> BROKEN =
            Set.of(DirectoryState.FAILED, DirectoryState.OFFLINE);

    private final Shell shell;

    @Option(names = "--describe", description = "The only action.")
    private boolean describe;

    @Option(
            names = "--topic-list",
            split = ",",
            paramLabel = "T",
            description = "Only these topics.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--broker-list",
            split = ",",
            paramLabel = "ID",
            description = "Only these brokers.")
    private List<Integer> brokerIds = new ArrayList<>();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public KafkaLogDirsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (!describe) {
            throw CommandFailure.usage("--describe is required");
        }
        topics.removeIf(String::isEmpty);
        try (Session session = Session.open(shell, global, OutputFormat.TABLE)) {
            session.waiting().forActiveBroker();
            List<BrokerDescription> brokers = brokers(session);
            session.terminal().println("Querying brokers for log directories information");
            JsonText json = new JsonText();
            json.beginObject()
                    .name("brokers")
                    .array(brokers, broker -> write(session, json, broker));
            json.name("version").value(1).endObject();
            String ids =
                    brokers.stream()
                            .map(broker -> Integer.toString(broker.id()))
                            .collect(Collectors.joining(","));
            session.terminal().println("Received log directory information from brokers " + ids);
            session.terminal().println(json.toString());
        }
        return ExitCode.OK;
    }

    private List<BrokerDescription> brokers(Session session) {
        List<BrokerDescription> brokers =
                session.await(session.admin().describeCluster()).replicaHosts().stream()
                        .filter(BrokerDescription::up)
                        .filter(broker -> brokerIds.isEmpty() || brokerIds.contains(broker.id()))
                        .toList();
        for (int id : brokerIds) {
            if (brokers.stream().noneMatch(broker -> broker.id() == id)) {
                throw CommandFailure.of(
                                ErrorCode.BROKER_NOT_FOUND,
                                "Broker " + id + " of --broker-list does not exist or is down.")
                        .next("kq cluster brokers");
            }
        }
        return brokers;
    }

    /** Filters here, because Kafka's tool takes a missing topic for one without replicas. */
    private void write(Session session, JsonText json, BrokerDescription broker) {
        List<ReplicaDescription> replicas =
                session.await(session.admin().listReplicas(broker.id(), List.of())).stream()
                        .filter(replica ->
                                topics.isEmpty() || topics.contains(replica.partition().topic()))
                        .toList();
        json.beginObject().name("broker").value(broker.id()).name("logDirs").beginArray();
        for (DirectoryDescription directory : broker.directories()) {
            json.beginObject().name("partitions");
            json.array(
                    replicas.stream()
                            .filter(replica -> replica.directory().equals(directory.path()))
                            .toList(),
                    replica -> write(json, replica));
            json.name("error").value(BROKEN.contains(directory.state()) ? STORAGE_ERROR : null);
            json.name("logDir").value(directory.path()).endObject();
        }
        json.endArray().endObject();
    }

    /** Only a move between directories has a lag and a future replica, and kq has no such move. */
    private static void write(JsonText json, ReplicaDescription replica) {
        json.beginObject();
        json.name("partition")
                .value(replica.partition().topic() + "-" + replica.partition().partition());
        json.name("size").value(replica.sizeBytes());
        json.name("offsetLag").value(0).name("isFuture").value(false).endObject();
    }
}
