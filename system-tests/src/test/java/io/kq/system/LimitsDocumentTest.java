package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.KeyCatalog;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.protocol.ErrorCode;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.HeapShare;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds docs/reference/limits.md to the constants, settings and error codes of the code. */
class LimitsDocumentTest {

    private static final Path PAGE = Path.of("../docs/reference/limits.md");
    private static final long DEFAULT_HEAP = 512 << 20;
    private static final Map<String, Long> UNITS = Map.of("KiB", 1L << 10, "MiB", 1L << 20);

    /** The start of a row, and the constant below io.kq that its value states. */
    private static final String CONSTANTS =
            """
            Partitions of a topic=metadata.decision.TopicDecisions#PARTITION_COUNT_MAX
            Replication factor=metadata.decision.Assignments#REPLICATION_FACTOR_MAX
            Topic name=protocol.TopicName#LENGTH_MAX
            Topics created=broker.request.admin.TopicCreator#TOPICS_MAX
            Partitions reassigned=metadata.decision.MetadataOperation$AlterReplicas#REASSIGNMENTS_MAX
            Metadata written=metadata.controller.Batch#BYTES_ALONE_MAX
            Batch that the broker=broker.fetch.PlainCursor#BATCH_BYTES_MAX
            Batch of a compacted=log.compaction.RecordChoice#PLAIN_BYTES_MAX
            Uncompressed batch=log.BatchValidator#RENUMBERED_BYTES_MAX
            Timestamp ahead=log.AppendChecks#CLOCK_AHEAD_MAX
            Batches per producer=log.producer.ProducerState#BATCHES_MAX
            Groups in a shard=metadata.coordinator.GroupDecisions#GROUPS_MAX
            Coordination shards=metadata.raft.RatisMachines#SHARDS_MAX
            Group, instance=broker.request.group.GroupLimits#NAME_CHARS_MAX
            Metadata of a committed=broker.request.group.GroupLimits#METADATA_CHARS_MAX
            Topics in a subscription=broker.request.group.GroupLimits#TOPICS_MAX
            Topic pattern=broker.request.group.PatternChecks#BYTES_MAX
            Product of the counted=broker.request.group.PatternChecks#REPETITIONS_MAX
            Elements of a topic pattern=broker.request.group.PatternChecks#WIDTH_MAX
            Different topic patterns=metadata.group.PatternLimits#PATTERNS_MAX
            Pattern matches=metadata.group.PatternLimits#MATCHES_MAX
            Listings of transactional=broker.NodeTransactions#PATTERN_LISTINGS_MAX
            Session and rebalance=broker.request.group.StreamingMember#TIMEOUT_MILLIS_MAX
            One commit=metadata.coordinator.ShardBatchBuilder#BYTES_MAX
            Members removed=broker.request.group.GroupAdmin#REMOVED_MEMBERS_MAX
            Operations waiting for a=metadata.coordinator.ActiveCoordinator#QUEUE_MAX
            ACLs created=metadata.decision.access.AclDecisions#BINDINGS_MAX
            ACL filters=metadata.decision.MetadataOperation$DeleteAcls#FILTERS_MAX
            Resource name=protocol.acl.AclBinding#NAME_MAX
            Principal in an ACL=protocol.acl.AclBinding#PRINCIPAL_MAX
            User or client id=protocol.quota.QuotaEntity#NAME_MAX
            Principal from=broker.access.CallerName#LENGTH_MAX
            Operations waiting for the=metadata.controller.ControllerWritePath#QUEUE_MAX
            Responses kept=metadata.controller.RequestMemory#REPLY_BYTES_MAX
            Backup file=protocol.backup.BackupFile#BYTES_MAX
            Metadata export=client.rpc.UnaryCalls#LARGE_RESPONSE_BYTES_MAX
            Concurrent calls=broker.rpc.EventLoops#CALLS_PER_CONNECTION_MAX
            gRPC headers=broker.rpc.EventLoops#METADATA_BYTES_MAX
            Partitions in a fetch=broker.fetch.PartitionReads#SUBSCRIPTIONS_MAX
            Rack in a gRPC=broker.rpc.log.FetchTargets#RACK_CHARS_MAX
            Partitions that a follower=broker.replication.ReplicaSession#SUBSCRIPTIONS_MAX
            Metadata watches=broker.rpc.admin.MetadataWatch#WATCHERS_MAX
            Producers waiting=broker.rpc.node.ControllerProducerIds#WAITING_MAX
            Response of a unary=broker.rpc.log.FetchOnceCall#BYTES_MAX
            Wait of a unary=broker.rpc.log.FetchOnceCall#WAIT_MILLIS_MAX
            gRPC message=protocol.MessageLimits#MESSAGE_BYTES_MAX
            Response of a Kafka=broker.kafka.log.FetchHandler#RESPONSE_BYTES_MAX
            Wait of a Kafka=broker.kafka.log.FetchHandler#WAIT_MILLIS_MAX
            Page of a listing=broker.rpc.PageToken#SIZE_MAX
            HTTP request body=broker.rpc.http.HttpConnection#BODY_BYTES_MAX
            HTTP request line=broker.rpc.http.HttpConnection#LINE_BYTES_MAX
            HTTP headers=broker.rpc.http.HttpConnection#HEADERS_MAX
            Further HTTP=broker.rpc.http.HttpLimits#SINGLE_USE_MAX
            Live console=broker.console.Console#WATCHERS_MAX
            Signed-out console=broker.console.PasswordSessions#CLOSED_MAX
            Length of a schema=protocol.schema.SchemaLimits#LENGTH_MAX
            Length with all=protocol.schema.SchemaLimits#CLOSURE_LENGTH_MAX
            Referenced schemas=protocol.schema.SchemaLimits#REFERENCES_MAX
            Nesting of a schema=protocol.schema.SchemaLimits#DEPTH_MAX
            Subject name=protocol.schema.SchemaLimits#SUBJECT_LENGTH_MAX
            Steps to compare=schema.format.WorkBudget#COMPARISON_STEPS
            Steps to parse a schema=schema.format.WorkBudget#PARSING_STEPS
            Steps to parse and compare=schema.format.WorkBudget#SUBJECT_STEPS
            Steps to check a payload=schema.format.WorkBudget#PAYLOAD_STEPS
            Steps to check all=schema.format.WorkBudget#BATCH_STEPS
            JSON subschemas=schema.json.Evaluation#DEPTH_MAX
            Size of a console page=broker.console.rpc.PageSize#BYTES_MAX
            Decoded Avro=schema.format.JsonOutput#LENGTH_MAX
            Registry requests=broker.request.schema.RegistryRouter#WAITING_MAX
            Record searches=broker.console.rpc.RecordRoutes#SEARCHES_MAX
            Search text=broker.console.filter.TextSearch#LENGTH_MAX
            Field filter=broker.console.filter.ConditionParser#LENGTH_MAX
            Conditions in a field=broker.console.filter.ConditionParser#CONDITIONS_MAX
            Records that the console=broker.console.rpc.RecordEncoder#RECORDS_MAX
            Records in a console=broker.console.rpc.RecordRoutes#LIMIT_MAX
            """;

    /** The second cell of the one row that starts so. */
    private static String value(String row) throws IOException {
        List<String> rows =
                Files.readAllLines(PAGE).stream()
                        .filter(line -> line.startsWith("| " + row))
                        .toList();
        assertThat(rows).as(row).hasSize(1);
        return rows.get(0).split("\\|", -1)[2].strip();
    }

    /** Durations are stated in minutes. */
    private static long constant(String reference) throws ReflectiveOperationException {
        String[] parts = reference.split("#", -1);
        Field field = Class.forName("io.kq." + parts[0]).getDeclaredField(parts[1]);
        field.setAccessible(true);
        return field.get(null) instanceof Duration duration
                ? duration.toMinutes()
                : field.getLong(null);
    }

    @Test
    void fixedLimitsAreThoseOfTheCode() throws Exception {
        for (String line : CONSTANTS.lines().toList()) {
            String[] parts = line.split("=", -1);
            String[] words = value(parts[0]).split(" ", -1);
            long stated =
                    Long.parseLong(words[0].replace(",", ""))
                            * UNITS.getOrDefault(words[words.length - 1], 1L);
            assertThat(stated).as(parts[0]).isEqualTo(constant(parts[1]));
        }
    }

    @Test
    void heapTablesAreThoseOfTheMemoryPlan() throws IOException {
        String page = Files.readString(PAGE);
        String generated =
                Pattern.compile("<!-- ([A-Z_]+) -->.*")
                        .matcher(page)
                        .replaceAll(row -> heapCells(row.group(1)));
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(PAGE, generated);
        }

        assertThat(Files.readString(PAGE))
                .as("run this test with -Dkq.write.reference=true to update the page")
                .isEqualTo(generated)
                .contains(
                        Stream.concat(Stream.of(HeapShare.values()), Stream.of(HeapLimit.values()))
                                .map(row -> "<!-- " + row + " -->")
                                .toList());
    }

    /** The rest of the table row that is marked with the name of a share or limit. */
    private static String heapCells(String name) {
        boolean isShare = Stream.of(HeapShare.values()).map(Enum::name).anyMatch(name::equals);
        StringBuilder cells = new StringBuilder("<!-- " + name + " --> |");
        for (long heap : List.of(DEFAULT_HEAP, 2L << 30, 8L << 30)) {
            long value =
                    isShare ? HeapShare.valueOf(name).of(heap) : HeapLimit.valueOf(name).of(heap);
            cells.append(
                    isShare || name.endsWith("_BYTES")
                            ? String.format(Locale.ROOT, " %,d MiB |", value >> 20)
                            : String.format(Locale.ROOT, " %,d |", value));
        }
        return cells.toString();
    }

    @Test
    void heapSharesHoldTheirLimits() throws Exception {
        assertThat(constant("broker.net.ClientConnections#TOTAL_DEFAULT") * HeapCost.CONNECTION)
                .isLessThanOrEqualTo(HeapShare.CONNECTIONS.of(DEFAULT_HEAP));
        assertThat(
                        (long) BrokerCapacity.forHeap(DEFAULT_HEAP).replicasMax()
                                * (HeapCost.REPLICA + HeapCost.PARTITION))
                .as("one broker can reach its replica limit")
                .isLessThanOrEqualTo(HeapShare.STORES.of(DEFAULT_HEAP));
    }

    @Test
    void settingsAndErrorsExist() throws IOException {
        List<String> settings = KeyCatalog.ALL.stream().map(ConfigKey::name).toList();
        assertThat(quoted("[a-z.]+"))
                .isSubsetOf(settings)
                .containsAll(settings.stream().filter(name -> name.startsWith("max.")).toList());
        assertThat(quoted("[A-Z_]+"))
                .isNotEmpty()
                .isSubsetOf(Arrays.stream(ErrorCode.values()).map(Enum::name).toList());
    }

    private static List<String> quoted(String regex) throws IOException {
        return Pattern.compile("`(" + regex + ")`")
                .matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
